import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { computeDegrees, computeRadii, nodeAt } from './geometry.ts';

test('without a measure, all nodes have the same size, which shrinks with their number', () => {
  const few = computeRadii(30, null, 500_000);
  const many = computeRadii(3000, null, 500_000);
  assert.is(new Set(few).size, 1);
  assert.ok(few[0] > many[0]);
  assert.ok(many[0] > 1);
});

test('areas grow with a measure, which can be 0 for all nodes', () => {
  const [least, middle, most] = computeRadii(3, [0, 5, 10], 10_000);
  assert.ok(least > 0);
  assert.ok(Math.abs(most ** 2 / least ** 2 - 10) < 1e-3);
  assert.ok(Math.abs(middle ** 2 / most ** 2 - 0.55) < 1e-3);
  assert.equal([...computeRadii(2, [0, 0], 100)], [...computeRadii(2, null, 100)]);
});

test('returns degrees', () => {
  assert.equal([...computeDegrees(4, { sources: [0, 0, 1], targets: [1, 2, 2] })], [2, 2, 2, 0]);
});

test.run();

const PLACES = { x: [0, 10, 12], y: [0, 0, 0] };

test('returns the nearest node within reach', () => {
  assert.is(nodeAt({ x: 10.9, y: 0 }, PLACES, [5, 5, 5], 1), 1);
  assert.is(nodeAt({ x: 11.2, y: 0 }, PLACES, [5, 5, 5], 1), 2);
  assert.is(nodeAt({ x: 5, y: 4 }, PLACES, [5, 5, 5], 1), null);
});

test('converts the unit of reaches', () => {
  assert.is(nodeAt({ x: 0, y: 3 }, PLACES, [4, 4, 4], 0.5), null);
  assert.is(nodeAt({ x: 0, y: 3 }, PLACES, [8, 4, 4], 0.5), 0);
});

test.run();
