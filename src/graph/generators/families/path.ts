import * as z from 'zod';
import { createEdgeList } from '../../edge-list.ts';
import { createFamily } from '../family.ts';
import { MAX_EDGES, nodeCount } from '../parameters.ts';

/** The path: node i is joined with i - 1 and i + 1. The first and the last node have one neighbor. */
export default createFamily({
  summary: 'a line of nodes, each joined with the next',
  parameters: z.strictObject({ nodeCount: nodeCount(1, MAX_EDGES) }),
  sizeOf: ({ nodeCount }) => ({ nodes: nodeCount, edges: nodeCount - 1 }),
  make({ nodeCount }) {
    const edges = createEdgeList(nodeCount);
    for (let node = 1; node < nodeCount; node++) edges.add(node - 1, node);
    return { graph: edges.toGraph(nodeCount) };
  },
});
