import * as z from 'zod';
import { type Key, unit } from '../../../base/random/index.ts';
import type { EdgeList } from '../../edge-list.ts';
import { createFamily, expectEdges } from '../family.ts';
import { groupBy } from '../group-by.ts';
import { nodeCount, real } from '../parameters.ts';

/**
 * Random points in the unit square, joined if they are near each other (E. N. Gilbert: Random plane networks, 1961).
 * The square is divided into a grid, and only points in the same or adjacent cells are compared. The running time is
 * therefore linear in the number of nodes and edges.
 */
export default createFamily({
  summary: 'random points in a square; nearby points are joined',
  parameters: z.strictObject({
    nodeCount: nodeCount(),
    radius: real(0, 1.5, 'maximum distance between neighbors; the side of the square is 1'),
  }),
  sizeOf: ({ nodeCount, radius }) => ({
    nodes: nodeCount,
    edges: (nodeCount ** 2 / 2) * Math.min(1, Math.PI * radius ** 2),
  }),
  make({ nodeCount, radius }, key) {
    const edges = expectEdges((nodeCount ** 2 / 2) * Math.min(1, Math.PI * radius ** 2));
    joinNear(edges, drawPoints(nodeCount, key), radius);
    return { graph: edges.toGraph(nodeCount) };
  },
});

/** Draws the points, as [x, y, x, y, …]. */
function drawPoints(nodeCount: number, { k0, k1 }: Key): Float64Array {
  const points = new Float64Array(2 * nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    points[2 * node] = unit(k0, k1, node, 0);
    points[2 * node + 1] = unit(k0, k1, node, 1);
  }
  return points;
}

function joinNear(edges: EdgeList, points: Float64Array, radius: number): void {
  const nodeCount = points.length / 2;
  // Cells are at least as wide as the radius, and there are at most as many cells as nodes.
  const side = Math.max(1, Math.floor(Math.min(1 / radius, Math.sqrt(nodeCount))));
  const findCell = (node: number) =>
    Math.floor(points[2 * node] * side) * side + Math.floor(points[2 * node + 1] * side);
  const { starts, members } = groupBy(nodeCount, side * side, findCell);
  for (let node = 0; node < nodeCount; node++) {
    const x = points[2 * node];
    const y = points[2 * node + 1];
    const row = Math.floor(x * side);
    const column = Math.floor(y * side);
    for (let near = Math.max(0, row - 1); near <= Math.min(side - 1, row + 1); near++) {
      const first = near * side + Math.max(0, column - 1);
      const last = near * side + Math.min(side - 1, column + 1);
      for (let i = starts[first]; i < starts[last + 1]; i++) {
        const other = members[i];
        const dx = points[2 * other] - x;
        const dy = points[2 * other + 1] - y;
        if (other > node && dx * dx + dy * dy <= radius * radius) edges.add(node, other);
      }
    }
  }
}
