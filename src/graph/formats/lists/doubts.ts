import type { Graph } from '../../graph.ts';
import type { EdgeListLayout } from './layout.ts';

const integer = /^\d+$/;

/**
 * Warns about lines of an edge list that were read as edges but do not look like edges.
 *
 * @param edges number of edges that were read
 */
export function findDoubts(
  file: string,
  layout: EdgeListLayout,
  graph: Graph,
  edges: number,
): string[] {
  const { names, ends, first, firstLine } = layout;
  const [a, b] = ends.map((end) => (names ?? first)[end]);
  const quoted = `"${a}" and "${b}"`;
  const doubts: string[] = [];
  if (names === null && isCount(first, graph, edges)) {
    doubts.push(
      `line ${firstLine} ("${first.join('", "')}") was read as an edge. If it contains the numbers of nodes and edges, remove it.`,
    );
  }
  if (names === null && graph.labels !== null && isFirstAlone(graph)) {
    doubts.push(
      `line ${firstLine} joins ${quoted}, which occur in no other line. If it has column names, rename them to "source" and "target".`,
    );
  }
  if (names !== null && areJoined(graph, a, b)) {
    doubts.push(`a line joins ${quoted}. If it has the column names of a second table, remove it.`);
  }
  const texts = fewTexts(graph);
  if (texts.length > 0) {
    doubts.push(
      `all labels are numbers, except "${texts.join('" and "')}". If a line with them is not an edge, remove it.`,
    );
  }
  return doubts.map((doubt) => `${file}: ${doubt}`);
}

/**
 * Checks whether the first line has the numbers of nodes and edges, such as "34 78", or "34 34 78" as in Matrix Market.
 */
function isCount(first: readonly string[], graph: Graph, edges: number): boolean {
  const [nodes, second, third = second] = first.map(Number);
  if (graph.labels !== null || first.length > 3 || edges < 4) return false;
  if (first.length === 3 && nodes !== second) return false;
  // Some files list each edge twice, once per end.
  if (third !== edges - 1 && 2 * third !== edges - 1) return false;
  if (Math.abs(nodes - graph.nodeCount) <= 2) return true;
  const { numbers, nodeCount } = graph;
  for (let node = 0; node < nodeCount; node++) {
    const label = numbers?.[node] ?? node;
    if (label > nodes && label !== third) return false;
  }
  return true;
}

/** Checks whether the ends of the first edge, nodes 0 and 1, have no other edge. */
function isFirstAlone({ nodeCount, offsets, neighbors }: Graph): boolean {
  return nodeCount > 2 && offsets[1] === 1 && offsets[2] === 2 && neighbors[0] === 1;
}

function areJoined({ labels, offsets, neighbors }: Graph, a: string, b: string): boolean {
  const node = labels?.indexOf(a) ?? -1;
  const other = labels?.indexOf(b) ?? -1;
  return (
    node >= 0 &&
    other >= 0 &&
    neighbors.subarray(offsets[node], offsets[node + 1]).indexOf(other) >= 0
  );
}

/** Returns one or two labels that are not integers if all others are; an empty list if there are more. */
function fewTexts({ labels, nodeCount }: Graph): string[] {
  const texts: string[] = [];
  for (const label of labels ?? []) {
    if (!integer.test(label) && texts.push(label) > 2) return [];
  }
  return nodeCount >= texts.length + 3 ? texts : [];
}
