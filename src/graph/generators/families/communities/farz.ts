import * as z from 'zod';
import { inputError } from '../../../../base/errors/index.ts';
import { pow, sequence } from '../../../../base/random/index.ts';
import { firstAbove } from '../../../search.ts';
import { createFamily, expectEdges, type GeneratorResult } from '../../family.ts';
import { integer, nodeCount, probability, real } from '../../parameters.ts';
import { requireNodes } from './sizes.ts';

/**
 * FARZ: a growing network in which nodes prefer their own community, neighbors of their neighbors, and nodes of similar
 * degree (J. Fagnan, A. Abnar, R. Rabbany, O. R. Zaiane: Modular networks for validating community detection
 * algorithms, arXiv:1801.01229, 2018). The parameters alpha, beta, gamma, phi, epsilon, m and b are named as in the
 * paper. The defaults come from the authors' implementation.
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
      'strength of the preference for nodes of similar degree; a negative value favors nodes of different degree',
    ).default(0.5),
    phi: real(
      0,
      1e9,
      'a new node picks a community with a probability proportional to its size plus this constant; high values make the community sizes similar',
    ).default(1),
    epsilon: real(
      1e-30,
      1,
      'constant added to the number of common neighbors, so that nodes with no common neighbors can also be chosen',
    ).default(1e-7),
    b: probability(
      'when a node gains a neighbor, the node is also connected to each node adjacent to that neighbor with this probability',
    ).default(0),
    program: z
      .boolean('it must be true or false')
      .optional()
      .describe(
        "follow the FARZ authors' implementation where it differs from the paper: a node connects only to nodes with which it shares a neighbor (or to a random node if there are none), degrees are compared by the square of their difference, and epsilon is the probability of connecting to a random node (default: false)",
      ),
  }),
  sizeOf: ({ nodeCount, m, b }) => ({
    nodes: nodeCount,
    // With `b` above 0, a node may end up connected to every other node.
    edges: b === 0 ? nodeCount * m : (nodeCount * (nodeCount - 1)) / 2,
    // Adding an edge scans all nodes of a community, which in the worst case is the whole graph.
    steps: (m * nodeCount ** 2) / 2,
  }),
  make(parameters, key) {
    const { nodeCount, m, communityCount } = parameters;
    if (2 * m >= nodeCount)
      throw inputError(
        `${nodeCount} nodes are too few for ${m} edges each: lower the parameter "m" below ${nodeCount / 2}`,
        {
          field: 'm',
        },
      );
    requireNodes(nodeCount, communityCount);
    return growFarz(parameters, sequence(key));
  },
});

interface FarzParameters {
  readonly nodeCount: number;
  readonly m: number;
  readonly communityCount: number;
  readonly beta: number;
  readonly alpha: number;
  readonly gamma: number;
  readonly phi: number;
  readonly epsilon: number;
  readonly b: number;
  readonly program?: boolean;
}

/**
 * Adds nodes one by one. With each new node, `m` edges are added: one starts at the new node, and the others start at
 * random existing nodes. An edge is skipped if its start node is already connected to every candidate for the other
 * endpoint. Adding an edge scans all nodes of a community.
 *
 * @param draw returns numbers in [0, 1)
 */
function growFarz(parameters: FarzParameters, draw: () => number): GeneratorResult {
  const { nodeCount: n, communityCount: k, m, beta, phi, b } = parameters;
  const edges = expectEdges(n * m);
  const communities = new Uint32Array(n);
  const members: number[][] = Array.from({ length: k }, () => []);
  const neighbors: number[][] = Array.from({ length: n }, () => []);
  const create = parameters.program ? createProgramChooser : createChooser;
  const chooseFrom = create(parameters, neighbors, draw);

  function join(node: number, other: number): void {
    edges.add(node, other);
    neighbors[node].push(other);
    neighbors[other].push(node);
  }

  function addEdgeFrom(node: number): void {
    let community = communities[node];
    if (draw() >= beta) {
      if (k === 1) return;
      community = (community + 1 + Math.floor(draw() * (k - 1))) % k;
    }
    const other = chooseFrom(node, members[community]);
    if (other === null) return;
    join(node, other);
    if (b === 0) return;
    for (const third of [...neighbors[other]])
      if (third !== node && draw() < b && !neighbors[node].includes(third)) join(node, third);
  }

  for (let node = 0; node < n; node++) {
    // Choose a community with a probability proportional to its size plus `phi`. This is done by taking either the
    // community of a random existing node, or a uniformly random community.
    const place = draw() * (node + k * phi);
    communities[node] = place < node ? communities[Math.floor(place)] : Math.floor(draw() * k);
    members[communities[node]].push(node);
    addEdgeFrom(node);
    for (let edge = 1; edge < m; edge++) addEdgeFrom(Math.floor(draw() * (node + 1)));
  }
  return { graph: edges.toGraph(n), communities };
}

/**
 * Creates a function that chooses the second endpoint of an edge. Node j is chosen for node i in proportion to (common
 * neighbors + epsilon)^alpha * (|degree of i - degree of j| + 1)^-gamma. The function returns null if all candidates
 * are already neighbors.
 */
function createChooser(
  { nodeCount: n, alpha, gamma, epsilon }: FarzParameters,
  neighbors: readonly (readonly number[])[],
  draw: () => number,
) {
  return createWeightedChooser(
    neighbors,
    draw,
    Float64Array.from({ length: n }, (_, i) => pow(i + epsilon, alpha)),
    Float64Array.from({ length: n }, (_, i) => pow(i + 1, -gamma)),
  );
}

/**
 * Like `createChooser`, but follows the FARZ authors' implementation. Only candidates that have a neighbor in common
 * with the node are chosen, and degrees are compared by the square of their difference.
 *
 * If there is no such candidate, or with probability `epsilon`, a candidate is drawn uniformly instead. If that uniform
 * draw yields index 0, no edge is added.
 */
function createProgramChooser(
  { nodeCount: n, alpha, gamma, epsilon }: FarzParameters,
  neighbors: readonly (readonly number[])[],
  draw: () => number,
) {
  const choose = createWeightedChooser(
    neighbors,
    draw,
    Float64Array.from({ length: n }, (_, i) => (i === 0 ? 0 : pow(i, alpha))),
    Float64Array.from({ length: n }, (_, i) => pow(i * i + 1, -gamma)),
  );
  return (node: number, candidates: readonly number[]): number | null => {
    const chosen = draw() < epsilon ? null : choose(node, candidates);
    if (chosen !== null) return chosen;
    const others = candidates.filter(
      (candidate) => candidate !== node && !neighbors[node].includes(candidate),
    );
    const place = Math.floor(draw() * others.length);
    return place === 0 ? null : others[place];
  };
}

/**
 * Creates a function that draws a new neighbor for `node` from `candidates`. A candidate's weight depends on how many
 * neighbors it has in common with `node`, and on the difference between their degrees.
 */
function createWeightedChooser(
  neighbors: readonly (readonly number[])[],
  draw: () => number,
  commonNeighborWeights: Float64Array,
  degreeDifferenceWeights: Float64Array,
) {
  const n = commonNeighborWeights.length;
  /** Number of neighbors that each node has in common with the edge's first node; all 0 between calls. */
  const common = new Uint32Array(n);
  const sums = new Float64Array(n);

  return (node: number, candidates: readonly number[]): number | null => {
    const nodeNeighbors = neighbors[node];
    for (const neighbor of nodeNeighbors) for (const next of neighbors[neighbor]) common[next]++;
    // The marker value n excludes the node itself and its neighbors from the choice.
    common[node] = n;
    for (const neighbor of nodeNeighbors) common[neighbor] = n;
    let sum = 0;
    for (let i = 0; i < candidates.length; i++) {
      const shared = common[candidates[i]];
      if (shared < n) {
        const difference = Math.abs(nodeNeighbors.length - neighbors[candidates[i]].length);
        sum += commonNeighborWeights[shared] * degreeDifferenceWeights[difference];
      }
      sums[i] = sum;
    }
    common[node] = 0;
    for (const neighbor of nodeNeighbors) {
      common[neighbor] = 0;
      for (const next of neighbors[neighbor]) common[next] = 0;
    }
    return sum === 0 ? null : candidates[firstAbove(sums, draw() * sum, 0, candidates.length - 1)];
  };
}
