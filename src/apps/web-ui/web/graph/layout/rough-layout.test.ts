import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { computeBounds } from '../geometry.ts';
import { roughLayout } from './rough-layout.ts';

const extent = (coordinates: Float64Array) =>
  computeBounds(coordinates).reduce((low, high) => high - low);

test('a lattice unfolds: it lies along x, and its edges are short', () => {
  const width = 40;
  const nodes = 4000;
  const pairs = Array.from({ length: nodes }, (_, node) => [
    ...((node + 1) % width === 0 ? [] : [[node, node + 1]]),
    ...(node + width < nodes ? [[node, node + width]] : []),
  ]).flat();
  const [sources, targets] = [0, 1].map((end) => pairs.map((pair) => pair[end]));
  const { x, y } = roughLayout(nodes, { sources, targets });
  assert.ok(extent(x) > extent(y) && extent(y) > extent(x) / 10);
  for (const [from, to] of pairs)
    assert.ok(Math.hypot(x[from] - x[to], y[from] - y[to]) < extent(x) / 10);
});

test('no two nodes share a place, also in a star and without edges', () => {
  const leaves = Array.from({ length: 499 }, (_, leaf) => leaf + 1);
  for (const targets of [leaves, []]) {
    const { x, y } = roughLayout(500, { sources: targets.map(() => 0), targets });
    assert.ok([...x, ...y].every(Number.isFinite));
    assert.is(new Set(Array.from(x, (at, node) => `${at} ${y[node]}`)).size, 500);
  }
});

test.run();
