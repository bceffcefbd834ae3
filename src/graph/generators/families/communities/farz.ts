import { z } from 'zod';
import { inputError } from '../../../../base/errors/index.ts';
import { sequence } from '../../../../base/random/index.ts';
import { createFamily } from '../../family.ts';
import { integer, nodeCount, probability, real } from '../../parameters.ts';
import { growFarz } from './grow-farz.ts';
import { requireNodes } from './sizes.ts';

/**
 * FARZ: a growing network in which nodes prefer their own community, neighbors of their neighbors, and nodes of similar
 * degree (J. Fagnan, A. Abnar, R. Rabbany, O. R. Zaiane: Modular networks for validating community detection
 * algorithms, arXiv:1801.01229, 2018). The Greek letters, m and b are those of the paper, with the defaults of its
 * program.
 */
export default createFamily({
  summary: 'a growing network with communities, triangles and neighbors of similar degree (FARZ)',
  parameters: z.strictObject({
    nodeCount: nodeCount(2, 2 ** 24),
    m: integer(1, 'edges added per node, about half of the average degree'),
    communityCount: integer(1, 'number of communities'),
    beta: probability('probability that an edge is within a community').default(0.8),
    alpha: real(0, 10, 'strength of the preference for nodes with common neighbors').default(0.5),
    gamma: real(
      -10,
      10,
      'strength of the preference for nodes of similar degree; negative prefers different degrees',
    ).default(0.5),
    phi: real(
      0,
      1e9,
      'added to the size of each community when a new node chooses one; high values make sizes similar',
    ).default(1),
    epsilon: real(
      1e-30,
      1,
      'added to the number of common neighbors, so that nodes without any can be chosen',
    ).default(1e-7),
    b: probability('probability of an extra edge to each neighbor of a new neighbor').default(0),
    program: z
      .boolean('it must be true or false')
      .optional()
      .describe(
        "follow the program of FARZ's authors where it differs from the paper: new neighbors have common neighbors (otherwise they are random), degrees are compared by the square of their difference, and epsilon is the probability of a random neighbor (default: false)",
      ),
  }),
  sizeOf: ({ nodeCount, m, b }) => ({
    nodes: nodeCount,
    // With b above 0, a node may be joined with any other node.
    edges: b === 0 ? nodeCount * m : (nodeCount * (nodeCount - 1)) / 2,
    // Each edge checks all nodes of a community, and there may be only one community.
    steps: (m * nodeCount ** 2) / 2,
  }),
  make(parameters, key) {
    const { nodeCount, m, communityCount } = parameters;
    if (2 * m >= nodeCount)
      throw inputError(
        `${nodeCount} nodes have no room for ${m} edges each: lower m below ${nodeCount / 2}`,
        {
          field: 'm',
        },
      );
    requireNodes(nodeCount, communityCount);
    return growFarz(parameters, sequence(key));
  },
});
