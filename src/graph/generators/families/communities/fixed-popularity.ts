import * as z from 'zod';
import { inputError } from '../../../../base/errors/index.ts';
import { deriveKey, integer as drawInteger, type Key } from '../../../../base/random/index.ts';
import { createEdgeSet, type EdgeSet } from '../../edge-set.ts';
import { createFamily } from '../../family.ts';
import { integer, MAX_EDGES, nodeCount } from '../../parameters.ts';
import { equalSizes, layOut } from './sizes.ts';

/** Ids of the random streams derived from the graph's key. Community i uses the stream [INSIDE, i]. */
const BETWEEN = 1;
const INSIDE = 2;

/**
 * Maximum total number of attempts in one call of `addEdges`. Each attempt uses up to 4 random draws, and a random
 * stream has only 2^32 draws.
 */
const MAX_TRIES = 2 ** 30;

/** Communities of equal size, with given numbers of edges within and between them. */
export default createFamily({
  summary: 'communities of equal size, with a fixed number of edges within and between them',
  parameters: z.strictObject({
    nodeCount: nodeCount(),
    communityCount: integer(1, 'number of communities'),
    numIntraCommunityEdges: integer(0, 'total number of edges within communities', MAX_EDGES),
    numInterCommunityEdges: integer(0, 'total number of edges between communities', MAX_EDGES),
  }),
  sizeOf: ({ nodeCount, numIntraCommunityEdges, numInterCommunityEdges }) => ({
    nodes: nodeCount,
    edges: numIntraCommunityEdges + numInterCommunityEdges,
  }),
  make(parameters, key) {
    const { nodeCount, communityCount, numIntraCommunityEdges, numInterCommunityEdges } =
      parameters;
    const sizes = equalSizes(nodeCount, communityCount);
    requireEdges(sizes, numIntraCommunityEdges, numInterCommunityEdges);
    const { communities, starts } = layOut(sizes);
    const edges = createEdgeSet(numIntraCommunityEdges + numInterCommunityEdges + communityCount);
    sizes.forEach((size, i) => {
      const share = Math.ceil((size * numIntraCommunityEdges) / nodeCount);
      const count = Math.min(share, (size * (size - 1)) / 2);
      joinWithin(edges, starts[i], size, count, deriveKey([INSIDE, i], key));
    });
    joinBetween(edges, starts, numInterCommunityEdges, deriveKey([BETWEEN], key));
    return { graph: edges.edges.toGraph(nodeCount), communities };
  },
  nameOf: (parameters) =>
    [
      'fixed',
      `n${parameters.nodeCount}`,
      `c${parameters.communityCount}`,
      `n1-${parameters.numIntraCommunityEdges}`,
      `n2-${parameters.numInterCommunityEdges}`,
    ].join('-'),
});

/**
 * Connects each node except the last to a random later node, then adds random edges until the community has `count`
 * edges.
 */
function joinWithin(
  edges: EdgeSet,
  first: number,
  size: number,
  count: number,
  { k0, k1 }: Key,
): void {
  let draw = 0;
  for (let node = 0; node < size - 1; node++)
    edges.add(first + node, first + node + 1 + drawInteger(k0, k1, draw++, size - node - 1));
  addEdges('numIntraCommunityEdges', count - (size - 1), () => {
    const source = first + drawInteger(k0, k1, draw++, size);
    return edges.add(source, first + drawInteger(k0, k1, draw++, size));
  });
}

/** Adds edges between communities. For each edge, draws two communities and then one node from each. */
function joinBetween(edges: EdgeSet, starts: Uint32Array, count: number, { k0, k1 }: Key): void {
  const communityCount = starts.length - 1;
  let draw = 0;
  const drawNode = (community: number) =>
    starts[community] + drawInteger(k0, k1, draw++, starts[community + 1] - starts[community]);
  addEdges('numInterCommunityEdges', count, () => {
    const first = drawInteger(k0, k1, draw++, communityCount);
    const other = (first + 1 + drawInteger(k0, k1, draw++, communityCount - 1)) % communityCount;
    return edges.add(drawNode(first), drawNode(other));
  });
}

/**
 * Calls `tryToAdd` until `count` edges have been added. If all node pairs are equally likely to be drawn, this takes at
 * most about 20 attempts per edge on average, even when every pair must be connected.
 *
 * @throws GossipError if far more attempts are needed. This can happen for edges between communities if the first
 * community is much larger than the others.
 */
function addEdges(field: string, count: number, tryToAdd: () => boolean): void {
  let tries = Math.min(30 * count + 10_000, MAX_TRIES);
  for (let missing = count; missing > 0; tries--) {
    if (tries === 0) {
      throw inputError(
        `${missing} of the ${field} could not be placed: lower ${field}, or choose a communityCount that divides nodeCount`,
        { field },
      );
    }
    if (tryToAdd()) missing--;
  }
}

function requireEdges(sizes: Uint32Array, inside: number, between: number): void {
  const nodeCount = sizes.reduce((sum, size) => sum + size, 0);
  const pairsInside = sizes.reduce((sum, size) => sum + (size * (size - 1)) / 2, 0);
  const min = nodeCount - sizes.length;
  // Edges are distributed in proportion to community size, so the smallest community is the first to run out of node
  // pairs. The smallest community is the last in `sizes`.
  const max = Math.floor((nodeCount * (sizes[sizes.length - 1] - 1)) / 2);
  requireWithin('numIntraCommunityEdges', inside, min, Math.max(min, max));
  const pairsBetween = (nodeCount * (nodeCount - 1)) / 2 - pairsInside;
  requireWithin('numInterCommunityEdges', between, sizes.length - 1, pairsBetween);
}

function requireWithin(field: string, value: number, min: number, max: number): void {
  if (value >= min && value <= max) return;
  throw inputError(
    `${field} is ${value}, but communities of these sizes allow ${min} to ${max} such edges: change ${field}, nodeCount or communityCount`,
    { field },
  );
}
