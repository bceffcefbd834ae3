/** Detects what may not be an edge or a node in an edge list: a title, a header, counts, or a missing value. */
import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import type { Graph } from '../../graph.ts';
import type { Collector } from '../collector.ts';
import { isInteger, isNumber, MISSING, quotedList, SUMMARY } from '../tables/cells.ts';
import { separatorName } from '../tables/table.ts';
import type { Layout } from './columns.ts';
import { findNamedEndpoints } from './names.ts';

/** Matches the names of columns whose ids are of things that people or other nodes choose, and not of their peers. */
const THING =
  /^(movie|film|item|product|book|song|artist|paper|article|page|tag|group|event|club|course|project|repo)s?[ _-]?(id)?$/i;

/** Fewer separate edges say little about a file. */
const MIN_PAIRS = 3;

/** Matches what people write for a node that they do not know. */
const PLACEHOLDER = /^(-1|-9+|[?.*-]+|unknown|missing|none|null|nil|na)$/i;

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
 * The file is doubtful if the row matches the number of edges, but the other rows do not confirm the number of nodes.
 *
 * @param count the number of edges in the other rows
 * @param largest the largest node id in the other rows
 */
export function areCounts(
  { rows, firstLine }: Layout,
  { doubt }: Collector,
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
  if (!isSure)
    doubt(
      msg`line ${firstLine} may hold the node and edge counts. If so, use ${setting({ skipLines: firstLine })}. If it is an edge, use ${setting({ header: false })}`,
    );
  return isSure;
}

/** Refuses an edge list whose separator, header, kinds of nodes or missing values are in doubt. */
export function reviewEdges(layout: Layout, graph: Graph, { doubt }: Collector): void {
  const { names, rows, ends } = layout;
  const first = ends.map((end) => (names ?? rows[0].cells)[end] ?? '');
  const found =
    doubtSeparator(layout, first) ??
    doubtHeader(layout, first, graph) ??
    doubtKinds(layout, first, graph) ??
    doubtLabels(layout, first, graph) ??
    doubtPairs(layout, graph);
  if (found !== undefined) doubt(found);
}

/** Names with blanks or commas are common. But if only one node has them, as in "0,0 0,1", the split is suspect. */
function doubtSeparator(
  { names, separator, alternativeSeparator: other, firstLine, file }: Layout,
  first: readonly string[],
): Message | undefined {
  if (names !== null || other === undefined) return;
  // Tabs and pipes are used so that names can have blanks.
  if (other === ' ' && (/[\t|]/.test(separator) || /\.csv(\.gz)?$/i.test(file))) return;
  if (separator === '\t' && /\.tsv(\.gz)?$/i.test(file)) return;
  if (first.filter((cell) => cell.includes(other)).length !== 1) return;
  const [chosen, rival] = [separator, other].map(separatorName);
  return msg`line ${firstLine} may be an edge between ${quotedList(first, ' and ')}. If so, use ${setting({ separator: chosen })}. If the cells are separated by ${rival}s, use ${setting({ separator: rival })}`;
}

/** Words that occur only in the first line may be the names of the columns. So may 0 and 1, as pandas names them. */
function doubtHeader(
  { names, ends, separator, firstLine, reading }: Layout,
  first: readonly string[],
  { labels, offsets, neighbors, nodeCount }: Graph,
): Message | undefined {
  if (names !== null || reading.header !== undefined) return;
  const isNumbering =
    separator !== ' ' && firstLine === 1 && first.every((cell, at) => cell === `${at}`);
  if (!isNumbering && (labels === null || first.some((cell) => /\d/.test(cell)))) return;
  const isLeaf = (node: number) => offsets[node + 1] - offsets[node] === 1;
  // Text labels are indexed in file order, and integers by size, so the first nodes are those of the first line.
  const isAlone =
    nodeCount > ends.length &&
    neighbors.subarray(0, offsets[ends.length]).every((node) => node < ends.length);
  if (!isAlone) return;
  // It is no surprise in a graph that has other pairs without further edges.
  for (let node = ends.length; node < nodeCount; node++)
    if (isLeaf(node) && isLeaf(neighbors[offsets[node]])) return;
  return msg`line ${firstLine} may be a header. If so, use ${setting({ header: true })}. If it is an edge between ${quotedList(first, ' and ')}, use ${setting({ header: false })}`;
}

/** Whether neither an option nor the header says that the rows are edges. */
function areEndsGuessed({ rows, reading }: Layout): boolean {
  return (reading.columns ?? reading.inputFormat ?? findNamedEndpoints(rows)) === null;
}

/** If each column numbers its own kind of nodes, some rows look like self-loops, or the header names the kinds. */
function doubtKinds(
  layout: Layout,
  first: readonly string[],
  { labels }: Graph,
): Message | undefined {
  const { hasHeader, ends, edges } = layout;
  if (
    !hasHeader ||
    labels !== null ||
    !areEndsGuessed(layout) ||
    first.some(({ length }) => length < 2)
  )
    return;
  const hasLoop = edges.some(({ cells }) => cells[ends[0]] === cells[ends[1]]);
  if (!hasLoop && first.filter((name) => THING.test(name)).length !== 1) return;
  return msg`the columns ${quotedList(first, ' and ')} may hold different kinds of nodes. If so, use ${setting({ inputFormat: 'bipartite' })}. If a number is the same node in both, use ${setting({ inputFormat: 'edgelist' })}`;
}

/** A placeholder such as "NULL" or -1 would join all nodes that lack a neighbor. A repeated header is no edge either. */
function doubtLabels(
  { hasHeader, edges, reading }: Layout,
  first: readonly string[],
  { labels, nodeCount }: Graph,
): Message | undefined {
  if (reading.missing !== undefined) return;
  const words = labels?.filter((label) => !isNumber(label) || label[0] === '-') ?? [];
  const areAmongNumbers = words.length < 3 && nodeCount >= words.length + 3;
  const repeatsHeader = hasHeader && first.every((name) => words.includes(name));
  const suspects = words.filter(
    (word) =>
      MISSING.includes(word) ||
      (repeatsHeader && first.includes(word)) ||
      (areAmongNumbers && (PLACEHOLDER.test(word) || SUMMARY.test(word))),
  );
  // Quotes say that a value is a node.
  const inQuotes = edges.flatMap(({ cells, quoted }) => cells.filter((_, at) => quoted[at]));
  const odd = suspects.filter((word) => !inQuotes.includes(word));
  if (odd.length === 0) return;
  return msg`the nodes include ${quotedList(odd, ' and ')}. If such values are not nodes, use ${setting({ missing: odd })} to skip the cells that contain them. If they are, use ${setting({ missing: ['none'] })}`;
}

/** A list of things with their properties, such as hosts and addresses, gives edges that touch no other. */
function doubtPairs(layout: Layout, { offsets, nodeCount, edgeCount }: Graph): Message | undefined {
  const { ends, reading, hasHeader, firstLine } = layout;
  if (!areEndsGuessed(layout) || edgeCount < MIN_PAIRS) return;
  for (let node = 0; node < nodeCount; node++) if (offsets[node + 1] - offsets[node] > 1) return;
  const withHeader = msg`. If line ${firstLine} names the columns, use ${setting({ columns: ends.map((end) => end + 1), header: true })}`;
  return msg`no two rows share a node, so this may be a list of things, and not of links between them. If other columns hold the nodes, name them with ${setting('columns')}. If each row is an edge, use ${setting({ inputFormat: 'edgelist' })}${hasHeader || reading.header === false ? '' : withHeader}`;
}
