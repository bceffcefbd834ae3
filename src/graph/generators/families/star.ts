import * as z from 'zod';
import { graphFromEdges } from '../../csr.ts';
import type { Graph } from '../../graph.ts';
import { createFamily, requireNodeCount } from '../family.ts';
import { MAX_EDGES, nodeCount } from '../parameters.ts';

/**
 * Creates the star: node 0 is the center and the only neighbor of every other node. nodeCount includes the center.
 *
 * @throws GossipError if nodeCount is not an integer of at least 2
 */
export function star(nodeCount: number): Graph {
  requireNodeCount(nodeCount, 2);
  const leaves = new Uint32Array(nodeCount - 1);
  for (let leaf = 1; leaf < nodeCount; leaf++) leaves[leaf - 1] = leaf;
  return graphFromEdges(nodeCount, new Uint32Array(nodeCount - 1), leaves);
}

export default createFamily({
  summary: 'a center that is joined with all other nodes',
  parameters: z.strictObject({ nodeCount: nodeCount(2, MAX_EDGES) }),
  sizeOf: ({ nodeCount }) => ({ nodes: nodeCount, edges: nodeCount - 1 }),
  make: ({ nodeCount }) => ({ graph: star(nodeCount) }),
});
