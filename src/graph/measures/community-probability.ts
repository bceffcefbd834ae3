import type { Graph } from '../graph.ts';
import { roundTo } from './round.ts';

/**
 * Computes P_j(c(i)), the share of j's neighbors that are in i's community, for every edge from i to a neighbor j. The
 * result is parallel to `graph.neighbors`. Shares are rounded to `decimals` places, or not at all if `decimals` is
 * null. No share is 0, because i itself is such a neighbor. A share that would round to 0 is left unrounded, because
 * strategies divide by it.
 */
export function communityProbabilities(
  graph: Graph,
  communities: ArrayLike<number>,
  decimals: number | null,
): Float64Array {
  const { nodeCount, offsets, neighbors } = graph;
  let communityCount = 0;
  for (let node = 0; node < nodeCount; node++) {
    communityCount = Math.max(communityCount, communities[node] + 1);
  }
  const inCommunity = new Uint32Array(communityCount);
  const result = new Float64Array(neighbors.length);
  // Rows are sorted, so visiting j in ascending order fills each neighbor's row from the start.
  const next = offsets.slice(0, nodeCount);
  for (let j = 0; j < nodeCount; j++) {
    const start = offsets[j];
    const end = offsets[j + 1];
    for (let k = start; k < end; k++) inCommunity[communities[neighbors[k]]]++;
    for (let k = start; k < end; k++) {
      const i = neighbors[k];
      const share = inCommunity[communities[i]] / (end - start);
      result[next[i]++] = roundTo(share, decimals) || share;
    }
    for (let k = start; k < end; k++) inCommunity[communities[neighbors[k]]] = 0;
  }
  return result;
}
