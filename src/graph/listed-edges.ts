import { type Graph, reverseEdges } from './graph.ts';
import { firstFrom } from './search.ts';

/**
 * The edges of a file in its order and direction, with loops and repeats. Their numbers stay in this form until a
 * simulation uses them, because most simulations do not.
 */
export interface ListedEdges {
  /** Edge i leads from the node sources[i] to the node targets[i]. */
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
  /** Numeric attributes by name, then by edge; NaN if an edge has none. */
  readonly attributes: ReadonlyMap<string, Float64Array>;
}

/** Returns the edges for which `isKept` holds. */
export function filterEdges(edges: ListedEdges, isKept: (edge: number) => boolean): ListedEdges {
  const kept = new Uint32Array(edges.sources.length).map((_, edge) => edge).filter(isKept);
  return {
    sources: kept.map((edge) => edges.sources[edge]),
    targets: kept.map((edge) => edges.targets[edge]),
    attributes: new Map(
      Array.from(edges.attributes, ([name, values]) => [
        name,
        Float64Array.from(kept, (edge) => values[edge]),
      ]),
    ),
  };
}

/** Returns the index in `graph.neighbors` of the edge from one node to another. The edge must exist. */
export function entryOf({ offsets, neighbors }: Graph, from: number, to: number): number {
  return firstFrom(neighbors, to, offsets[from], offsets[from + 1]);
}

/**
 * Returns a number for each entry of `graph.neighbors`, the same for both directions of an edge. The numbers of a
 * repeated edge are added. If the file lists every edge in both directions with the same number, it counts once.
 *
 * @param values a number for each listed edge
 */
export function valuesByEntry(
  graph: Graph,
  { sources, targets }: ListedEdges,
  values: Float64Array,
): Float64Array {
  const sums = new Float64Array(graph.neighbors.length);
  for (let edge = 0; edge < sources.length; edge++) {
    if (sources[edge] === targets[edge]) continue;
    sums[entryOf(graph, sources[edge], targets[edge])] += values[edge];
  }
  const reverse = reverseEdges(graph);
  if (sums.every((sum, entry) => sum === sums[reverse[entry]])) return sums;
  return sums.map((sum, entry) => sum + sums[reverse[entry]]);
}
