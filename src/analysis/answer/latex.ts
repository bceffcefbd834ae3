/** Renders answers as LaTeX that a paper can include unchanged. */
import { visible } from '../../base/text/index.ts';
import {
  type Answer,
  type Cell,
  type Column,
  listNoteTexts,
  selectColumns,
  type Table,
} from './answer.ts';
import { arrangeTable, condenseTable, explainTables, MANY_ROWS, sortTables } from './arrange.ts';
import { type Caption, captionText, tableCaption } from './caption.ts';
import { wrap } from './format.ts';

/** Columns whose `priority` is greater than this are omitted, unless a dense table has room for them. */
const LOWEST_PRIORITY = 2;
/** Column labels with more characters than this are wrapped. A dense table needs the room for its names. */
const MAX_LABEL_LENGTH = { plain: 14, dense: 9 };
/** The characters in a line of small print, and its lines below a caption, on a page of the class `article`. */
const PAGE = { width: 88, lines: 54 };
/** In a dense table, the longest names get at least this many characters. Longer ones may take several lines. */
const MIN_NAME_WIDTH = 28;

/** A table as it is set on a page. */
interface SetTable extends Table {
  /** Whether intervals are beside their values, in small print, instead of below them. */
  readonly isDense: boolean;
}

/**
 * Renders the tables of an answer at the width of the surrounding text. Warnings, settings and definitions are notes
 * under the first table to which they apply. Conclusions become LaTeX comments.
 */
export function renderLatex(answer: Answer): string {
  const conclusions = [...answer.headline, ...listNoteTexts(answer, 'finding')];
  const printed = new Set<string>();
  const floats = sortTables(answer).flatMap((whole) => {
    const table = fitToPage(arrangeTable(whole, Infinity));
    const all = [...listNoteTexts(answer, 'warning'), ...explainTables(answer, [table])];
    const notes = all.filter((note) => !printed.has(note) && printed.add(note));
    if (notes.length < all.length) notes.push('See also the notes under the preceding tables.');
    return renderFloats(table, tableCaption(answer, whole), notes);
  });
  const blocks = [
    String.raw`% Needs \usepackage{booktabs,tabularx}.`,
    conclusions.map((text) => `% ${visible(text.replace(/\s+/g, ' '))}`).join('\n'),
    ...floats,
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** Returns the caption of a table or a figure. Only the title appears in the list of tables or figures. */
export function latexCaption(caption: Caption): string {
  const title = escaped(caption.title);
  const text = escaped(captionText(caption));
  return text === '' ? `\\caption{${title}}` : `\\caption[{${title}}]{${title}. ${text}}`;
}

/** Returns the lines of a float that set notes in small print. */
export function latexNotes(notes: readonly string[]): string[] {
  if (notes.length === 0) return [];
  const text = escaped(notes.join(' '));
  return [String.raw`  \par\smallskip\parbox{\linewidth}{\scriptsize\sloppy\emph{Notes.} ${text}}`];
}

function fitToPage(table: Table): SetTable {
  if (table.rows.length > MANY_ROWS) {
    const fitsPage = (shown: Table) => {
      const { width, room } = findWrappedColumn(shown);
      return room >= Math.min(width, MIN_NAME_WIDTH);
    };
    const condensed = condenseTable(table, fitsPage, LOWEST_PRIORITY);
    if (fitsPage(condensed)) return { ...condensed, isDense: true };
  }
  return { ...selectColumns(table, ({ priority }) => priority <= LOWEST_PRIORITY), isDense: false };
}

/**
 * Returns the only column of a dense table that may wrap, which is its widest column of text. `width` is what it needs
 * and `room` is what the others leave, in characters.
 */
function findWrappedColumn({ columns, rows }: Table) {
  const widths = columns.map((column, index) => {
    const lines = [...headLines(column, true), ...rows.map((cells) => cells[index].text)];
    return Math.max(...lines.map(({ length }) => length));
  });
  const textWidths = widths.map((width, index) => (columns[index].type === 'number' ? 0 : width));
  const index = textWidths.indexOf(Math.max(...textWidths));
  const total = widths.reduce((sum, width) => sum + width + 1, 0);
  return { index, width: widths[index], room: PAGE.width - total + widths[index] };
}

/** Renders a table as LaTeX floats, one per page. The notes are under the last one. */
function renderFloats(table: SetTable, caption: Caption, notes: readonly string[]): string[] {
  const { rows } = table;
  const noteLines = notes.join(' ').length / PAGE.width;
  const pages = Math.ceil((countLines(table) + noteLines) / PAGE.lines);
  const rowsPerPage = Math.ceil(rows.length / pages);
  const continued = { title: `${caption.title}, continued`, legend: '', setup: '' };
  return Array.from({ length: Math.ceil(rows.length / rowsPerPage) }, (_, page) => {
    const end = (page + 1) * rowsPerPage;
    return floatText(
      { ...table, rows: rows.slice(page * rowsPerPage, end) },
      page === 0 ? caption : continued,
      end >= rows.length ? notes : [],
    );
  });
}

/** Estimates the height of a table's rows, in lines of small print. */
function countLines(table: SetTable): number {
  if (!table.isDense) return 2.5 * table.rows.length;
  const { index, room } = findWrappedColumn(table);
  const heights = table.rows.map((cells) => Math.ceil(cells[index].text.length / room));
  return heights.reduce((sum, height) => sum + height);
}

function floatText(table: SetTable, caption: Caption, notes: readonly string[]): string {
  const { columns, rows, isDense } = table;
  // LaTeX would parse a leading `[` or `*` as an argument of the previous row's line break, so wrap it in braces.
  const line = (cells: readonly string[]) =>
    `  ${cells.join(' & ').replace(/^[[*]/, '{$&}')} ${'\\\\'}`;
  const renderCell = (cell: Cell, index: number) =>
    isDense ? escaped(cell.text) : stackedText(cell, columns[index]);
  return [
    String.raw`\begin{table}`,
    String.raw`  \centering${isDense ? '\\scriptsize' : '\\footnotesize'}\setlength{\tabcolsep}{4pt}`,
    `  ${latexCaption(caption)}\\smallskip`,
    `  \\begin{tabularx}{\\linewidth}{${columnKinds(table).join('')}}`,
    String.raw`  \toprule`,
    line(columns.map((column) => headText(column, isDense))),
    String.raw`  \midrule`,
    ...rows.map((cells) => line(cells.map(renderCell))),
    String.raw`  \bottomrule`,
    String.raw`  \end{tabularx}`,
    ...latexNotes(notes),
    String.raw`\end{table}`,
  ].join('\n');
}

function columnKinds(table: SetTable): string[] {
  const { columns, isDense } = table;
  const wrapped = findWrappedColumn(table).index;
  // tabularx needs an X column to fill the line, even if the table has only numbers.
  return columns.map(({ type }, index) => {
    if (type === 'number')
      return index === wrapped ? String.raw`>{\raggedleft\arraybackslash}X` : 'r';
    if (!isDense) return String.raw`>{\raggedright\arraybackslash}X`;
    // Without space between the rows, only the indentation tells a name's second line from the next name.
    return index === wrapped ? String.raw`>{\raggedright\hangindent=1em\arraybackslash}X` : 'l';
  });
}

function headLines({ label, hint, type }: Column, isDense: boolean): string[] {
  const words =
    type === 'number' ? wrap(label, MAX_LABEL_LENGTH[isDense ? 'dense' : 'plain']) : [label];
  return [...words, ...(hint === undefined ? [] : [`(${hint})`])];
}

function headText(column: Column, isDense: boolean): string {
  const lines = headLines(column, isDense).map(escaped);
  return lines.length === 1 ? lines[0] : `\\shortstack[r]{${lines.join('\\\\{}')}}`;
}

/**
 * Renders a cell with its interval and remarks on lines below the value. Name cells are left on one line, because LaTeX
 * wraps them automatically.
 */
function stackedText({ text, lines: [value, ...details] }: Cell, { type }: Column): string {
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
    .replace(/[\\~^<>"±≥#$%&_{}]/g, (sign) => LATEX_ESCAPES[sign] ?? `\\${sign}`)
    .replaceAll('95 \\%', '95~\\%');
}
