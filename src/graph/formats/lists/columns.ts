import { inputError } from '../../../base/errors/index.ts';
import { isData, type Separator } from './cells.ts';

/** The cells of a line that are the ends of its edge. */
export interface Columns {
  /** Their column indices, ascending. */
  readonly ends: readonly [number, number];
  /** The column names in the first line; null if the first line is an edge. */
  readonly names: readonly string[] | null;
  /** Whether other columns may also be labels, so that the choice is a guess. */
  readonly areGuessed: boolean;
}

/** Names of columns that are never the ends of an edge. */
const attribute =
  /^(|id|key|index|unnamed: 0|weight|w|value|count|type|kind|relation|label|time\w*|created\w*|date|year|rating|sign|distance|length|cost|capacity|color)$/i;

const integer = /^\d+$/;
const number = /^[-+]?(\d+[.,]?\d*|\.\d+)(e[-+]?\d+)?$/i;

/**
 * Finds the columns with the ends of edges from the first rows of a file. The first row has column names if some are
 * known, or if it has words above numbers.
 *
 * @throws GossipError if the ends are unclear although there are names or a column of row numbers
 */
export function findColumns(
  file: string,
  line: number,
  rows: readonly string[][],
  separator: Separator,
): Columns {
  const [first, ...others] = rows;
  const known = namedEnds(first, others);
  if (known !== null) return { ends: known, names: first, areGuessed: false };
  if (isNames(first, others)) {
    const possible = [...first.keys()].filter(
      (column) =>
        !attribute.test(first[column]) && !others.some((row) => fraction.test(row[column])),
    );
    const ends = first.length === 2 && first[0] !== '' ? [0, 1] : possible;
    if (ends.length === 2) {
      return { ends: [ends[0], ends[1]], names: first, areGuessed: false };
    }
    throw inputError(
      `the columns are called ${first
        .map((name) => `"${name}"`)
        .join(', ')
        .slice(
          0,
          200,
        )}: rename the two columns with the ends of each edge to "source" and "target"`,
      { place: { file, line } },
    );
  }
  const areGuessed = mayBeLabels(rows, separator);
  if (areGuessed && countsRows(rows)) {
    throw inputError(
      `the first column seems to number the lines, and there are no column names: add a line such as "id${separator}source${separator}target", or remove the first column`,
      { place: { file, line } },
    );
  }
  if (areGuessed && isThirdEnd(rows)) {
    throw inputError(
      `the third column shares labels with another column, but the first two share none: add a line that names the columns of an edge's ends "source" and "target"`,
      { place: { file, line } },
    );
  }
  return { ends: [0, 1], names: null, areGuessed: areGuessed || hasThirdLabels(rows) };
}

/** Checks whether the first row has words above numbers, or the name of an attribute above its values. */
function isNames(first: readonly string[], others: readonly string[][]): boolean {
  const above = (column: number, pattern: RegExp) =>
    others.length > 0 && others.every((row) => pattern.test(row[column]));
  const words = (cells: readonly string[]) =>
    cells.every((cell) => cell !== '' && !number.test(cell) && !isData(cell));
  if (first[0] === '') {
    // The index column of pandas has no name. Columns without names are called 0, 1, 2 …
    const named = first.slice(1);
    return above(0, integer) && (words(named) || named.every((cell, i) => cell === String(i)));
  }
  if (!words(first)) return false;
  // Examples are "date" above dates and "type" above "Undirected".
  const isAttribute = (name: string, column: number) =>
    attribute.test(name) && others.length > 0 && others.every((row) => row[column] !== name);
  return first.length === 2
    ? above(0, number) && above(1, number)
    : first.some((name, column) => above(column, number) || isAttribute(name, column));
}

/**
 * Checks whether the third column may have labels: words, or integers in a table. Python writes weights with a decimal
 * point.
 */
function mayBeLabels(rows: readonly string[][], separator: Separator): boolean {
  const third = rows.map((row) => row[2] ?? '');
  if (third.every((cell) => cell === '' || isData(cell) || /^-?\d+[.,]\d+(e-?\d+)?$/.test(cell)))
    return false;
  return separator !== ' ' || third.some((cell) => !number.test(cell));
}

/**
 * Checks whether the third column is an end, as in "ann knows bob" and "2020-01-01 ann bob". Numbers may be weights.
 */
function isThirdEnd(rows: readonly string[][]): boolean {
  const [first, second, third] = [0, 1, 2].map((column) => new Set(rows.map((row) => row[column])));
  return (
    [...third].some((cell) => !number.test(cell)) &&
    first.isDisjointFrom(second) &&
    !(third.isDisjointFrom(first) && third.isDisjointFrom(second))
  );
}

/**
 * Checks whether the third column has numbers that are also ends of edges. They may be weights, or the first column may
 * be a time.
 */
function hasThirdLabels(rows: readonly string[][]): boolean {
  const third = new Set(rows.map((row) => row[2] ?? ''));
  const ends = new Set(rows.flatMap((row) => row.slice(0, 2)));
  return third.size > 1 && [...third].some((cell) => number.test(cell) && ends.has(cell));
}

/**
 * Checks whether the first column numbers the rows: 0, 1, 2 … as in pandas, or 1, 2, 3 … before words. A weighted path
 * or ring, 0–1–2, looks the same except for its second column.
 */
function countsRows(rows: readonly string[][]): boolean {
  const start = rows.some((row) => !number.test(row[2])) ? Number(rows[0][0]) : 0;
  const steps = rows.filter(([, cell], index) => cell === String(start + index + 1));
  return (
    rows.length > 1 &&
    (start === 0 || start === 1) &&
    rows.every(([cell], index) => cell === String(start + index)) &&
    steps.length <= rows.length / 2
  );
}

/** Column names for the two ends of an edge. The first pair that occurs is used. */
const knownEnds: readonly (readonly [RegExp, RegExp])[] = [
  [/^(source|src|from|tail)$/i, /^(target|dst|dest|to|head)$/i],
  [/^(source|src|from)[ _-]?(node)?[ _-]?(id)?$/i, /^(target|dst|to)[ _-]?(node)?[ _-]?(id)?$/i],
  [/^(source|from)_\w+$/i, /^(target|to)_\w+$/i],
  [/^(:?start_id\b|_start$)/i, /^(:?end_id\b|_end$)/i],
  [/^(origin|sender)$/i, /^(dest|destination|receiver|recipient)$/i],
];

/** Matches the first of two names that are otherwise equal, such as "protein1" and "Gene A". */
const firstOfTwo = /(?<=[a-z][ _-]?)1(?=\D*$)|(?<=[a-z][ _-]|node|id)a$/i;
const second = new Map([
  ['1', '2'],
  ['a', 'b'],
  ['A', 'B'],
]);

/** A number that cannot be a node; 1.0 can be one. */
const fraction = /^-?\d*[.,]\d*[1-9]\d*$/;

/**
 * Finds the columns of an edge's ends by their names, in the file's order, or returns null.
 *
 * @param others the rows below the names
 */
export function namedEnds(
  names: readonly string[],
  others: readonly (readonly string[])[],
): [number, number] | null {
  for (const [source, target] of knownEnds) {
    const a = names.findIndex((name) => source.test(name));
    const b = names.findIndex((name) => target.test(name));
    if (a >= 0 && b >= 0) return a < b ? [a, b] : [b, a];
  }
  return others.length === 0 ? null : pairedEnds(names, others);
}

/** Finds names such as "protein1" and "protein2". If there are several pairs, it takes the one with ids. */
function pairedEnds(
  names: readonly string[],
  others: readonly (readonly string[])[],
): [number, number] | null {
  const pairs = names.flatMap((name, a): [number, number][] => {
    if (!firstOfTwo.test(name)) return [];
    const b = names.indexOf(name.replace(firstOfTwo, (mark) => second.get(mark)!));
    // Nodes may have names such as "node1", "node2", "node3".
    const isNode = (cell: string) => formOf(cell) === formOf(name) || fraction.test(cell);
    if (b < 0 || others.some((row) => isNode(row[a]) || isNode(row[b]))) return [];
    return [a < b ? [a, b] : [b, a]];
  });
  const ids = pairs.filter(([a]) => /node|id/i.test(names[a]));
  const [found, ...more] = ids.length > 0 ? ids : pairs;
  return found === undefined || more.length > 0 ? null : found;
}

/** Removes the counting part of a name. */
function formOf(name: string): string {
  return name.replace(/\d+(?=\D*$)|(?<=[ _-]|node|id)[a-z]$/i, '#');
}
