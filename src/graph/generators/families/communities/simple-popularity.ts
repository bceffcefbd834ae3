import * as z from 'zod';
import { deriveKey } from '../../../../base/random/index.ts';
import { createFamily, expectEdges } from '../../family.ts';
import { formatReal, integer, nodeCount, probability } from '../../parameters.ts';
import { joinWithEach } from '../erdos-renyi.ts';
import { equalSizes, layOut, randomSizes } from './sizes.ts';

/** Ids of the random streams derived from the graph's key. */
const SIZES = 1;
const INSIDE = 2;
const BETWEEN = 3;

/**
 * The planted partition model. It has two edge probabilities: one for pairs of nodes in the same community, and one for
 * all other pairs.
 */
export default createFamily({
  summary: 'communities with one edge probability within them and another between them',
  parameters: z.strictObject({
    nodeCount: nodeCount(),
    communityCount: integer(1, 'number of communities'),
    probabilityIntraCommunityEdge: probability(
      'probability of an edge between two nodes of the same community',
    ),
    probabilityInterCommunityEdge: probability(
      'probability of an edge between two nodes of different communities',
    ),
    equalSizedCommunities: z
      .boolean('it must be true or false')
      .default(true)
      .describe('give all communities the same size; if false, the sizes are random'),
  }),
  sizeOf: (parameters) => {
    const { nodeCount, communityCount } = parameters;
    if (!parameters.equalSizedCommunities) {
      // The community sizes are random, so take the larger estimate of two extreme cases: all node pairs are within
      // communities, or no pair is.
      const all = expectedEdges(parameters, countPairs(nodeCount));
      return { nodes: nodeCount, edges: Math.max(all, expectedEdges(parameters, 0)) };
    }
    const size = Math.floor(nodeCount / communityCount);
    const inside = (communityCount - 1) * countPairs(size);
    const first = countPairs(size + (nodeCount % communityCount));
    return { nodes: nodeCount, edges: expectedEdges(parameters, inside + first) };
  },
  make(parameters, key) {
    const { nodeCount, communityCount, equalSizedCommunities } = parameters;
    const inside = parameters.probabilityIntraCommunityEdge;
    const between = parameters.probabilityInterCommunityEdge;
    const sizes = equalSizedCommunities
      ? equalSizes(nodeCount, communityCount)
      : randomSizes(nodeCount, communityCount, deriveKey([SIZES], key));
    const { communities, starts } = layOut(sizes);

    let pairsInside = 0;
    for (const size of sizes) pairsInside += countPairs(size);
    const edges = expectEdges(expectedEdges(parameters, pairsInside));
    const insideKey = deriveKey([INSIDE], key);
    const betweenKey = deriveKey([BETWEEN], key);
    for (let node = 1; node < nodeCount; node++) {
      const start = starts[communities[node]];
      joinWithEach(edges, node, start, node, inside, insideKey);
      joinWithEach(edges, node, 0, start, between, betweenKey);
    }
    return { graph: edges.toGraph(nodeCount), communities };
  },
  nameOf: (parameters) =>
    [
      'simple',
      `n${parameters.nodeCount}`,
      `c${parameters.communityCount}`,
      parameters.equalSizedCommunities ? 'eq' : 'not',
      `p1-${formatReal(parameters.probabilityIntraCommunityEdge)}`,
      `p2-${formatReal(parameters.probabilityInterCommunityEdge)}`,
    ].join('-'),
});

const countPairs = (nodes: number) => (nodes * (nodes - 1)) / 2;

/** Returns the expected number of edges, given the number of pairs within communities. */
function expectedEdges(
  parameters: {
    readonly nodeCount: number;
    readonly probabilityIntraCommunityEdge: number;
    readonly probabilityInterCommunityEdge: number;
  },
  pairsInside: number,
): number {
  return (
    pairsInside * parameters.probabilityIntraCommunityEdge +
    (countPairs(parameters.nodeCount) - pairsInside) * parameters.probabilityInterCommunityEdge
  );
}
