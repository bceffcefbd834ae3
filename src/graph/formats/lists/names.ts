import { isFraction, isInteger, isNumber } from '../tables/cells.ts';
import { EDGE_DATA } from '../tables/rows.ts';
import type { Rows } from '../tables/sample.ts';

/** Matches names of columns that are never the endpoints of an edge. */
export const ATTRIBUTE =
  /^(|id|key|index|unnamed: 0|weight|w|t|value|count|type|kind|relation|label|time\w*|created\w*|date|day|year|rating|sign|distance|length|cost|capacity|color)$/i;

/** Pairs of column names for the two endpoints of an edge. The first pair that matches is used. */
const KNOWN_ENDS: readonly (readonly [RegExp, RegExp])[] = [
  [/^(source|src|from|tail)$/i, /^(target|dst|dest|to|head)$/i],
  [/^(source|src|from)[ _-]?(node)?[ _-]?(id)?$/i, /^(target|dst|to)[ _-]?(node)?[ _-]?(id)?$/i],
  [/^(source|from)_\w+$/i, /^(target|to)_\w+$/i],
  [/^(:?start_id\b|_start$)/i, /^(:?end_id\b|_end$)/i],
  [/^(origin|sender|caller|von)$/i, /^(dest|destination|receiver|recipient|callee|nach)$/i],
  [/^(ego|follower|citing)$/i, /^(alter|followee|cited)$/i],
];

/**
 * Matches the suffix that marks the first column of a pair, such as the "1" in "protein1" and "protein2", or the "A" in
 * "Gene A" and "Gene B".
 */
const FIRST_OF_TWO = /(?<=[a-z][ _-]?)1(?=\D*$)|(?<=[a-z][ _-]|node|id)a$/i;
const SECOND: Readonly<Record<string, string>> = { 1: '2', a: 'b', A: 'B' };

/**
 * Finds the two columns whose names in the first row identify them as edge endpoints. Returns their indices in file
 * order, or null if there is no such pair.
 */
export function findNamedEndpoints(all: Rows): number[] | null {
  const [{ cells: names }] = all;
  for (const patterns of KNOWN_ENDS) {
    const ends = patterns.map((pattern) => names.findIndex((name) => pattern.test(name)));
    if (!ends.includes(-1)) return ends.sort((a, b) => a - b);
  }
  const pairs = findNamedPairs(all);
  const ids = pairs.filter(([a]) => /node|id/i.test(names[a]));
  const [found, ...more] = ids.length > 0 ? ids : pairs;
  // If several column pairs qualify, accept only a pair in the first two columns. For example, exports of the STRING
  // protein database begin with node1 and node2, and have a second pair with the nodes' ids later.
  return found === undefined || (more.length > 0 && !(ids.length > 0 && found[1] === 1))
    ? null
    : found;
}

/** Finds the pairs of columns whose names in the first row differ only in a mark, as "port_a" and "port_b" do. */
export function findNamedPairs([{ cells: names }, ...rows]: Rows): number[][] {
  const toNamePattern = (name: string) =>
    name.replace(/\d+(?=\D*$)|(?<=[ _-]|node|id)[a-z]$/i, '#');
  return names.flatMap((name, a) => {
    if (rows.length === 0 || name.length > 100 || !FIRST_OF_TWO.test(name)) return [];
    const b = names.indexOf(name.replace(FIRST_OF_TWO, (mark) => SECOND[mark]));
    // The first row may be data instead of a header, because nodes can have names such as "node1", "node2", "node3".
    const isNoEnd = (cell = '') =>
      toNamePattern(cell.slice(0, 101)) === toNamePattern(name) || isFraction(cell);
    if (b < 0 || rows.some(({ cells }) => isNoEnd(cells[a]) || isNoEnd(cells[b]))) return [];
    return [a < b ? [a, b] : [b, a]];
  });
}

/**
 * Checks whether the first row is a header. The row is a header in any of these cases:
 * - It names the two endpoint columns (see `findNamedEndpoints`), or several pairs that could be them.
 * - It begins with an empty cell above a column of integers, and its other cells are words or 0, 1, 2 …
 * - It has two words, and both columns contain only numbers.
 * - It has only words, and more than two. One of them is above a column of numbers, or is a known attribute name that
 *   does not occur again in its column.
 */
export function isHeader(all: Rows): boolean {
  if (findNamedEndpoints(all) !== null || findNamedPairs(all).length > 0) return true;
  const [{ cells: first }, ...rows] = all;
  const isAbove = (column: number, test: (cell: string) => boolean) =>
    rows.length > 0 && rows.every(({ cells }) => test(cells[column] ?? ''));
  const areWords = (cells: readonly string[]) =>
    cells.every((cell) => cell !== '' && !isNumber(cell) && cell.search(EDGE_DATA) !== 0);
  if (first[0] === '') {
    // pandas leaves its index column unnamed, and names other unnamed columns 0, 1, 2 …
    const named = first.slice(1);
    return (
      isAbove(0, isInteger) && (areWords(named) || named.every((cell, at) => cell === String(at)))
    );
  }
  if (!areWords(first)) return false;
  if (first.length === 2) return isAbove(0, isNumber) && isAbove(1, isNumber);
  return first.some(
    (name, column) =>
      isAbove(column, isNumber) ||
      (ATTRIBUTE.test(name) && isAbove(column, (cell) => cell !== name)),
  );
}
