import { choiceCaption } from '../choice/texts.ts';
import { type Comparison, partsOf } from '../comparison.ts';
import { ratioCaption, trendCaption } from '../trend/texts.ts';
import { answerOf } from './answer.ts';
import { createNames } from './names.ts';
import { captionOf, problemsOf, rankingCaption } from './notes.ts';
import { tablesOf } from './tables.ts';
import type { TextTable } from './text-table.ts';

/** Returns a comparison as GitHub-flavored Markdown. */
export function markdownOf(comparison: Comparison): string {
  if (comparison.inTime) return partsOf(comparison).map(markdownOf).join('\n');
  const tables = tablesOf(comparison).map(markdownTable);
  const problems = problemsOf(comparison).map((text) => `- ${markdownText(text)}`);
  return `${[
    ...answerOf(comparison).map(markdownText),
    ...tables,
    ...(problems.length === 0 ? [] : [problems.join('\n')]),
    captionOf(comparison).map(markdownText).join(' '),
  ].join('\n\n')}\n`;
}

/** A table as Markdown (GitHub's). */
export function markdownTable({ title, head, rows, isNumber }: TextTable): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [
    `**${markdownText(title)}**`,
    '',
    line(head.map(markdownText)),
    line(isNumber.map((number) => (number ? '---:' : '---'))),
    ...rows.map((cells) => line(cells.map(markdownText))),
  ].join('\n');
}

/** Escapes characters with a special meaning in Markdown or HTML. */
export function markdownText(text: string): string {
  return text.replace(/[\\`*_[\]|<>~#&]/g, '\\$&').replace(/\s+/g, ' ');
}

/**
 * Returns a comparison as LaTeX: tables as wide as the text around them. Those of a choice and a trend have captions that
 * can stand alone. Other sentences are comments, so that a paper can include the file unchanged.
 */
export function latexOf(comparison: Comparison): string {
  if (comparison.inTime) return partsOf(comparison).map(latexOf).join('\n');
  const { choice, trend, isRanked, graphs } = comparison;
  const { connections } = createNames({ graphs });
  const captions = [
    ...(choice ? [[...choiceCaption(choice), ...choice.setting, ...connections]] : []),
    ...(trend
      ? [
          [
            ...trendCaption(trend),
            ...ratioCaption(trend),
            ...(trend.disputes ?? []),
            ...trend.problems,
            ...connections,
          ],
        ]
      : []),
  ];
  // Rankings in time have so many columns that the baseline moves to the caption, and intervals below their values.
  const over = ` over ${comparison.baseline}`;
  const floats = (table: TextTable, index: number) =>
    graphs[0].conditions.isTimed && index >= captions.length
      ? floatsOf(
          { ...table, head: table.head.map((text) => text.replace(over, '')) },
          table.head.some((text) => text.startsWith('speed-up')) ? [`Speed-ups are${over}.`] : [],
        )
      : floatsOf(table, captions[index]);
  const columns = (isRanked ? rankingCaption(comparison, 2) : []).filter(
    (text) => !text.startsWith(`${LEFT_OUT}: `),
  );
  return `${[
    NEEDS,
    comments(answerOf(comparison)),
    ...tablesOf(comparison, 2).flatMap(floats),
    comments([...problemsOf(comparison), ...columns]),
  ]
    .filter(Boolean)
    .join('\n\n')}\n`;
}

/** Returns tables as LaTeX, each with a caption that can stand alone. */
export function latexTables(tables: readonly TextTable[], caption: readonly string[]): string {
  const floats = tables.map((table) =>
    floatText(
      table,
      latexCaption(table.title, caption),
      table.rows.map((cells) => cells.map(escaped)),
    ),
  );
  return `${[NEEDS, ...floats].join('\n\n')}\n`;
}

/** Returns the caption of a table or a figure. Lists of tables and figures get only its title. */
export function latexCaption(title: string, sentences?: readonly string[]): string {
  const short = escaped(title);
  if (sentences === undefined) return `\\caption{${short}}`;
  const text = escaped(sentences.join(' ')).replaceAll('95 \\%', '95~\\%');
  return `\\caption[{${short}}]{${short}. ${text}}`;
}

const NEEDS = String.raw`% Needs \usepackage{booktabs,tabularx}.`;

/** A column that does not fit on a page. */
const LEFT_OUT = 'must know';
/** Number of lines that fit on a page below a long caption. */
const MOST_LINES = 36;

/** Match a value, and what goes below it. */
const WITH_NOTE = /^(\d+ of \d+|[\d.-]+|undecided) \(?([^()]+)\)?$/;
const WITH_UNIT = /^([\d.]+(?: [a-zA-Z/%]+)?)(?: \(([^()]+)\))?(?:, ([^()]+ delivered))?$/;

/** Returns a table as floats. That of an answer has its intervals below their values, and continues on further pages. */
function floatsOf(table: TextTable, caption?: readonly string[]): string[] {
  const { title, rows, isNumber } = table;
  if (caption === undefined) {
    const lines = rows.map((cells) => cells.map(escaped));
    return [floatText(table, latexCaption(title), lines)];
  }
  const lines = rows.map((cells) =>
    cells.map((cell, column) => {
      const text = cell.replace(/^([\d.]+) (±[\d.]+)( .+)$/, '$1$3 ($2)');
      const [, value, ...notes] = (WITH_UNIT.exec(text) ?? WITH_NOTE.exec(text) ?? []).filter(
        Boolean,
      );
      const note = notes.length === 0 ? undefined : notes.join(', ');
      if (note === undefined || !(isNumber[column] || value === 'undecided')) return escaped(cell);
      const below = escaped(note).replace(/(?<=\d) to (?=\d)/, '--');
      return `\\begin{tabular}[t]{@{}${isNumber[column] ? 'r' : 'l'}@{}}${escaped(value)}\\\\[-2pt]\\scriptsize ${below}\\\\[2pt]\\end{tabular}`;
    }),
  );
  const pages = Math.ceil((2 * lines.length) / MOST_LINES);
  const each = Math.ceil(lines.length / pages);
  return Array.from({ length: pages }, (_, page) =>
    floatText(
      table,
      page === 0 ? latexCaption(title, caption) : latexCaption(`${title}, continued`),
      lines.slice(page * each, (page + 1) * each),
    ),
  );
}

function floatText({ head, isNumber }: TextTable, caption: string, rows: readonly string[][]) {
  const columns = [...head.keys()].filter((column) => head[column] !== LEFT_OUT);
  // A bracket after the end of a line would begin its argument.
  const line = (cells: readonly string[]) =>
    `  ${columns
      .map((column) => cells[column])
      .join(' & ')
      .replace(/^[[*]/, '{$&}')} ${'\\\\'}`;
  const kinds = columns.map((column) =>
    isNumber[column] ? 'r' : String.raw`>{\raggedright\arraybackslash}X`,
  );
  // A table of numbers has no column that could fill the line.
  if (columns.every((column) => isNumber[column]))
    kinds[0] = String.raw`>{\raggedleft\arraybackslash}X`;
  return [
    String.raw`\begin{table}`,
    String.raw`  \centering\footnotesize\setlength{\tabcolsep}{4pt}`,
    `  ${caption}\\smallskip`,
    `  \\begin{tabularx}{\\linewidth}{${kinds.join('')}}`,
    String.raw`  \toprule`,
    line(head.map(headText)),
    String.raw`  \midrule`,
    ...rows.map(line),
    String.raw`  \bottomrule`,
    String.raw`  \end{tabularx}`,
    String.raw`\end{table}`,
  ].join('\n');
}

/** Puts a head such as "rounds (95 % CI)" on two lines. */
function headText(text: string): string {
  const [what, unit] = text.split(/ (?=\()/).map(escaped);
  return unit === undefined ? what : `\\shortstack[r]{${what}\\\\${unit}}`;
}

function comments(sentences: readonly string[]): string {
  return sentences.map((text) => `% ${text.replace(/\s+/g, ' ')}`).join('\n');
}

const SIGNS: Readonly<Record<string, string>> = {
  '\\': String.raw`\textbackslash{}`,
  '~': String.raw`\textasciitilde{}`,
  '^': String.raw`\textasciicircum{}`,
  '<': '$<$',
  '>': '$>$',
  '"': "''",
  '±': String.raw`$\pm$`,
  '≥': String.raw`$\geq$`,
  // Long names can break only here.
  _: String.raw`\_\allowbreak{}`,
};

/** Escapes characters with a special meaning in LaTeX. */
function escaped(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/[\\~^<>"±≥#$%&_{}]/g, (sign) => SIGNS[sign] ?? `\\${sign}`);
}
