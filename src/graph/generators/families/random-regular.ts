import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { sequence } from '../../../base/random/index.ts';
import type { Graph } from '../../graph.ts';
import { createFamily, requireNodeCount } from '../family.ts';
import { estimateSizeFromDegrees, graphFromDegrees } from '../graph-from-degrees.ts';
import { integer, nodeCount } from '../parameters.ts';

/**
 * Creates a random simple graph in which every node has the same degree. With degree 3 or more it is connected with
 * high probability.
 *
 * @param draw returns numbers in [0, 1)
 * @throws GossipError if degree is not an integer below nodeCount, or nodeCount * degree is odd or above 2^32 - 1
 */
export function randomRegular(nodeCount: number, degree: number, draw: () => number): Graph {
  requireNodeCount(nodeCount, 1);
  if (
    !Number.isInteger(degree) ||
    degree < 0 ||
    degree >= nodeCount ||
    (nodeCount * degree) % 2 !== 0
  ) {
    throw inputError(
      `no graph of ${nodeCount} nodes has degree ${degree} at every node: the degree must be an integer from 0 to ` +
        `${nodeCount - 1}, and the number of nodes times the degree must be even`,
    );
  }
  return graphFromDegrees(new Uint32Array(nodeCount).fill(degree), draw);
}

export default createFamily({
  summary: 'a random graph in which every node has the same degree',
  parameters: z.strictObject({
    nodeCount: nodeCount(),
    degree: integer(0, 'number of neighbors of each node'),
  }),
  sizeOf: ({ nodeCount, degree }) => estimateSizeFromDegrees(nodeCount, nodeCount * degree),
  make: ({ nodeCount, degree }, key) => ({
    graph: randomRegular(nodeCount, degree, sequence(key)),
  }),
});
