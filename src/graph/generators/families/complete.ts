import * as z from 'zod';
import type { Graph } from '../../graph.ts';
import { createFamily, requireNodeCount } from '../family.ts';
import { nodeCount } from '../parameters.ts';

/**
 * Creates the complete graph, in which every node is a neighbor of every other node.
 *
 * @throws GossipError if nodeCount is not an integer from 1 to 65,536. A larger graph would have too many edges for
 * 32-bit indices.
 */
export function complete(nodeCount: number): Graph {
  requireNodeCount(nodeCount, 1, 65536);
  const degree = nodeCount - 1;
  const offsets = Uint32Array.from({ length: nodeCount + 1 }, (_, node) => node * degree);
  const neighbors = new Uint32Array(nodeCount * degree);
  let slot = 0;
  for (let node = 0; node < nodeCount; node++) {
    for (let other = 0; other < nodeCount; other++) {
      if (other !== node) neighbors[slot++] = other;
    }
  }
  return {
    nodeCount,
    edgeCount: neighbors.length / 2,
    offsets,
    neighbors,
    numbers: null,
    labels: null,
  };
}

export default createFamily({
  summary: 'every node is a neighbor of every other node',
  parameters: z.strictObject({ nodeCount: nodeCount(1, 65_536) }),
  sizeOf: ({ nodeCount }) => ({ nodes: nodeCount, edges: (nodeCount * (nodeCount - 1)) / 2 }),
  make: ({ nodeCount }) => ({ graph: complete(nodeCount) }),
});
