import * as z from 'zod';
import { deriveKey, type Key, sequence } from '../../../base/random/index.ts';
import { createEdgeList, type EdgeList } from '../../edge-list.ts';
import { createFamily, expectEdges } from '../family.ts';
import { formatReal, nodeCount, probability, real } from '../parameters.ts';

/** Added to each node's in-degree when an edge's target is drawn, so that nodes of in-degree 0 can be drawn. */
const DELTA_IN = 0.2;

/**
 * The directed scale-free graphs of B. Bollobás, C. Borgs, J. Chayes, O. Riordan (SODA 2003), with edge directions
 * dropped. Like the original Python implementation, this generates `edgeMultiplier` such graphs on the same nodes and
 * merges their edges. A value of 2.3, for example, merges two whole graphs, and each edge of a third graph with
 * probability 0.3.
 */
export default createFamily({
  summary: 'new edges tend to attach to nodes of high degree, giving a few large hubs',
  parameters: z
    .strictObject({
      nodeCount: nodeCount(3),
      alpha: probability('probability that an edge leads from a new node to an existing one'),
      beta: probability('probability that an edge joins two existing nodes'),
      gamma: probability(
        'probability that an edge leads from an existing node to a new one; alpha + beta + gamma must be 1',
      ),
      edgeMultiplier: real(
        1,
        1000,
        'number of scale-free graphs to merge; for example, 2.3 merges two graphs and about 30% of the edges of a third',
      ).default(1),
    })
    .refine(
      ({ alpha, beta, gamma }) => Math.abs(alpha + beta + gamma - 1) < 1e-6 && alpha + gamma > 0,
      'alpha, beta and gamma must add up to 1, and beta must be below 1',
    ),
  sizeOf: ({ nodeCount, alpha, gamma, edgeMultiplier }) => ({
    nodes: nodeCount,
    edges: (nodeCount / (alpha + gamma)) * edgeMultiplier,
  }),
  make({ nodeCount, alpha, gamma, edgeMultiplier }, key) {
    const edges = expectEdges((nodeCount / (alpha + gamma)) * edgeMultiplier);
    for (let layer = 0; layer < edgeMultiplier; layer++) {
      const { sources, targets, length } = grow(nodeCount, alpha, gamma, deriveKey([layer], key));
      const share = edgeMultiplier - layer;
      const draw = sequence(deriveKey([layer, 1], key));
      for (let edge = 0; edge < length; edge++)
        if (share >= 1 || draw() < share) edges.add(sources[edge], targets[edge]);
    }
    return { graph: edges.toGraph(nodeCount) };
  },
  nameOf: ({ nodeCount, alpha, beta, gamma, edgeMultiplier }) =>
    `scale-n${nodeCount}-a${formatReal(alpha)}-b${formatReal(beta)}-g${formatReal(gamma)}-e${formatReal(edgeMultiplier)}`,
});

/** Grows one directed graph, which may have self-loops and duplicate edges. It begins as a cycle of three nodes. */
function grow(nodeCount: number, alpha: number, gamma: number, key: Key): EdgeList {
  const edges = createEdgeList(nodeCount / (alpha + gamma));
  for (let node = 0; node < 3; node++) edges.add(node, (node + 1) % 3);
  const draw = sequence(key);
  for (let nodes = 3; nodes < nodeCount; ) {
    const kind = draw();
    const isNewSource = kind < alpha;
    const isNewTarget = !isNewSource && kind < alpha + gamma;
    const newest = nodes;
    if (isNewSource || isNewTarget) nodes++;
    // Picking an endpoint of a random edge draws a node in proportion to its degree.
    const { sources, targets, length } = edges;
    const source = isNewSource ? newest : sources[Math.floor(draw() * length)];
    let target = newest;
    if (!isNewTarget) {
      const place = draw() * (length + DELTA_IN * nodes);
      target = place < length ? targets[Math.floor(place)] : Math.floor(draw() * nodes);
    }
    edges.add(source, target);
  }
  return edges;
}
