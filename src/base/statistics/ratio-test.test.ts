import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { normalQuantile } from './normal.ts';
import {
  pairedMeans,
  ratioInterval,
  ratioProbability,
  runsNeeded,
  sameRatioProbability,
  separateMeans,
} from './ratio-test.ts';
import { seededDraw } from './seeded-draw.fixture.ts';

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

test('returns the same p-values as SciPy', () => {
  const groups = [
    pairedMeans([9, 4, 7, 8, 6, 9], [4, 5, 6, 3, 5, 4]),
    pairedMeans([12, 15, 11, 13, 14, 16], [9, 12, 9, 10, 13, 12]),
    pairedMeans([20, 24, 19, 22, 25, 21], [12, 11, 13, 12, 14, 12]),
  ];
  // scipy.stats.f_oneway(…, equal_var=False) of the groups' log ratios, with the share of each pair added.
  near(sameRatioProbability(groups), 0.0016628355170269064);
});

test('accepts equal ratios with any spread, and rejects different exact ones', () => {
  const twice = (...denominators: number[]) =>
    pairedMeans(
      denominators.map((value) => 2 * value),
      denominators,
    );
  near(sameRatioProbability([twice(1, 2, 3, 4, 5), twice(7, 7, 7, 7, 7)]), 1);
  const thrice = pairedMeans([9, 9, 9, 9, 9], [3, 3, 3, 3, 3]);
  assert.ok(sameRatioProbability([twice(1, 2, 3, 4, 5), thrice])! < 1e-6);
});

test('returns null for a single group and for invalid ratios', () => {
  const five = pairedMeans([1, 2, 3, 4, 5], [1, 1, 2, 2, 2]);
  assert.is(sameRatioProbability([five]), null);
  assert.is(sameRatioProbability([five, { ...five, numerator: 0 }]), null);
});

test('finds false differences only as often as the level allows', () => {
  // With 2,000 trials, the share has a standard error of 0.0067. Welch's test is approximate, so 5 standard errors are
  // allowed.
  const draw = seededDraw(5);
  const value = (center: number) => center * (1 + 0.15 * normalQuantile(draw()));
  const found = (ratios: readonly number[], trials: number) => {
    let count = 0;
    for (let trial = 0; trial < trials; trial++) {
      const groups = ratios.map((ratio, group) => {
        const denominators = Array.from({ length: 10 }, () => value(5 + 4 * group));
        const numerators = denominators.map(() => ratio * value(5 + 4 * group));
        return pairedMeans(numerators, denominators);
      });
      if (sameRatioProbability(groups)! < 0.1) count++;
    }
    return count / trials;
  };
  const falsely = found([1.5, 1.5, 1.5, 1.5, 1.5], 2000);
  assert.ok(Math.abs(falsely - 0.1) < 5 * 0.0067, `${falsely}`);
  const rightly = found([1.1, 1.3, 1.5, 1.7, 1.9], 200);
  assert.ok(rightly > 0.95, `${rightly}`);
});

test('finds the difference in nine of ten studies with the estimated number of runs', () => {
  const draw = seededDraw(11);
  // Half of the spread is common to both runs of a pair.
  const study = (runs: number) => {
    const common = Array.from({ length: runs }, () => normalQuantile(draw()));
    const rounds = (center: number) =>
      common.map((value) => center + value + normalQuantile(draw()));
    return [rounds(10.5), rounds(10)] as const;
  };
  for (const meansOf of [pairedMeans, separateMeans]) {
    const runs = runsNeeded(meansOf(...study(5000)), 0.05, 0.01)!;
    let found = 0;
    for (let trial = 0; trial < 400; trial++) {
      const [slow, fast] = study(runs);
      // For separate samples, one comes from another study.
      const other = meansOf === pairedMeans ? fast : study(runs)[1];
      if (ratioProbability(meansOf(slow, other))! < 0.01) found++;
    }
    assert.ok(found / 400 > 0.85 && found / 400 < 0.96, `${found} of 400 with ${runs} runs`);
  }
});

test('needs fewer runs for larger differences and more for stricter tests, and returns null without spread', () => {
  const means = pairedMeans([9, 4, 7, 8, 6, 9], [4, 5, 6, 3, 5, 4]);
  const needed = runsNeeded(means, 0.05, 0.05)!;
  assert.ok(runsNeeded(means, 0.1, 0.05)! < needed && needed < runsNeeded(means, 0.05, 0.01)!);
  assert.is(runsNeeded(pairedMeans([2, 3, 4], [1, 2, 3]), 0.05, 0.05), null);
  assert.is(runsNeeded(means, 1e-6, 0.05), null);
});

test.run();
