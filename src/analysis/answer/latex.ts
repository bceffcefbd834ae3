/** Answers as LaTeX, which a paper can include unchanged. */
import {
  type Answer,
  type Cell,
  type Column,
  captionOf,
  notesOf,
  selectColumns,
  type Table,
} from './answer.ts';
import { wrap } from './format.ts';

/** Columns of a lower priority do not fit on a page. */
const LOWEST_PRIORITY = 2;
/** Number of lines that fit on a page below a long caption. */
const MAX_LINES = 36;
/** Longer labels of columns take several lines. */
const MAX_LABEL_LENGTH = 14;

/** Returns the tables of an answer, as wide as the text around them and with captions that can stand alone. Conclusions are comments. */
export function renderLatex(answer: Answer): string {
  const conclusions = [...answer.headline, ...notesOf(answer, 'finding')];
  const floats = answer.tables.flatMap((whole) => {
    const table = selectColumns(whole, ({ priority }) => priority <= LOWEST_PRIORITY);
    return floatsOf(table, [...captionOf(answer, [table]), ...notesOf(answer, 'warning')]);
  });
  const blocks = [
    String.raw`% Needs \usepackage{booktabs,tabularx}.`,
    conclusions.map((text) => `% ${text.replace(/\s+/g, ' ')}`).join('\n'),
    ...floats,
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** Returns the caption of a table or a figure. Lists of tables and figures get only its title. */
export function latexCaption(title: string, sentences?: readonly string[]): string {
  const short = escaped(title);
  if (sentences === undefined) return `\\caption{${short}}`;
  const text = escaped(sentences.join(' ')).replaceAll('95 \\%', '95~\\%');
  return `\\caption[{${short}}]{${short}. ${text}}`;
}

/** Returns a table as floats, one for each page. */
function floatsOf({ title, columns, rows }: Table, caption: readonly string[]): string[] {
  const pages = Math.ceil((2 * rows.length) / MAX_LINES);
  const each = Math.ceil(rows.length / pages);
  return Array.from({ length: pages }, (_, page) =>
    floatText(
      columns,
      rows.slice(page * each, (page + 1) * each),
      page === 0 ? latexCaption(title, caption) : latexCaption(`${title}, continued`),
    ),
  );
}

function floatText(columns: readonly Column[], rows: Table['rows'], caption: string): string {
  // A bracket after the end of a line would begin its argument.
  const line = (cells: readonly string[]) =>
    `  ${cells.join(' & ').replace(/^[[*]/, '{$&}')} ${'\\\\'}`;
  const kinds = columns.map(({ type }) =>
    type === 'number' ? 'r' : String.raw`>{\raggedright\arraybackslash}X`,
  );
  // A table of numbers has no column that could fill the line.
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

/** Puts intervals and remarks below their values. Names are broken by LaTeX. */
function cellText({ text, lines: [value, ...details] }: Cell, { type }: Column): string {
  if (type === 'name' || details.length === 0) return escaped(text);
  const below = details.map((detail) => `\\\\[-2pt]\\scriptsize ${escaped(detail)}`).join('');
  return `\\begin{tabular}[t]{@{}${type === 'number' ? 'r' : 'l'}@{}}${escaped(value)}${below}\\\\[2pt]\\end{tabular}`;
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
    .replace(/(?<=^|[ (])"/g, '``')
    .replace(/[\\~^<>"±≥#$%&_{}]/g, (sign) => SIGNS[sign] ?? `\\${sign}`);
}
