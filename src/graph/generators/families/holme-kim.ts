import * as z from 'zod';
import { sequence } from '../../../base/random/index.ts';
import { createFamily, expectEdges } from '../family.ts';
import { createGrowingNeighbors, drawCount, newEdges, requireNodesFor } from '../growth.ts';
import { formatReal, nodeCount, probability } from '../parameters.ts';

/**
 * Preferential attachment with triangles (P. Holme, B. J. Kim: Growing scale-free networks with tunable clustering,
 * Phys. Rev. E 65, 026107, 2002). A new node's first edge leads to a node drawn in proportion to its degree. With the
 * given probability, each further edge closes a triangle: it leads to a neighbor of the last node that was drawn by
 * degree. Otherwise, or if all those neighbors are already connected to the new node, another node is drawn by degree.
 *
 * The graph begins with `newEdges` isolated nodes (a fractional number is rounded up or down at random). So that these
 * initial nodes can be drawn by degree, each counts as having one extra edge.
 */
export default createFamily({
  summary:
    'like barabasi-albert, but new edges also close triangles, giving hubs and high clustering',
  parameters: z.strictObject({
    // Limited so that the per-node data can be addressed with 32-bit indices.
    nodeCount: nodeCount(2, 2 ** 27),
    newEdges: newEdges(),
    triangleProbability: probability(
      'probability that a new edge closes a triangle; does not apply to the first edge of each node',
    ),
  }),
  sizeOf: ({ nodeCount, newEdges }) => ({ nodes: nodeCount, edges: nodeCount * newEdges }),
  make({ nodeCount, newEdges, triangleProbability }, key) {
    requireNodesFor(newEdges, nodeCount);
    const draw = sequence(key);
    const edges = expectEdges(nodeCount * newEdges);
    const neighbors = createGrowingNeighbors(nodeCount, nodeCount * newEdges);
    const first = drawCount(newEdges, draw);

    for (let node = first; node < nodeCount; node++) {
      const { sources, targets, length } = edges;
      const count = Math.min(drawCount(newEdges, draw), node);
      for (let edge = 0, preferred = 0; edge < count; edge++) {
        const closes = edge > 0 && draw() < triangleProbability;
        let target = closes ? neighbors.draw(preferred, node, draw) : -1;
        while (target === -1) {
          const place = Math.floor(draw() * (first + 2 * length)) - first;
          if (place < 0) preferred = first + place;
          else preferred = place < length ? sources[place] : targets[place - length];
          if (!neighbors.isMarked(preferred, node)) target = preferred;
        }
        neighbors.mark(target, node);
        edges.add(node, target);
      }
      for (let edge = length; edge < edges.length; edge++)
        neighbors.join(node, edges.targets[edge]);
    }
    return { graph: edges.toGraph(nodeCount) };
  },
  nameOf: ({ nodeCount, newEdges, triangleProbability }) =>
    `holme-n${nodeCount}-e${formatReal(newEdges)}-t${formatReal(triangleProbability)}`,
});
