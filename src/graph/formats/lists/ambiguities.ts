/** Detects lines of an edge list that may not be edges, such as a title, a header, or the node and edge counts. */
import { msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import type { Graph } from '../../graph.ts';
import { isInteger, isNumber, MISSING, quotedList } from '../tables/cells.ts';
import { separatorName } from '../tables/table.ts';
import type { Layout } from './columns.ts';
import { findNamedEndpoints } from './names.ts';

/**
 * Checks the rows above a table that has no header. They must be a title, or state the node and edge counts.
 *
 * @param count number of edges that were read
 * @throws GossipError `input` if the rows may be part of the graph
 */
export function checkAbove(layout: Layout, count: number): void {
  const { above, rows, names, firstLine, reading, warn, error } = layout;
  if (above.length === 0 || names !== null) return;
  const cells = above.flatMap((row) => row.cells).filter((cell) => cell !== '');
  const text = cells.join(' ');
  if (cells.every(isInteger) && (cells.length === 1 || declaresEdgeCount(cells, count))) return;
  const isTitle = /\p{L}{2}/u.test(text);
  if (isTitle && rows.every(({ cells }) => isNumber(cells[0]) && isNumber(cells[1]))) return;
  if (isTitle && !/[,;\t|]/.test(text)) warn(`skipped ${quoted(text)} as a title.`);
  else
    throw error(
      msg`${quoted(text)} has a different layout than the lines below it. If it is not part of the graph, use ${setting({ skipLines: firstLine - 1 })}${isTitle || reading.inputFormat ? '' : msg`. If each line is a node and its neighbors, use ${setting({ inputFormat: 'adjlist' })}`}`,
      above[0].line,
    );
}

/**
 * Checks whether a row such as "34 78" or "34 34 78" ends with the edge count. Half or twice the count also matches,
 * because some files list or count each edge in both directions.
 */
function declaresEdgeCount(cells: readonly string[], count: number): boolean {
  return [count, count / 2, count * 2].includes(Number(cells.at(-1)));
}

/** Checks whether the first row looks like an edge but could be the node and edge counts of the other rows. */
export function mayBeCounts({ rows, above, ends, reading }: Layout): boolean {
  const [first, ...others] = rows.map(({ cells }) => cells);
  const isNode = (cell: string) => /^(0|[1-9]\d{0,9})$/.test(cell) && +cell <= +first[0];
  return (
    (reading.header ?? reading.skipLines ?? above[0]) === undefined &&
    ends.join() === '0,1' &&
    (first.length === 2 || (first.length === 3 && first[0] === first[1])) &&
    others.length > 2 &&
    2 * Number(first.at(-1)) >= others.length &&
    others.every((cells) => isNode(cells[0]) && isNode(cells[1]))
  );
}

/**
 * Decides whether the first row really holds the node and edge counts. Call this only if `mayBeCounts` returned true.
 * Even a row that matches the actual counts could be an edge, so a warning is issued for such a row.
 *
 * @param count the number of edges in the other rows
 * @param largest the largest node id in the other rows
 */
export function areCounts(
  { rows, firstLine, warn }: Layout,
  count: number,
  largest: number,
): boolean {
  const [first, ...others] = rows.map(({ cells }) => cells);
  const nodes = Number(first[0]);
  if (!declaresEdgeCount(first, count) || largest > nodes) return false;
  // In a small file, the counts may match by chance.
  const labels = new Set(others.flatMap((cells) => cells.slice(0, 2)));
  const hasAll = count > 100 || (labels.size === nodes && others[0].some((cell) => +cell <= 1));
  const isSure = hasAll && nodes - largest <= 1 && Number(first.at(-1)) <= count;
  warn(
    isSure
      ? msg`line ${firstLine} was read as the node and edge counts. If it is an edge, use ${setting({ header: false })}.`
      : msg`line ${firstLine} was read as an edge. If it holds the node and edge counts, use ${setting({ skipLines: firstLine })}.`,
  );
  return isSure;
}

/**
 * Warns if the reader had to guess the separator, the header or the meaning of the columns. Also warns about unusual
 * node labels, such as "NA" among integers.
 */
export function reviewEdges(
  layout: Layout,
  { labels, offsets, neighbors, nodeCount }: Graph,
): void {
  const {
    names,
    hasHeader,
    ends,
    rows,
    separator,
    alternativeSeparator,
    firstLine,
    file,
    reading,
    warn,
  } = layout;
  const [{ cells }] = rows;
  const first = ends.map((end) => (names ?? cells)[end] ?? '');
  const both = quotedList(first, ' and ');
  const matchesExtension = /\.tsv(\.gz)?$/i.test(file)
    ? separator === '\t'
    : /\.csv(\.gz)?$/i.test(file) && alternativeSeparator !== ',';
  if (
    names === null &&
    alternativeSeparator !== undefined &&
    !matchesExtension &&
    /[\s,;|]/.test(cells.join(''))
  ) {
    const name = separatorName(alternativeSeparator);
    warn(
      msg`line ${firstLine} was split into ${both}. If the cells are separated by ${name}s, use ${setting({ separator: name })}.`,
    );
  }
  // Text labels are indexed in file order, so the first nodes are the nodes of the first line.
  const isAlone =
    labels !== null &&
    nodeCount > ends.length &&
    neighbors.subarray(0, offsets[ends.length]).every((node) => node < ends.length);
  // pandas names unnamed columns 0, 1, 2 …
  const isNumbering =
    separator !== ' ' && firstLine === 1 && cells.every((cell, at) => cell === `${at}`);
  if (names === null && reading.header === undefined && (isAlone || isNumbering))
    warn(
      msg`line ${firstLine} was read as an edge between ${both}. If it is a header, use ${setting({ header: true })}.`,
    );
  const isGuess = (reading.columns ?? reading.inputFormat ?? findNamedEndpoints(rows)) === null;
  if (hasHeader && labels === null && isGuess && first.every(({ length }) => length > 1))
    warn(
      msg`a number that occurs in both columns, ${both}, is read as the same node. If the columns hold different kinds of nodes, use ${setting({ inputFormat: 'bipartite' })}.`,
    );

  const words = labels?.filter((label) => !isNumber(label) || label[0] === '-') ?? [];
  const isOdd = (word: string) => MISSING.includes(word) || (hasHeader && first.includes(word));
  const odd = words.length < 3 && nodeCount >= words.length + 3 ? words : words.filter(isOdd);
  if (odd.length > 0 && reading.missing === undefined)
    warn(
      msg`the nodes include ${quotedList(odd, ' and ')}. If such values are not nodes, use ${setting({ missing: odd })} to skip the cells that contain them.`,
    );
}
