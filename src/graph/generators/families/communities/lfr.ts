import * as z from 'zod';
import { inputError } from '../../../../base/errors/index.ts';
import {
  deriveKey,
  integer as drawInteger,
  type Key,
  unit,
} from '../../../../base/random/index.ts';
import { type Distribution, powerLawBetween, powerLawOfMean, valueAt } from '../../distribution.ts';
import { createFamily, estimateMaxEdges, type GeneratorResult } from '../../family.ts';
import { integer, nodeCount, probability, real } from '../../parameters.ts';
import { makeEven } from './inside-degrees.ts';
import { generateWithRetries, joinCommunities } from './join-communities.ts';
import { type CommunityLayout, layOut } from './sizes.ts';

/** Ids of the random streams derived from the key of one attempt. */
const DEGREES = 1;
const SIZES = 2;
const PLACES = 3;
const EDGES = 4;

const PARAMETERS = z.strictObject({
  nodeCount: nodeCount(),
  averageDegree: real(1, 2 ** 31, 'average degree of the nodes'),
  maximumDegree: integer(1, 'highest degree of a node'),
  degreeExponent: real(0, 10, 'exponent of the power-law degree distribution (tau 1)').default(2),
  sizeExponent: real(
    0,
    10,
    'exponent of the power-law distribution of community sizes (tau 2)',
  ).default(1),
  mixing: probability("share of each node's neighbors that are in other communities (mu)"),
  minimumCommunitySize: integer(1, 'minimum number of nodes in a community'),
  maximumCommunitySize: integer(1, 'maximum number of nodes in a community'),
});
type Parameters = z.output<typeof PARAMETERS>;

/**
 * The benchmark of Lancichinetti, Fortunato and Radicchi (Benchmark graphs for testing community detection algorithms,
 * Phys. Rev. E 78, 046110, 2008). Degrees and community sizes follow power laws, and each node has the same share of
 * its neighbors in other communities.
 */
export default createFamily({
  summary: 'communities; degrees and community sizes follow power laws (LFR benchmark)',
  parameters: PARAMETERS,
  sizeOf: ({ nodeCount, averageDegree, maximumCommunitySize }) => ({
    nodes: nodeCount,
    edges: (nodeCount * averageDegree) / 2,
    // The denser the communities are, the more edge switches (swaps of endpoints) it takes to place an edge without
    // creating a duplicate.
    steps: (nodeCount * averageDegree ** 3) / Math.min(nodeCount, maximumCommunitySize),
  }),
  make(parameters, key) {
    const degrees = createDegreeDistribution(parameters);
    return generateWithRetries(key, (attempt) => tryToMake(parameters, degrees, attempt));
  },
});

/** Returns the graph, or a message with the problem and the fix. */
function tryToMake(
  parameters: Parameters,
  distribution: Distribution,
  key: Key,
): GeneratorResult | string {
  const { nodeCount, minimumCommunitySize, maximumCommunitySize, sizeExponent } = parameters;
  const drawn = new Uint32Array(nodeCount);
  const drawnInside = new Uint32Array(nodeCount);
  const { k0, k1 } = deriveKey([DEGREES], key);
  let ends = 0;
  for (let node = 0; node < nodeCount; node++) {
    drawn[node] = valueAt(distribution, unit(k0, k1, node, 0));
    // Adjust the last node's degree so that the sum of degrees is even.
    if (node === nodeCount - 1 && (ends + drawn[node]) % 2 === 1)
      drawn[node] += drawn[node] < parameters.maximumDegree ? 1 : -1;
    ends += drawn[node];
    const inside = Math.floor((1 - parameters.mixing) * drawn[node] + unit(k0, k1, node, 1));
    drawnInside[node] = Math.min(inside, drawn[node]);
  }
  const sizesKey = deriveKey([SIZES], key);
  const layout = layOut(
    powerLawSizes(nodeCount, minimumCommunitySize, maximumCommunitySize, sizeExponent, sizesKey),
  );
  const nodeAt = placeNodes(drawnInside, layout, deriveKey([PLACES], key));
  if (nodeAt === null)
    return 'the communities were too small for the degrees: raise maximumCommunitySize or "mixing", or lower maximumDegree';
  const degrees = nodeAt.map((node) => drawn[node]);
  const inside = nodeAt.map((node) => drawnInside[node]);
  makeEven(inside, degrees, layout);
  const joined = joinCommunities(degrees, inside, layout, deriveKey([EDGES], key));
  if (joined === null)
    return 'some edges between communities could not be placed: lower "mixing", maximumDegree or maximumCommunitySize';
  return { graph: joined.graph, communities: layout.communities };
}

function createDegreeDistribution(parameters: Parameters): Distribution {
  const { nodeCount, averageDegree, maximumDegree, mixing } = parameters;
  const { minimumCommunitySize, maximumCommunitySize } = parameters;
  const fieldProblem = (field: string, words: string) => inputError(words, { field });
  estimateMaxEdges((nodeCount * averageDegree) / 2);
  if (maximumDegree >= nodeCount)
    throw fieldProblem(
      'maximumDegree',
      `${nodeCount} nodes have at most ${nodeCount - 1} neighbors each: lower maximumDegree`,
    );
  if (minimumCommunitySize > maximumCommunitySize)
    throw fieldProblem(
      'minimumCommunitySize',
      'minimumCommunitySize is above maximumCommunitySize: lower minimumCommunitySize',
    );
  if (Math.floor((1 - mixing) * maximumDegree) >= maximumCommunitySize) {
    throw fieldProblem(
      'maximumCommunitySize',
      `a node with ${maximumDegree} neighbors has ${Math.floor((1 - mixing) * maximumDegree)} of them in its community, but no community is large enough: ` +
        'raise maximumCommunitySize, raise "mixing", or lower maximumDegree',
    );
  }
  const distribution = powerLawOfMean(averageDegree, maximumDegree, parameters.degreeExponent);
  if (distribution !== null) return distribution;
  throw fieldProblem(
    'averageDegree',
    averageDegree > maximumDegree
      ? 'averageDegree is above maximumDegree: lower averageDegree'
      : `with this exponent, degrees from 1 to ${maximumDegree} always have an average above ${averageDegree}: raise averageDegree or degreeExponent, or lower maximumDegree`,
  );
}

/**
 * Draws community sizes from a power law until their sum reaches the node count. If the sum is too large, the
 * communities are shrunk in turn, by one node at a time. If shrinking would make communities smaller than `minSize`,
 * the last community is dropped instead, and its nodes are distributed among the others.
 *
 * @throws GossipError if no sizes within the bounds add up to the node count
 */
function powerLawSizes(
  nodeCount: number,
  minSize: number,
  maxSize: number,
  exponent: number,
  { k0, k1 }: Key,
): Uint32Array {
  if (Math.ceil(nodeCount / maxSize) * minSize > nodeCount) {
    throw inputError(
      `${nodeCount} nodes cannot be divided into communities of ${minSize} to ${maxSize} nodes: lower minimumCommunitySize or raise maximumCommunitySize`,
      { field: 'minimumCommunitySize' },
    );
  }
  const distribution = powerLawBetween(minSize, Math.min(maxSize, nodeCount), exponent);
  const sizes: number[] = [];
  let sum = 0;
  while (sum < nodeCount) {
    sizes.push(valueAt(distribution, unit(k0, k1, sizes.length, 0)));
    sum += sizes[sizes.length - 1];
  }
  if (sizes.length * minSize > nodeCount) sum -= sizes.pop()!;
  for (let i = 0; sum !== nodeCount; i = (i + 1) % sizes.length) {
    if (sum > nodeCount && sizes[i] > minSize) {
      sizes[i]--;
      sum--;
    } else if (sum < nodeCount && sizes[i] < maxSize) {
      sizes[i]++;
      sum++;
    }
  }
  return Uint32Array.from(sizes);
}

/**
 * Assigns each node to a community that is large enough for it, which means larger than `inside[node]`. All valid
 * assignments are equally likely.
 *
 * @param inside the number of neighbors that each node must have in its own community
 * @returns the node at each position, with positions grouped by community; null if there is no valid assignment
 */
function placeNodes(
  inside: Uint32Array,
  { starts }: CommunityLayout,
  { k0, k1 }: Key,
): Uint32Array | null {
  const communitySize = (community: number) => starts[community + 1] - starts[community];
  const bySize = Uint32Array.from({ length: starts.length - 1 }, (_, i) => i).sort(
    (a, b) => communitySize(b) - communitySize(a) || a - b,
  );
  const nodeAt = new Uint32Array(inside.length);
  /** The free positions in the communities that are large enough for the current node. */
  const free = new Uint32Array(inside.length);
  let count = 0;
  let opened = 0;
  for (const node of descending(inside)) {
    for (; opened < bySize.length && communitySize(bySize[opened]) > inside[node]; opened++) {
      const community = bySize[opened];
      for (let place = starts[community]; place < starts[community + 1]; place++)
        free[count++] = place;
    }
    if (count === 0) return null;
    const drawn = drawInteger(k0, k1, node, count);
    nodeAt[free[drawn]] = node;
    free[drawn] = free[--count];
  }
  return nodeAt;
}

/** Returns the indices of the values, in descending order of the values. */
function descending(values: Uint32Array): Uint32Array {
  const max = values.reduce((greatest, value) => Math.max(greatest, value), 0);
  /** For each value, the next output position (counting sort). */
  const next = new Uint32Array(max + 2);
  for (const value of values) next[max - value + 1]++;
  for (let i = 1; i < next.length; i++) next[i] += next[i - 1];
  const order = new Uint32Array(values.length);
  for (let i = 0; i < values.length; i++) order[next[max - values[i]]++] = i;
  return order;
}
