import * as z from 'zod';
import { inputError } from '../../../../base/errors/index.ts';
import { deriveKey, type Key, unit } from '../../../../base/random/index.ts';
import {
  DISTRIBUTIONS,
  type Distribution,
  distributionOfMean,
  drawEvenly,
  valueAt,
} from '../../distribution.ts';
import { createFamily, estimateMaxEdges, type GeneratorResult } from '../../family.ts';
import { integer, nodeCount, real } from '../../parameters.ts';
import { insideDegrees } from './inside-degrees.ts';
import { generateWithRetries, joinCommunities, sumValues } from './join-communities.ts';
import { type CommunityLayout, equalSizes, layOut } from './sizes.ts';

/**
 * Maximum number of times the edges are regenerated with a corrected target modularity. A graph can miss the requested
 * modularity because some edges do not fit within their communities.
 */
const ROUNDS = 5;
/**
 * Maximum difference between the requested and the actual modularity. In a small graph, a single edge may change the
 * modularity by more than this. The change caused by one edge is then used as the tolerance instead.
 */
const TOLERANCE = 0.01;

/** Ids of the random streams derived from the key of one attempt. */
const DEGREES = 1;
const SIZES = 2;
const EDGES = 3;

const distribution = (description: string) =>
  z
    .enum(DISTRIBUTIONS, `it must be one of ${DISTRIBUTIONS.join(', ')}`)
    .default('regular')
    .describe(description);

const PARAMETERS = z.strictObject({
  nodeCount: nodeCount(2),
  degree: real(1, 2 ** 31, 'average degree of the nodes'),
  communityCount: integer(1, 'number of communities'),
  modularity: real(0, 1, 'modularity of the communities (± 0.01)'),
  degreeDistribution: distribution(
    'distribution of degrees: "regular", "poisson", "geometric" or "scale-free"',
  ),
  communitySizeDistribution: distribution(
    'distribution of community sizes: "regular", "poisson", "geometric" or "scale-free"',
  ),
});
type Parameters = z.output<typeof PARAMETERS>;

/**
 * Random graphs with given degrees and a given modularity (P. Sah, L. O. Singh, A. Clauset, S. Bansal: Exploring
 * community structure in biological networks with random graphs, BMC Bioinformatics 15:220, 2014).
 */
export default createFamily({
  summary: 'a random graph with given degrees and communities of a given modularity',
  parameters: PARAMETERS,
  sizeOf: ({ nodeCount, degree, communityCount }) => ({
    nodes: nodeCount,
    edges: (nodeCount * degree) / 2,
    // The denser the communities are, the more edge switches (swaps of endpoints) it takes to place an edge without
    // creating a duplicate.
    steps: 4 * degree ** 3 * communityCount,
  }),
  make(parameters, key) {
    const degrees = createDegreeDistribution(parameters);
    const sizes = createSizeDistribution(parameters);
    return generateWithRetries(key, (attempt) => tryToMake(parameters, degrees, sizes, attempt));
  },
});

/** Returns the graph, or a message with the problem and the fix. */
function tryToMake(
  parameters: Parameters,
  degreeDistribution: Distribution,
  sizeDistribution: Distribution | null,
  key: Key,
): GeneratorResult | string {
  const { modularity } = parameters;
  const degrees = drawEvenly(degreeDistribution, parameters.nodeCount, deriveKey([DEGREES], key));
  // Every edge has two ends, so the sum of degrees must be even.
  if (sumValues(degrees) % 2 === 1) degrees[0] += degrees[0] === 1 ? 1 : -1;
  const layout = layOut(drawSizes(parameters, sizeDistribution, deriveKey([SIZES], key)));
  const ends = sumValues(degrees);
  const expected = expectedShare(degrees, layout);
  if (modularity + expected > 1)
    return `the modularity can be at most ${(1 - expected).toFixed(3)}: lower "modularity" or raise communityCount`;

  let found = 0;
  for (let round = 0, aim = modularity; round < ROUNDS; round++, aim += modularity - found) {
    const { k0, k1 } = deriveKey([EDGES, round], key);
    const inside = insideDegrees(degrees, layout, (aim + expected) * ends, unit(k0, k1, 0, 0));
    if (inside === null)
      return 'the communities were too small for the degrees: lower communityCount, "degree" or "modularity"';
    const joined = joinCommunities(degrees, inside, layout, { k0, k1 });
    if (joined === null)
      return 'some edges between communities could not be placed: raise "modularity" or communityCount, or lower "degree"';
    found = joined.endsInside / ends - expected;
    if (Math.abs(found - modularity) <= Math.max(TOLERANCE, 2 / ends))
      return { graph: joined.graph, communities: layout.communities };
  }
  return `the modularity was ${found.toFixed(3)}, not the requested ${modularity}: lower communityCount, "degree" or "modularity"`;
}

/** Returns the share of edges that would be within communities by chance. Newman's modularity subtracts this term. */
function expectedShare(degrees: Uint32Array, { starts }: CommunityLayout): number {
  const ends = sumValues(degrees);
  let share = 0;
  for (let i = 0; i + 1 < starts.length; i++)
    share += (sumValues(degrees.subarray(starts[i], starts[i + 1])) / ends) ** 2;
  return share;
}

/** Returns the distribution of community sizes, or null if all sizes are equal. */
function createSizeDistribution(parameters: Parameters): Distribution | null {
  const { nodeCount, communityCount, communitySizeDistribution: name } = parameters;
  return name === 'regular'
    ? null
    : distributionOfMean(name, nodeCount / communityCount, nodeCount);
}

/** Draws community sizes from the distribution and scales them so that their sum is the number of nodes. */
function drawSizes(
  { nodeCount, communityCount }: Parameters,
  distribution: Distribution | null,
  key: Key,
): Uint32Array {
  const sizes = equalSizes(nodeCount, communityCount);
  if (distribution === null) return sizes;
  const drawn = sizes.map((_, i) => valueAt(distribution, unit(key.k0, key.k1, i, 0)));
  const stretch = (nodeCount - communityCount) / sumValues(drawn);
  let sum = 0;
  for (let i = 0; i < communityCount; i++) {
    const before = Math.floor(sum);
    sum += drawn[i] * stretch;
    sizes[i] = 1 + Math.floor(sum) - before;
  }
  sizes[communityCount - 1] += nodeCount - sumValues(sizes);
  return sizes;
}

function createDegreeDistribution(parameters: Parameters): Distribution {
  const { nodeCount, degree, degreeDistribution: name } = parameters;
  const degreeError = (words: string) => inputError(words, { field: 'degree' });
  estimateMaxEdges((nodeCount * degree) / 2);
  if (name === 'regular' && (!Number.isInteger(degree) || (nodeCount * degree) % 2 === 1))
    throw degreeError(
      `no graph of ${nodeCount} nodes has degree ${degree} at every node: "degree" must be an integer, and nodeCount * degree must be even`,
    );
  // Cap the degree, because a hub above this limit would need several edges to the same neighbor.
  const maxDegree = Math.min(nodeCount - 1, Math.floor(Math.sqrt(degree * nodeCount)));
  const distribution = distributionOfMean(
    name,
    degree,
    name === 'scale-free' ? maxDegree : nodeCount - 1,
  );
  if (distribution !== null) return distribution;
  throw degreeError(
    degree > nodeCount - 1
      ? `${nodeCount} nodes have at most ${nodeCount - 1} neighbors each: lower "degree"`
      : `a ${name} degree distribution on ${nodeCount} nodes cannot have the average ${degree}: ${degree < 3 ? 'raise' : 'lower'} "degree", or choose another degreeDistribution`,
  );
}
