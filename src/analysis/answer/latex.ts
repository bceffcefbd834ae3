/** Renders answers as LaTeX that a paper can include unchanged. */
import { visible } from '../../base/text/index.ts';
import {
  type Answer,
  buildCaption,
  type Cell,
  type Column,
  listNoteTexts,
  selectColumns,
  type Table,
} from './answer.ts';
import { arrangeTable, sortTables } from './arrange.ts';
import { wrap } from './format.ts';

/** Columns whose `priority` is greater than this are omitted, because they would not fit on the page. */
const LOWEST_PRIORITY = 2;
/** The number of table lines that fit on a page below a long caption. */
const MAX_LINES = 36;
/** Column labels with more characters than this are wrapped. */
const MAX_LABEL_LENGTH = 14;

/**
 * Renders the tables of an answer at the width of the surrounding text, with self-contained captions. Conclusions
 * become LaTeX comments.
 */
export function renderLatex(answer: Answer): string {
  const conclusions = [...answer.headline, ...listNoteTexts(answer, 'finding')];
  const floats = sortTables(answer).flatMap((whole) => {
    const table = selectColumns(
      arrangeTable(whole, Infinity),
      ({ priority }) => priority <= LOWEST_PRIORITY,
    );
    return renderFloats(table, [
      ...buildCaption(answer, [table]),
      ...listNoteTexts(answer, 'warning'),
    ]);
  });
  const blocks = [
    String.raw`% Needs \usepackage{booktabs,tabularx}.`,
    conclusions.map((text) => `% ${visible(text.replace(/\s+/g, ' '))}`).join('\n'),
    ...floats,
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** Returns the caption of a table or a figure. Only the title appears in the list of tables or figures. */
export function latexCaption(title: string, sentences?: readonly string[]): string {
  const short = escaped(title);
  if (sentences === undefined) return `\\caption{${short}}`;
  const text = escaped(sentences.join(' ')).replaceAll('95 \\%', '95~\\%');
  return `\\caption[{${short}}]{${short}. ${text}}`;
}

/** Renders a table as LaTeX floats, one per page. */
function renderFloats({ title, columns, rows }: Table, caption: readonly string[]): string[] {
  const pages = Math.ceil((2 * rows.length) / MAX_LINES);
  const rowsPerPage = Math.ceil(rows.length / pages);
  return Array.from({ length: pages }, (_, page) =>
    floatText(
      columns,
      rows.slice(page * rowsPerPage, (page + 1) * rowsPerPage),
      page === 0 ? latexCaption(title, caption) : latexCaption(`${title}, continued`),
    ),
  );
}

function floatText(columns: readonly Column[], rows: Table['rows'], caption: string): string {
  // LaTeX would parse a leading `[` or `*` as an argument of the previous row's line break, so wrap it in braces.
  const line = (cells: readonly string[]) =>
    `  ${cells.join(' & ').replace(/^[[*]/, '{$&}')} ${'\\\\'}`;
  const kinds = columns.map(({ type }) =>
    type === 'number' ? 'r' : String.raw`>{\raggedright\arraybackslash}X`,
  );
  // tabularx needs an X column to fill the line, and a table with only number columns would have none.
  if (columns.every(({ type }) => type === 'number'))
    kinds[0] = String.raw`>{\raggedleft\arraybackslash}X`;
  return [
    String.raw`\begin{table}`,
    String.raw`  \centering\footnotesize\setlength{\tabcolsep}{4pt}`,
    `  ${caption}\\smallskip`,
    `  \\begin{tabularx}{\\linewidth}{${kinds.join('')}}`,
    String.raw`  \toprule`,
    line(columns.map(headText)),
    String.raw`  \midrule`,
    ...rows.map((cells) => line(cells.map((cell, index) => cellText(cell, columns[index])))),
    String.raw`  \bottomrule`,
    String.raw`  \end{tabularx}`,
    String.raw`\end{table}`,
  ].join('\n');
}

function headText({ label, hint, type }: Column): string {
  const words = type === 'number' ? wrap(label, MAX_LABEL_LENGTH) : [label];
  const lines = [...words, ...(hint === undefined ? [] : [`(${hint})`])].map(escaped);
  return lines.length === 1 ? lines[0] : `\\shortstack[r]{${lines.join('\\\\{}')}}`;
}

/**
 * Renders a cell with its interval and remarks on lines below the value. Name cells are left on one line, because LaTeX
 * wraps them automatically.
 */
function cellText({ text, lines: [value, ...details] }: Cell, { type }: Column): string {
  if (type === 'name' || details.length === 0) return escaped(text);
  const below = details.map((detail) => `\\\\[-2pt]\\scriptsize ${escaped(detail)}`).join('');
  return `\\begin{tabular}[t]{@{}${type === 'number' ? 'r' : 'l'}@{}}${escaped(value)}${below}\\\\[2pt]\\end{tabular}`;
}

const LATEX_ESCAPES: Readonly<Record<string, string>> = {
  '\\': String.raw`\textbackslash{}`,
  '~': String.raw`\textasciitilde{}`,
  '^': String.raw`\textasciicircum{}`,
  '<': '$<$',
  '>': '$>$',
  '"': "''",
  '±': String.raw`$\pm$`,
  '≥': String.raw`$\geq$`,
  // Allow a line break after an underscore, the only place where long names can break.
  _: String.raw`\_\allowbreak{}`,
};

/** Escapes characters with a special meaning in LaTeX. */
function escaped(text: string): string {
  return visible(text.replace(/\s+/g, ' '))
    .replace(/(?<=^|[ (])"/g, '``')
    .replace(/[\\~^<>"±≥#$%&_{}]/g, (sign) => LATEX_ESCAPES[sign] ?? `\\${sign}`);
}
