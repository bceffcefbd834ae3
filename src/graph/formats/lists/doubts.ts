/** Lines of an edge list that may not be edges. */
import { excerpt } from '../../../base/errors/index.ts';
import type { Graph } from '../../graph.ts';
import type { Collector } from '../collector.ts';
import { readingFlags } from '../reading.ts';
import type { Columns } from './columns.ts';
import { isInteger, isNumber, MISSING, namedEnds } from './names.ts';
import type { Sample } from './sample.ts';
import type { Table } from './table.ts';

/** A first line that may give the numbers of nodes and edges: "34 78", or "34 34 78" as in Matrix Market. */
interface Counts {
  readonly line: number;
  /**
   * Decides by the other lines whether this one is an edge, and warns if it could be either.
   *
   * @param largest their largest node
   * @throws GossipError `input` if it is neither
   */
  isEdge(edges: number, largest: number): boolean;
}

/** Finds such a line, and warns about other lines above the edges. */
export function findCounts(
  sample: Sample,
  { above, rows }: Table,
  { names }: Columns,
  { reading, warn }: Collector,
): Counts | null {
  if (names !== null) return null;
  const [{ line }] = [...above, ...rows];
  const skip = `--skip-lines ${rows[0].line - 1}`;
  const cells = (above.length > 0 ? above : [rows[0]])
    .flatMap((row) => row.cells)
    .filter((cell) => cell !== '');
  if (!cells.every(isInteger)) {
    if (above.length === 0) return null;
    const title = JSON.stringify(excerpt(cells.join(' ')));
    const hasWords = cells.some((cell) => /\p{L}{2}/u.test(cell));
    if (hasWords && rows.every((row) => row.cells.slice(0, 2).every(isNumber))) return null;
    if (!hasWords || cells.some((cell) => /[,;\t|]/.test(cell))) {
      throw sample.error(
        line,
        `${title} differs from the next lines: use the same separator and columns everywhere. If it is a title, use ${skip}`,
      );
    }
    warn(`skipped line ${line}, ${title}, as a title.`);
    return null;
  }
  const [nodes, second, announced = second] = cells.map(Number);
  // Some files list each edge at both of its ends, or count it there.
  const fits = (edges: number) => [edges, edges / 2, edges * 2].includes(announced);
  if (above.length > 0) {
    const isEdge = (edges: number, largest: number) => {
      if (fits(edges) || (cells.length === 1 && (nodes === edges || largest <= nodes)))
        return false;
      throw sample.error(
        line,
        `this line differs from the others, and does not give their number, ${edges}. If it is not part of the graph, use ${skip}${reading.inputFormat ? '' : '. If each line is a node and its neighbors, use --input-format adjlist'}`,
      );
    };
    return { line, isEdge };
  }
  const labels = new Set(rows.slice(1).flatMap((row) => row.cells.slice(0, 2)));
  const isPossible =
    [reading.header, reading.skipLines, reading.columns].every(
      (control) => control === undefined,
    ) &&
    (cells.length === 2 || (cells.length === 3 && nodes === second)) &&
    rows.length > 3 &&
    2 * announced >= rows.length - 1 &&
    [...cells, ...labels].every((label) => /^(0|[1-9]\d{0,9})$/.test(label)) &&
    labels.values().every((label) => Number(label) <= nodes);
  const isEdge = (edges: number, largest: number) => {
    if (!fits(edges) || largest > nodes) return true;
    const areCounts =
      nodes - largest <= 1 && (labels.size === nodes || edges > 100) && announced <= edges;
    warn(
      areCounts
        ? `line ${line} was read as the numbers of nodes and edges. If it is an edge, use --no-header.`
        : `line ${line} was read as an edge. If it has the numbers of nodes and edges, use --skip-lines ${line}.`,
    );
    return !areCounts;
  };
  return isPossible ? { line, isEdge } : null;
}

/** Warns about cells that were read as nodes, but do not look like the others. */
export function reviewEdges(
  table: Table,
  columns: Columns,
  graph: Graph,
  { reading, warn }: Collector,
): void {
  const { names, hasHeader, ends, edges } = columns;
  const { labels, offsets, neighbors, nodeCount } = graph;
  const [{ cells, line }] = table.rows;
  const first = ends.map((end) => (names ?? cells)[end] ?? '');
  const all = (texts: readonly string[]) =>
    texts.map((text) => JSON.stringify(excerpt(text))).join(' and ');
  if (names === null && table.doubt !== undefined) warn(table.doubt);
  if (names === null && reading.header === undefined) {
    // Text labels are numbered in the order of the file, so the first nodes are those of the first line.
    const size = ends.length;
    const isAlone =
      labels !== null &&
      nodeCount > size &&
      neighbors.subarray(0, offsets[size]).every((node) => node < size);
    // pandas calls columns without names 0, 1, 2 …
    const isNumbering =
      table.separator !== ' ' && line === 1 && cells.every((cell, index) => cell === String(index));
    if (isAlone || isNumbering)
      warn(
        `line ${line} was read as an edge of ${all(first)}${isAlone ? ', which occur in no other line' : ''}. If it is a header, use --header.`,
      );
  }
  const isGuess = reading.columns === undefined && reading.inputFormat === undefined;
  if (
    hasHeader &&
    labels === null &&
    isGuess &&
    first.every(({ length }) => length > 1) &&
    namedEnds([{ cells: names! }, ...edges]) === null
  )
    warn(
      `equal numbers in ${all(first)} were read as the same node. If they are two kinds of nodes, use --input-format bipartite.`,
    );
  if (labels === null || reading.missing !== undefined) return;
  const words = labels
    .values()
    .filter((label) => !isInteger(label))
    .take(3)
    .toArray();
  const isOdd = (label: string) =>
    (label.length < 5 && MISSING.includes(label)) || (hasHeader && first.includes(label));
  const odd = words.length < 3 && nodeCount >= words.length + 3 ? words : labels.filter(isOdd);
  if (odd.length > 0)
    warn(
      `${all(odd)} ${odd.length > 1 ? 'were read as nodes. If they are' : 'was read as a node. If it is'} none, use ${readingFlags({ missing: odd })}.`,
    );
}
