import * as z from 'zod';
import { createFamily } from '../family.ts';
import { nodeCount, probability } from '../parameters.ts';
import { ringNeighbors, smallWorld, smallWorldSize } from '../small-world.ts';

/**
 * The small-world model that keeps all edges of the ring, so the graph is always connected (M. E. J. Newman, D. J.
 * Watts: Renormalization group analysis of the small-world network model, Phys. Lett. A 263, 1999).
 */
export default createFamily({
  summary:
    'a ring in which each node is joined to its nearest nodes, plus shortcuts to random nodes',
  parameters: z.strictObject({
    nodeCount: nodeCount(3),
    neighbors: ringNeighbors(),
    probability: probability(
      'for each edge of the ring, the probability of adding a shortcut to a random node',
    ),
  }),
  sizeOf: (parameters) => smallWorldSize(parameters, false),
  make: (parameters, key) => ({ graph: smallWorld(parameters, false, key) }),
});
