import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { createEdgeList } from '../../edge-list.ts';
import { createFamily } from '../family.ts';
import { integer, MAX_EDGES } from '../parameters.ts';

/**
 * A grid of rows and columns. Node r * columns + c is in row r and column c. In a torus, opposite borders are joined.
 */
export default createFamily({
  summary:
    'rows and columns of nodes, with edges between adjacent nodes; a torus also joins opposite borders',
  parameters: z.strictObject({
    rows: integer(1, 'number of rows'),
    columns: integer(1, 'number of columns'),
    torus: z.boolean('it must be true or false').default(false).describe('join opposite borders'),
  }),
  sizeOf: ({ rows, columns }) => ({ nodes: rows * columns, edges: 2 * rows * columns }),
  make({ rows, columns, torus }) {
    const nodeCount = rows * columns;
    // Each node has an edge to the right and an edge down.
    if (2 * nodeCount > MAX_EDGES)
      throw inputError(
        `${rows} x ${columns} nodes are too many: the maximum is ${Math.floor(MAX_EDGES / 2)}`,
      );
    const edges = createEdgeList(2 * nodeCount);
    for (let row = 0; row < rows; row++) {
      for (let column = 0; column < columns; column++) {
        const node = row * columns + column;
        if (column + 1 < columns) edges.add(node, node + 1);
        else if (torus) edges.add(node, row * columns);
        if (row + 1 < rows) edges.add(node, node + columns);
        else if (torus) edges.add(node, column);
      }
    }
    return { graph: edges.toGraph(nodeCount) };
  },
});
