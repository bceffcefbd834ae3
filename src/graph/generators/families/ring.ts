import * as z from 'zod';
import { graphFromEdges } from '../../csr.ts';
import type { Graph } from '../../graph.ts';
import { createFamily, requireNodeCount } from '../family.ts';
import { MAX_EDGES, nodeCount } from '../parameters.ts';

/**
 * Creates the ring (cycle): node i is joined with i - 1 and i + 1, and the last node with the first.
 *
 * @throws GossipError if nodeCount is not an integer of at least 3
 */
export function ring(nodeCount: number): Graph {
  requireNodeCount(nodeCount, 3);
  const sources = new Uint32Array(nodeCount);
  const targets = new Uint32Array(nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    sources[node] = node;
    targets[node] = node + 1 < nodeCount ? node + 1 : 0;
  }
  return graphFromEdges(nodeCount, sources, targets);
}

export default createFamily({
  summary: 'a cycle of nodes, each joined with the next',
  parameters: z.strictObject({ nodeCount: nodeCount(3, MAX_EDGES) }),
  sizeOf: ({ nodeCount }) => ({ nodes: nodeCount, edges: nodeCount }),
  make: ({ nodeCount }) => ({ graph: ring(nodeCount) }),
});
