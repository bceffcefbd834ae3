import type { Graph } from '../../../graph.ts';

/** Statistics of a graph's planted communities. */
export interface Planted {
  /** Newman's modularity of the communities. */
  readonly modularity: number;
  /** The share of edges that are between communities. */
  readonly mixing: number;
  readonly sizes: number[];
  readonly degrees: number[];
  /** The number of neighbors that each node has in its own community. */
  readonly inside: number[];
  /** The number of edges within each community. */
  readonly edgesInside: number[];
}

/** Measures a graph's planted communities. */
export function planted({ graph, communities }: { graph: Graph; communities?: Uint32Array }) {
  if (communities === undefined) throw new Error('no communities');
  const count = communities.reduce((most, community) => Math.max(most, community + 1), 0);
  const zeros = (length: number): number[] => new Array(length).fill(0);
  const sizes = zeros(count);
  const ends = zeros(count);
  const endsInside = zeros(count);
  const degrees = zeros(graph.nodeCount);
  const inside = zeros(graph.nodeCount);
  for (let node = 0; node < graph.nodeCount; node++) {
    const community = communities[node];
    sizes[community]++;
    for (let edge = graph.offsets[node]; edge < graph.offsets[node + 1]; edge++) {
      degrees[node]++;
      ends[community]++;
      if (communities[graph.neighbors[edge]] !== community) continue;
      inside[node]++;
      endsInside[community]++;
    }
  }
  const all = 2 * graph.edgeCount;
  const share = endsInside.reduce((sum, n) => sum + n, 0) / all;
  const expected = ends.reduce((sum, n) => sum + (n / all) ** 2, 0);
  return {
    modularity: share - expected,
    mixing: 1 - share,
    sizes,
    degrees,
    inside,
    edgesInside: endsInside.map((n) => n / 2),
  } satisfies Planted;
}
