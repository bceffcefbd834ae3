import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { normalQuantile } from './normal.ts';
import { pairedMeans } from './ratio-test.ts';
import { sameRatioProbability } from './same-ratio.ts';
import { seededDraw } from './seeded-draw.fixture.ts';

function near(actual: number | null, expected: number): void {
  assert.ok(Math.abs(actual! / expected - 1) < 1e-8, `${actual} is not ${expected}`);
}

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

test.run();
