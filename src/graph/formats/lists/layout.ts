import { inputError } from '../../../base/errors/index.ts';
import { cellsOf, isData, type Separator } from './cells.ts';
import { type Columns, findColumns, namedEnds } from './columns.ts';
import type { EdgeForm } from './comments.ts';
import { refuseBits, refuseOtherEdges } from './other-formats.ts';
import { createSample, type SampleLine, type TextSample } from './sample.ts';
import { findSeparator } from './separator.ts';

/** The layout of the lines in an edge list. */
export interface EdgeListLayout extends EdgeForm {
  /** The first line with an edge, or with a comment among the edges. */
  readonly firstLine: number;
  /** The column names; null if no line has them. */
  readonly names: readonly string[] | null;
  /** Whether the last cell is networkx's data, such as {'weight': 3}. Quotes around a label are then part of it. */
  readonly hasData: boolean;
  /** The cells of the first edge. */
  readonly first: readonly string[];
  /** Notices for users about the layout. */
  readonly notices: readonly string[];
}

/**
 * Finds the layout of an edge list from its first lines. Returns null if there is no edge.
 *
 * @throws GossipError if the layout is ambiguous
 */
export function findLayout(file: string, start: string): EdgeListLayout | null {
  const sample = createSample(start);
  // If all lines are like "#ann,#bob", they are edges, not comments.
  const data = sample.data.length > 0 ? sample.data : sample.comments.filter(isHashed);
  if (data.length === 0) return null;
  const [{ line }] = data;
  const texts = data.map(({ text }) => text.replace(/\s[#%](\s.*)?$/, ''));
  const found = findSeparator(file, texts);
  // KONECT mixes tabs and blanks.
  const isKonect = found.notice !== null && /^%\s*a?sym\b/.test(start);
  const { separator, notice } = isKonect ? { separator: ' ' as const, notice: null } : found;
  const masked = texts.map((text) => cellsOf(text, separator));
  refuseOtherEdges(file, line, texts, masked, separator);
  const all = data.map((one, index) => sample.cells({ ...one, text: texts[index] }, separator));
  if (hasRowNames(all)) all[0].unshift('');
  const width = all[0].length;
  if (width === 1) {
    throw inputError(
      'this line has only one label; an edge needs two, separated by blanks, a tab, a comma or a semicolon, such as "4 17"',
      { place: { file, line } },
    );
  }

  const rows = all.filter((row) => row.length === width);
  const above = namesAbove(sample, separator, rows);
  const columns = above ?? findColumns(file, line, rows, separator);
  const { ends, names } = columns;
  const isHeader = above === null && names !== null;
  const edges = isHeader ? rows.slice(1) : rows;
  refuseBits(file, line, edges, ends);
  const integers = edges.every((row) => ends.every((end) => /^\d+(\s+[#%].*)?$/.test(row[end])));
  const hashed = sample.comments.find(
    (one) => isHashed(one) && cellsOf(one.text, separator).length === width,
  );
  const zeros = findZeroWeights(edges, columns);
  const notices = [
    names !== null && (isHeader || ends[1] !== 1)
      ? `${file}: line ${above?.line ?? line} has the column names; ${ends.map((end) => `"${names[end].slice(0, 60)}"`).join(' and ')} are the ends of edges${isHeader && integers && namedEnds(names, edges) === null ? ', and equal numbers in both are the same node' : ''}.`
      : null,
    names === null ? notice : null,
    columns.areGuessed
      ? `${file}: no line has column names, so the first two columns are read as the ends of edges.`
      : null,
    zeros === null ? null : `${file}: ${zeros}`,
  ];
  const firstLine = isHeader ? line + 1 : line;
  return {
    separator,
    width,
    ends,
    integers,
    names,
    firstLine: names === null && !integers ? (hashed?.line ?? firstLine) : firstLine,
    hasData: width > 2 && edges.length > 0 && edges.every((row) => isData(row[width - 1])),
    first: edges[0] ?? [],
    notices: notices.filter((one) => one !== null),
  };
}

/**
 * Finds column names in the last comment before the first edge, such as "# FromNodeId ToNodeId". Returns null if there
 * are none.
 */
function namesAbove(
  { comments, cells }: TextSample,
  separator: Separator,
  rows: readonly (readonly string[])[],
): (Columns & { line: number }) | null {
  const last = comments.at(-1);
  if (last === undefined) return null;
  const width = rows[0].length;
  const names = cells({ ...last, text: last.text.replace(/^\s*[#%]+ */, '') }, separator);
  // A separator after the # belongs to it, unless the first column has no name.
  if (names.length > width && names[0] === '') names.shift();
  const ends = names.length === width ? namedEnds(names, rows) : null;
  return ends === null ? null : { ends, names, areGuessed: false, line: last.line };
}

/**
 * Checks whether all rows except the first begin with their number, as written by R's write.table and pandas'
 * to_string.
 */
function hasRowNames([first, ...others]: readonly (readonly string[])[]): boolean {
  const start = others[0]?.[0] === '0' ? 0 : 1;
  return (
    others.length > 0 &&
    others.every(
      (row, index) => row.length === first.length + 1 && row[0] === String(start + index),
    ) &&
    !first.some((cell) => /^\d+$/.test(cell))
  );
}

/** Checks whether a line may be an edge whose first label begins with # or %. */
function isHashed({ text }: SampleLine): boolean {
  return /^[#%][^\s#%]/.test(text);
}

const weight = /^(w|weight|freq|frequency|count|value|strength)$/i;
const number = /^-?\d+([.,]\d+)?$/;
const zero = /^0+([.,]0+)?$/;

/**
 * Warns if some edges have the weight 0. This happens when a matrix is converted to a table, and pairs without an edge
 * become rows. If there are no column names, the third of three columns is taken as the weight. Returns null if there
 * is nothing to warn about.
 */
function findZeroWeights(rows: readonly (readonly string[])[], { names }: Columns): string | null {
  const column = names === null ? 2 : names.findIndex((name) => weight.test(name));
  if (column < 0 || (names === null && rows[0]?.length !== 3)) return null;
  const cells = rows.map((row) => row[column]);
  const zeros = cells.filter((cell) => zero.test(cell)).length;
  if (zeros === 0 || zeros === cells.length || !cells.every((cell) => number.test(cell))) {
    return null;
  }
  return `${names === null ? 'column 3' : `"${names[column]}"`} is 0 for some edges. If this means that there is no edge, remove these lines.`;
}
