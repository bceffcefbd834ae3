import { type Graph, reverseEdges } from './graph.ts';
import { firstFrom } from './search.ts';

/**
 * The edges of a file as listed, in their original order and direction, including self-loops and duplicates. Edge
 * attributes are converted from this form only when a simulation needs them, because most simulations use none.
 */
export interface ListedEdges {
  /** Edge i leads from the node sources[i] to the node targets[i]. */
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
  /** Numeric attributes by name, then by edge; NaN if an edge has no value. */
  readonly attributes: ReadonlyMap<string, Float64Array>;
  /**
   * The full graph and its edges. Set only if this list belongs to a subgraph. The full list is needed to decide
   * whether the file lists every edge in both directions.
   */
  readonly whole?: { readonly graph: Graph; readonly edges: ListedEdges };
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
export function findEdgeEntry({ offsets, neighbors }: Graph, from: number, to: number): number {
  return firstFrom(neighbors, to, offsets[from], offsets[from + 1]);
}

/** A numeric attribute of the edges of a graph. */
export interface EdgeValues {
  /** One value per entry of `graph.neighbors`, the same for both directions of an edge; NaN if it is missing. */
  readonly values: Float64Array;
  /** Number of edges whose value is the sum of several listed values. */
  readonly summed: number;
}

/**
 * Returns an edge attribute in the order of `graph.neighbors`. The values of a repeated edge are summed. If the file
 * lists every edge in both directions with the same value, that value counts only once.
 */
export function valuesByEntry(graph: Graph, edges: ListedEdges, name: string): EdgeValues {
  const totals = sumByDirection(graph, edges, name);
  const { sums, counts, reverse } = totals;
  const { isMirrored } = edges.whole
    ? sumByDirection(edges.whole.graph, edges.whole.edges, name)
    : totals;
  let summed = 0;
  const values = sums.map((sum, entry) => {
    const other = reverse[entry];
    const count = counts[entry] + (isMirrored ? 0 : counts[other]);
    if (count > 1 && entry < other) summed++;
    const value = isMirrored ? sum : sum + sums[other];
    return count > 0 && Number.isFinite(value) ? value : Number.NaN;
  });
  return { values, summed };
}

/** Sums the listed values separately for each direction of each edge. */
function sumByDirection(graph: Graph, { sources, targets, attributes }: ListedEdges, name: string) {
  const values = attributes.get(name) ?? new Float64Array(0);
  const sums = new Float64Array(graph.neighbors.length);
  const counts = new Uint32Array(sums.length);
  for (let edge = 0; edge < values.length; edge++) {
    if (sources[edge] === targets[edge]) continue;
    const entry = findEdgeEntry(graph, sources[edge], targets[edge]);
    sums[entry] += values[edge];
    counts[entry]++;
  }
  const reverse = reverseEdges(graph);
  const isMirrored = reverse.every(
    (other, entry) => counts[entry] > 0 && Object.is(sums[entry], sums[other]),
  );
  return { sums, counts, reverse, isMirrored };
}

/** The edge attribute "latency:x" holds the latencies that were derived from the attribute x. */
export const LATENCY_PREFIX = 'latency:';

/**
 * Reads an edge attribute as latencies. An edge that is listed several times gets the smallest of its values, or NaN if
 * any of them is missing.
 *
 * Returns null if the edges have no such attribute. Otherwise returns:
 *
 * - `values`: the latencies, in the order of `graph.neighbors`
 * - `differing`: the index in `values` of the first edge that is listed with different values, or -1 if there is none
 */
export function latenciesByEntry(graph: Graph, edges: ListedEdges, name: string) {
  const { sources, targets, attributes } = edges;
  const listed = attributes.get(LATENCY_PREFIX + name) ?? attributes.get(name);
  if (listed === undefined) return null;
  const values = new Float64Array(graph.neighbors.length).fill(Infinity);
  let differing = -1;
  for (let edge = 0; edge < listed.length; edge++) {
    // Infinity marks a row that has another metric.
    if (sources[edge] === targets[edge] || listed[edge] === Infinity) continue;
    const entry = findEdgeEntry(graph, sources[edge], targets[edge]);
    if (differing === -1 && values[entry] !== Infinity && values[entry] !== listed[edge])
      differing = entry;
    values[entry] = Math.min(values[entry], listed[edge]);
    values[findEdgeEntry(graph, targets[edge], sources[edge])] = values[entry];
  }
  return { values: values.map((value) => (value === Infinity ? Number.NaN : value)), differing };
}

/**
 * Lists each edge once, in ascending order, with the lower node index in `sources` and the higher in `targets`.
 * `entries` holds each edge's index in `graph.neighbors`.
 */
export function ascendingEdges({ nodeCount, edgeCount, offsets, neighbors }: Graph) {
  const sources = new Uint32Array(edgeCount);
  const entries = new Uint32Array(edgeCount);
  for (let node = 0, edge = 0; node < nodeCount; node++) {
    for (let entry = offsets[node]; entry < offsets[node + 1]; entry++) {
      if (neighbors[entry] < node) continue;
      sources[edge] = node;
      entries[edge++] = entry;
    }
  }
  return { sources, targets: entries.map((entry) => neighbors[entry]), entries };
}
