import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { superiority } from './superiority.ts';

test('returns the share of all pairs, with ties counted half', () => {
  // 1 - scipy.stats.mannwhitneyu(below, above).statistic / 36
  const below = [4, 5, 6, 3, 5, 4];
  const above = [9, 4, 7, 8, 6, 9];
  assert.ok(Math.abs(superiority(below, above) - 0.875) < 1e-12);
  assert.is(superiority([1, 2], [1, 2]), 0.5);
  assert.is(superiority([1], [2, 3]), 1);
  assert.is(superiority([5, 5, 5], [1]), 0);
});

test('ranks a run that did not converge as slower than others and equal to its like', () => {
  assert.is(superiority([9, 8], [Infinity, Infinity]), 1);
  assert.is(superiority([Infinity], [Infinity]), 0.5);
});

test.run();
