import * as assert from 'uvu/assert';
import type { Graph } from '../graph.ts';

/** Returns the neighbors of each node. */
export function rows(graph: Graph): number[][] {
  return Array.from({ length: graph.nodeCount }, (_, node) => [
    ...graph.neighbors.subarray(graph.offsets[node], graph.offsets[node + 1]),
  ]);
}

/** Fails if a graph is not simple and undirected, or if its neighbors are not in ascending order. */
export function checkSimple(graph: Graph): void {
  const all = rows(graph);
  assert.is(graph.offsets.length, graph.nodeCount + 1);
  assert.is(graph.neighbors.length, 2 * graph.edgeCount);
  all.forEach((row, node) => {
    assert.ok(
      row.every((neighbor, i) => i === 0 || row[i - 1] < neighbor),
      'neighbors are ascending, without duplicates',
    );
    assert.not(row.includes(node), 'no loop');
    for (const neighbor of row)
      assert.ok(all[neighbor].includes(node), 'endpoints are in both rows');
  });
}
