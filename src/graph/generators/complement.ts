import type { Graph } from '../graph.ts';

/**
 * Returns the complement of a graph: it has the same nodes, and two nodes are neighbors exactly if they are not
 * neighbors in the given graph.
 */
export function complementGraph({ nodeCount, edgeCount, offsets, neighbors }: Graph): Graph {
  const others = new Uint32Array(nodeCount * (nodeCount - 1) - 2 * edgeCount);
  const starts = new Uint32Array(nodeCount + 1);
  let slot = 0;
  for (let node = 0; node < nodeCount; node++) {
    let next = offsets[node];
    for (let other = 0; other < nodeCount; other++) {
      if (next < offsets[node + 1] && neighbors[next] === other) next++;
      else if (other !== node) others[slot++] = other;
    }
    starts[node + 1] = slot;
  }
  return {
    nodeCount,
    edgeCount: others.length / 2,
    offsets: starts,
    neighbors: others,
    numbers: null,
    labels: null,
  };
}
