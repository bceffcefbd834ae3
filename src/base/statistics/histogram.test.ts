import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  createHistogram,
  histogramQuantile,
  mergeHistogram,
  recordInHistogram,
} from './histogram.ts';

test('returns quantiles that are never too small and at most 9 % too large', () => {
  const histogram = createHistogram();
  for (let value = 1; value <= 10_000; value++) recordInHistogram(histogram, value);
  for (const share of [0.01, 0.5, 0.9, 0.99, 1]) {
    const exact = share * 10_000;
    const found = histogramQuantile(histogram, share)!;
    assert.ok(found >= exact && found <= exact * 1.091, `${share}: ${found}`);
  }
});

test('counts very small and very large values in the first and last bucket', () => {
  const histogram = createHistogram();
  assert.is(histogramQuantile(histogram, 0.5), null);
  for (const value of [0, 0.001, 1]) recordInHistogram(histogram, value);
  assert.is(histogramQuantile(histogram, 1), 1);
  recordInHistogram(histogram, 1e300);
  assert.is(histogramQuantile(histogram, 1), 2 ** 27);
});

test('adds histograms, even with another number of buckets', () => {
  const one = createHistogram();
  const two = createHistogram();
  for (const value of [10, 20, 30]) recordInHistogram(one, value);
  for (const value of [1000, 2000]) recordInHistogram(two, value);
  mergeHistogram(one, Array.from(two));
  assert.ok(histogramQuantile(one, 0.6)! < 33 && histogramQuantile(one, 0.8)! >= 1000);
  mergeHistogram(one, [1]);
  mergeHistogram(one, new Array(1000).fill(1));
  assert.is(one.length, two.length);
  assert.is(
    one.reduce((sum, count) => sum + count),
    5 + 1 + one.length,
  );
});

test.run();
