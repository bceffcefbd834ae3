import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createCurve } from './tally.ts';

function curveOf(values: readonly number[]): readonly number[] {
  const curve = createCurve();
  for (const value of values) curve.add(value);
  return curve.values;
}

test('a curve has one value per round, up to the last change', () => {
  assert.equal(curveOf([1, 2, 5, 9]), [1, 2, 5, 9]);
  assert.equal(curveOf([1, 1, 1, 2, 2, 2]), [1, 1, 1, 2]);
  assert.equal(curveOf([3]), [3]);
  assert.equal(curveOf([3, 3, 3]), [3]);
});

test('rounds without changes take no memory, and a very long run keeps its beginning', () => {
  const still = createCurve();
  still.add(1);
  for (let round = 0; round < 1_000_000; round++) still.add(2);
  assert.equal(still.values, [1, 2]);
  still.add(3);
  assert.equal(still.values, [1, 2]);
});

test.run();
