import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { pairedMeans, ratioInterval, ratioProbability, separateMeans } from './ratio-test.ts';

const ABOVE = [9, 4, 7, 8, 6, 9];
const BELOW = [4, 5, 6, 3, 5, 4];

function near(actual: number | null | undefined, expected: number): void {
  assert.ok(Math.abs(actual! / expected - 1) < 1e-8, `${actual} is not ${expected}`);
}

test("returns the p-values of the paired t test and of Welch's test", () => {
  // scipy.stats.ttest_rel(above, below).pvalue and ttest_ind(above, below, equal_var=False).pvalue
  near(ratioProbability(pairedMeans(ABOVE, BELOW)), 0.05742722438289937);
  near(ratioProbability(separateMeans(ABOVE, BELOW)), 0.0189361053645628);
});

test("returns Fieller's interval for pairs at any level", () => {
  for (const [level, low, high] of [
    [0.05, 0.9770675785648638, 2.538057348574036],
    [0.01, 0.7063591562857161, 3.373782598285608],
  ]) {
    const interval = ratioInterval(pairedMeans(ABOVE, BELOW), level);
    near(interval?.low, low);
    near(interval?.high, high);
  }
});

test('has 1 in the interval exactly if the p-value is at least the level', () => {
  const sample = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 5, maxLength: 12 });
  const property = fc.property(
    sample,
    sample,
    fc.double({ min: 1e-4, max: 0.2 }),
    (a, b, level) => {
      const length = Math.min(a.length, b.length);
      for (const means of [
        separateMeans(a, b),
        pairedMeans(a.slice(0, length), b.slice(0, length)),
      ]) {
        const interval = ratioInterval(means, level);
        const probability = ratioProbability(means);
        if (interval === null || probability === null) continue;
        assert.is(interval.low <= 1 && 1 <= interval.high, probability >= level);
      }
    },
  );
  fc.assert(property, { seed: 17, numRuns: 300 });
});

test('returns null without spread, and for the interval if a mean may be 0', () => {
  assert.is(ratioProbability(pairedMeans(ABOVE, ABOVE)), null);
  assert.is(ratioProbability(pairedMeans([3, 4, 5, 6, 7], [2, 3, 4, 5, 6])), null);
  assert.is(ratioInterval(pairedMeans([3, 4, 5, 6, 7], [1, 1, 1, 1, 99]), 0.05), null);
});

test.run();
