import type { Graph } from '../graph.ts';
import { entryOf, filterEdges, type ListedEdges } from '../listed-edges.ts';

/** The arcs of a file, without loops and repeats. */
interface Arcs {
  /** Number of arcs that have no reverse. */
  readonly oneWay: number;
  /** Returns the listed edges without these arcs. */
  mutual(): ListedEdges;
}

/**
 * Finds the arcs that have no reverse. An undirected edge counts as two arcs.
 *
 * @param graph the graph of all listed edges
 * @param isArc 1 for each listed edge that is directed
 */
export function findArcs(graph: Graph, edges: ListedEdges, isArc: Uint8Array): Arcs {
  const { sources, targets } = edges;
  const isListed = new Uint8Array(graph.neighbors.length);
  for (let edge = 0; edge < sources.length; edge++) {
    if (sources[edge] === targets[edge]) continue;
    isListed[entryOf(graph, sources[edge], targets[edge])] = 1;
    if (isArc[edge] !== 1) isListed[entryOf(graph, targets[edge], sources[edge])] = 1;
  }
  let oneWay = isListed.length;
  for (let entry = 0; entry < isListed.length; entry++) oneWay -= isListed[entry];
  const hasReverse = (edge: number) =>
    sources[edge] === targets[edge] || isListed[entryOf(graph, targets[edge], sources[edge])] === 1;
  return { oneWay, mutual: () => filterEdges(edges, hasReverse) };
}
