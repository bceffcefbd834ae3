import type { Comparison } from '../comparison.ts';
import { answerOf } from './answer.ts';
import { type TextTable, tablesOf } from './columns.ts';
import { captionOf, problemsOf } from './notes.ts';

/**
 * Returns a comparison as LaTeX: one table per graph, as wide as the text around it. Sentences are comments, so that a paper
 * can include the file unchanged.
 */
export function latexOf(comparison: Comparison): string {
  const caption = captionOf(comparison, 2).filter((text) => !text.startsWith(`${LEFT_OUT}: `));
  const notes = [...problemsOf(comparison), ...caption];
  return `${[
    String.raw`% Needs \usepackage{booktabs,tabularx}.`,
    comments(answerOf(comparison)),
    ...tablesOf(comparison, 2).map(tableText),
    comments(notes),
  ].join('\n\n')}\n`;
}

/** A column that does not fit on a page. */
const LEFT_OUT = 'must know';

function tableText({ title, head, rows, isNumber }: TextTable): string {
  const columns = [...head.keys()].filter((column) => head[column] !== LEFT_OUT);
  const line = (cells: readonly string[]) =>
    `  ${columns.map((column) => cells[column]).join(' & ')} ${'\\\\'}`;
  const kinds = columns.map((column) =>
    isNumber[column] ? 'r' : String.raw`>{\raggedright\arraybackslash}X`,
  );
  return [
    String.raw`\begin{table}`,
    String.raw`  \centering\footnotesize\setlength{\tabcolsep}{4pt}`,
    `  \\caption{${escaped(title)}}\\smallskip`,
    `  \\begin{tabularx}{\\linewidth}{${kinds.join('')}}`,
    String.raw`  \toprule`,
    line(head.map(headText)),
    String.raw`  \midrule`,
    ...rows.map((cells) => line(cells.map(escaped))),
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
  // Long names can break only here.
  _: String.raw`\_\allowbreak{}`,
};

/** Escapes characters with a special meaning in LaTeX. */
function escaped(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .replace(/[\\~^<>"#$%&_{}]/g, (sign) => SIGNS[sign] ?? `\\${sign}`);
}
