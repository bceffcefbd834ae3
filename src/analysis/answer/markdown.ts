/** Renders answers as GitHub-flavored Markdown. */
import { visible } from '../../base/text/index.ts';
import { type Answer, headText, listNoteTexts, numericColumns, type Table } from './answer.ts';
import { arrangeTable, explainTables, sortTables } from './arrange.ts';

/** Returns a whole answer, with its findings and explanations. */
export function renderMarkdown(answer: Answer): string {
  const paragraph = (sentences: readonly string[]) => sentences.map(markdownText).join(' ');
  const blocks = [
    paragraph(answer.headline),
    ...sortTables(answer).map((table) => markdownTable(arrangeTable(table))),
    listNoteTexts(answer, 'warning')
      .map((text) => `- ${markdownText(text)}`)
      .join('\n'),
    paragraph(listNoteTexts(answer, 'finding')),
    paragraph(explainTables(answer)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** Returns a table with its title. */
export function markdownTable(table: Table): string {
  const { title, columns, rows } = table;
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [
    ...(title === '' ? [] : [`**${markdownText(title)}**`, '']),
    line(columns.map(headText).map(markdownText)),
    line(numericColumns(table).map((isNumeric) => (isNumeric ? '---:' : '---'))),
    ...rows.map((cells) => line(cells.map(({ text }) => markdownText(text)))),
  ].join('\n');
}

/** Escapes characters with a special meaning in Markdown or HTML, and control characters. */
export function markdownText(text: string): string {
  return visible(text.replace(/\s+/g, ' ')).replace(/[\\`*_[\]|<>~#&]/g, '\\$&');
}
