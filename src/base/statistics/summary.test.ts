import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { normalQuantile } from './normal.ts';
import { seededDraw } from './seeded-draw.fixture.ts';
import {
  differenceInterval,
  mean,
  meanInterval,
  median,
  quantile,
  standardDeviation,
} from './summary.ts';

test('computes the mean and the sample standard deviation', () => {
  const values = [2, 4, 4, 4, 5, 5, 7, 9];
  assert.is(mean(values), 5);
  assert.ok(Math.abs(standardDeviation(values) - Math.sqrt(32 / 7)) < 1e-15);
  assert.ok(Number.isNaN(mean([])));
  assert.ok(Number.isNaN(standardDeviation([1])));
});

test('counts a run that did not converge as Infinity in the median', () => {
  const never = Number.POSITIVE_INFINITY;
  assert.is(median([3, 1, 2]), 2);
  assert.is(median([10, 9, 1, 2]), 5.5);
  assert.is(median([never, 3, 4]), 4);
  assert.is(median([never, 3]), never);
  assert.is(median([never, never]), never);
  assert.ok(Number.isNaN(median([])));
});

test('interpolates quantiles linearly and does not change its argument', () => {
  const values = [30, 10, 20, 40];
  assert.is(quantile(values, 0), 10);
  assert.is(quantile(values, 1), 40);
  assert.is(quantile(values, 0.25), 17.5);
  assert.equal(values, [30, 10, 20, 40]);
});

test('returns the textbook interval of a mean', () => {
  const interval = meanInterval([1, 2, 3, 4, 5]);
  // 3 ± t(0.975, 4) * sqrt(2.5 / 5)
  assert.ok(Math.abs(interval!.low - (3 - 2.7764451051977934 * Math.SQRT1_2)) < 1e-12);
  assert.ok(Math.abs(interval!.high - (3 + 2.7764451051977934 * Math.SQRT1_2)) < 1e-12);
  assert.equal(meanInterval([7, 7, 7, 7, 7]), { mean: 7, low: 7, high: 7 });
});

test('returns no interval for fewer than five values or a run that did not converge', () => {
  assert.is(meanInterval([1, 2, 3, 4]), null);
  assert.is(meanInterval([1, 2, 3, 4, Number.POSITIVE_INFINITY]), null);
});

test('covers the true mean as often as the level promises', () => {
  // 4,000 samples of ten normal values: the covered share has a standard error of 0.0034 at 95 % and of 0.0063 at 80 %.
  // The tolerance is 4 standard errors. A correct interval fails for one seed in 16,000, and this seed is fixed.
  const draw = seededDraw(11);
  const trials = 4000;
  for (const level of [0.95, 0.8]) {
    let covered = 0;
    for (let trial = 0; trial < trials; trial++) {
      const sample = Array.from({ length: 10 }, () => 3 + 2 * normalQuantile(draw()));
      const interval = meanInterval(sample, level)!;
      if (interval.low <= 3 && 3 <= interval.high) covered++;
    }
    const error = Math.sqrt((level * (1 - level)) / trials);
    assert.ok(
      Math.abs(covered / trials - level) < 4 * error,
      `${covered} of ${trials} at ${level}`,
    );
  }
});

test("the interval of a difference is that of scipy's ttest_ind without equal variances", () => {
  const { low, high } = differenceInterval([10, 12, 9, 14, 11], [8, 8.5, 7.5, 8, 9, 8.2]);
  assert.equal([low.toFixed(6), high.toFixed(6)], ['0.641282', '5.358718']);
  assert.is(differenceInterval([1, 2, 3, 4], [1, 2, 3, 4, 5]), null);
  assert.is(differenceInterval(Array(7).fill(0.1), Array(5).fill(0.3)), null);
});

test.run();
