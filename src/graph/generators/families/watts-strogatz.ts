import * as z from 'zod';
import { createFamily } from '../family.ts';
import { nodeCount, probability } from '../parameters.ts';
import { ringNeighbors, smallWorld, smallWorldSize } from '../small-world.ts';

/**
 * The small-world model (D. J. Watts, S. H. Strogatz: Collective dynamics of 'small-world' networks, Nature 393, 1998).
 */
export default createFamily({
  summary:
    'a ring in which each node is joined to its nearest nodes; some edges are rewired at random',
  parameters: z.strictObject({
    nodeCount: nodeCount(3),
    neighbors: ringNeighbors(),
    probability: probability('probability that an edge of the ring is rewired to a random node'),
  }),
  sizeOf: (parameters) => smallWorldSize(parameters, true),
  make: (parameters, key) => ({ graph: smallWorld(parameters, true, key) }),
});
