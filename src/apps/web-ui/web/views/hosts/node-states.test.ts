import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { hasNode } from '../../../replay/affected.ts';
import { labelEdges, listEdges, paintNodes, statusText } from './node-states.ts';

/** A star whose center, n0, has these weights. Its last neighbor is not watched. */
function star(weights: number[], down = -1) {
  const spokes = weights.map((weight, slot) => ({ name: `n${slot + 1}`, weight }));
  const nodes = weights.map((_, node) => ({
    name: `n${node}`,
    value: node,
    history: [50, node],
    neighbors: node === 0 ? spokes : [{ name: 'n0', weight: 1 }],
  }));
  return { nodes, isDown: nodes.map((_, node) => node === down) };
}

test('neighbors that are down or not watched keep their probability', () => {
  assert.equal(listEdges(star([1, 3], 1), 0), [
    { name: 'n1', neighbor: 1, weight: 1, probability: '25.0 %' },
    { name: 'n2', neighbor: -1, weight: 3, probability: '75.0 %' },
  ]);
});

test('labels at most 12 drawn edges, and none of a node that is down', () => {
  assert.equal([...labelEdges(star([0, 0]), 0)], [[1, '50.0 %']]);
  assert.is(labelEdges(star(Array(13).fill(1)), 0).size, 12);
  assert.is(labelEdges(star(Array(14).fill(1)), 0), null);
  assert.is(labelEdges(star([1, 1], 0), 0), null);
});

test('marks only the nodes that are down', () => {
  const watched = star(Array(10).fill(1), 9);
  const { scale, paint } = paintNodes(watched);
  const marked = watched.nodes.map((_, node) => hasNode(paint.affected.down, node));
  assert.equal([scale, marked], [{ low: 0, high: 50 }, watched.isDown]);
  assert.is(paintNodes(star([1])).paint.affected, undefined);
});

test('an address that never answered counts as neither up nor down', () => {
  assert.is(statusText(star([1, 1]), 2), 'Node services: 2 up, 0 down.');
  assert.is(
    statusText(star([1, 1], 0), 3),
    'Node services: 1 up, 1 down. 1 other address has no known node service.',
  );
});

test.run();
