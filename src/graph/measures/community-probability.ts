import type { Graph } from '../graph.ts';
import { roundTo } from './round.ts';

/**
 * For every edge from a node i to a neighbor j, computes P_j(c(i)): the share of j's neighbors that are in i's
 * community. The result is parallel to `graph.neighbors`.
 *
 * No share is 0, because i itself is a neighbor of j. Shares are rounded to `decimals` places, unless `decimals` is
 * null. A share that would round to 0 is left unrounded, because strategies divide by it.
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
  // The next index to write for each node i. Neighbor lists are sorted and j ascends, so each node's entries are
  // written in order.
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
