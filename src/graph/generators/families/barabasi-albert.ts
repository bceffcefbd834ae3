import * as z from 'zod';
import { sequence } from '../../../base/random/index.ts';
import { createFamily, expectEdges } from '../family.ts';
import { drawCount, newEdges, requireNodesFor } from '../growth.ts';
import { formatReal, nodeCount } from '../parameters.ts';

/**
 * Preferential attachment (A.-L. Barabási, R. Albert: Emergence of scaling in random networks, Science 286, 1999). The
 * graph begins as a star. Each new node is connected to several distinct existing nodes. Each of these is an endpoint
 * of a random edge, so nodes are drawn in proportion to their degrees.
 */
export default createFamily({
  summary: 'adds nodes one by one; new nodes prefer neighbors of high degree',
  parameters: z.strictObject({ nodeCount: nodeCount(2), newEdges: newEdges() }),
  sizeOf: ({ nodeCount, newEdges }) => ({ nodes: nodeCount, edges: nodeCount * newEdges }),
  make({ nodeCount, newEdges }, key) {
    requireNodesFor(newEdges, nodeCount);
    const draw = sequence(key);
    const edges = expectEdges(nodeCount * newEdges);
    const leaves = Math.ceil(newEdges);
    for (let leaf = 1; leaf <= leaves; leaf++) edges.add(0, leaf);
    const chosenBy = new Uint32Array(nodeCount);
    for (let node = leaves + 1; node < nodeCount; node++) {
      const { sources, targets, length } = edges;
      for (let missing = drawCount(newEdges, draw); missing > 0; ) {
        const end = Math.floor(draw() * 2 * length);
        const target = end < length ? sources[end] : targets[end - length];
        if (chosenBy[target] === node) continue;
        chosenBy[target] = node;
        edges.add(node, target);
        missing--;
      }
    }
    return { graph: edges.toGraph(nodeCount) };
  },
  nameOf: ({ nodeCount, newEdges }) => `barab-n${nodeCount}-e${formatReal(newEdges)}`,
});
