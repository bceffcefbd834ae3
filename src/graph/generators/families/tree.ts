import * as z from 'zod';
import { createEdgeList } from '../../edge-list.ts';
import { createFamily } from '../family.ts';
import { integer, MAX_EDGES, nodeCount } from '../parameters.ts';

/** The balanced tree, filled level by level: node i's parent is floor((i - 1) / branching). */
export default createFamily({
  summary: 'a tree in which every node has the same number of children, filled level by level',
  parameters: z.strictObject({
    nodeCount: nodeCount(1, MAX_EDGES),
    branching: integer(1, 'children per node').default(2),
  }),
  sizeOf: ({ nodeCount }) => ({ nodes: nodeCount, edges: nodeCount - 1 }),
  make({ nodeCount, branching }) {
    const edges = createEdgeList(nodeCount);
    for (let node = 1; node < nodeCount; node++)
      edges.add(Math.floor((node - 1) / branching), node);
    return { graph: edges.toGraph(nodeCount) };
  },
});
