import * as z from 'zod';
import { createEdgeList } from '../../edge-list.ts';
import { createFamily } from '../family.ts';
import { integer } from '../parameters.ts';

/** The hypercube: two nodes are neighbors if their indices differ in exactly one bit. */
export default createFamily({
  summary: '2^dimension nodes; two are neighbors if their indices differ in one bit',
  parameters: z.strictObject({
    dimension: integer(0, 'number of dimensions; the graph has 2^dimension nodes', 26),
  }),
  sizeOf: ({ dimension }) => ({ nodes: 2 ** dimension, edges: (2 ** dimension * dimension) / 2 }),
  make({ dimension }) {
    const nodeCount = 2 ** dimension;
    const edges = createEdgeList((nodeCount * dimension) / 2);
    for (let node = 0; node < nodeCount; node++) {
      for (let bit = 1; bit < nodeCount; bit *= 2)
        if ((node & bit) === 0) edges.add(node, node | bit);
    }
    return { graph: edges.toGraph(nodeCount) };
  },
});
