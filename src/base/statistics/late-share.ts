/**
 * Tests and intervals for the share of late delays among those of several runs. Delays within a run depend on each
 * other, so the runs are the independent unit. A quantile's interval is the set of times at which the test does not
 * reject its share (C. Francisco and W. Fuller, Quantile estimation with a complex survey design, Annals of Statistics
 * 19, 1991).
 */
import { findFirst } from './bisection.ts';
import { boundedMeanTest } from './bounded-mean.ts';
import { countDelays, countIn, type Delays, poolDelays } from './delays.ts';
import type { Interval } from './summary.ts';

/** How many of a run's delays were late, and how many it has in all. */
export interface LateCount {
  readonly late: number;
  readonly total: number;
}

/** A one-sided test of a share. */
export interface ShareTest {
  /** Whether the test holds for any distribution, without the assumption about outliers. */
  readonly isExact: boolean;
  /** Returns the p-value for a number of runs, assuming that further runs are like the observed ones. */
  probability(runs: number): number;
}

/**
 * Tests whether the true late share is on one side of `share`, which must be between 0 and 1 exclusive. Unlike a t test,
 * it does not conclude from runs that are all alike that no other run is possible.
 *
 * @param counts one entry for each run that has delays
 * @param jump how far the share of an unseen run is assumed to lie, at most, beyond both `share` and the observed
 * shares. The range of the observed shares is used instead if it is larger. With 1, nothing is assumed.
 */
export function testLateShare(
  counts: readonly LateCount[],
  side: 'below' | 'above',
  share: number,
  jump: number,
): ShareTest {
  const sign = side === 'below' ? 1 : -1;
  const largest = counts.reduce((max, { total }) => Math.max(max, total), 0);
  // Weighted like this, the values are from 0 to 1, and their mean is below `share` if and only if the pooled share is.
  const values = counts.map(({ late, total }) => sign * (share + (late - share * total) / largest));
  const highest = values.reduce((max, value) => Math.max(max, value));
  const lowest = values.reduce((min, value) => Math.min(min, value));
  const bound = side === 'below' ? 1 : 0;
  const assumed = Math.max(highest, sign * share) + Math.max(highest - lowest, jump);
  // Rounding can put a value just beyond the bound.
  const ceiling = Math.max(highest, Math.min(bound, assumed));
  return { isExact: assumed >= bound, probability: boundedMeanTest(values, sign * share, ceiling) };
}

/** The ends of an interval for a share are multiples of 1 / this number. */
const SHARE_STEPS = 1e9;

/** Returns a confidence interval for the late share. The parameters are those of `testLateShare`. */
export function lateShareInterval(
  counts: readonly LateCount[],
  jump: number,
  level = 0.95,
): Interval {
  const isShown = (side: 'below' | 'above', step: number) =>
    testLateShare(counts, side, (step + 1) / SHARE_STEPS, jump).probability(counts.length) <=
    (1 - level) / 2;
  return {
    low: findFirst(SHARE_STEPS - 1, (step) => !isShown('above', step)) / SHARE_STEPS,
    high: (findFirst(SHARE_STEPS - 1, (step) => isShown('below', step)) + 1) / SHARE_STEPS,
  };
}

/**
 * Returns a confidence interval for a quantile of the pooled delays, in milliseconds. An end is infinite if the runs
 * are too few to bound it, or if it falls on a missing delay. `jump` is as in `testLateShare`.
 */
export function delayQuantileInterval(
  runs: readonly Delays[],
  probability: number,
  jump: number,
  level = 0.95,
): Interval {
  const times = poolDelays(runs).arrived.map(([time]) => time);
  const totals = runs.map(countDelays);
  function isShown(side: 'below' | 'above', limit: number): boolean {
    const counts = runs.map(({ arrived }, run) => ({
      late: totals[run] - countIn(arrived, (time) => time <= limit),
      total: totals[run],
    }));
    const test = testLateShare(counts, side, 1 - probability, jump);
    return test.probability(runs.length) <= (1 - level) / 2;
  }
  const low = times[findFirst(times.length, (at) => !isShown('above', times[at]))] ?? Infinity;
  const high = times[findFirst(times.length, (at) => isShown('below', times[at]))] ?? Infinity;
  // Even the shortest observed delay is a lower bound only if enough runs show that shorter ones are rare.
  return { low: isShown('above', -1) ? low : -Infinity, high };
}

/** Returns the fewest runs that can give a quantile an interval, which they do if they are all alike. */
export function minRunsForQuantile(probability: number, jump: number, level = 0.95): number {
  const needed = (side: 'below' | 'above', late: number) => {
    const test = testLateShare([{ late, total: 1 }], side, 1 - probability, jump);
    return findFirst(2 ** 20, (runs) => test.probability(runs) <= (1 - level) / 2);
  };
  return Math.max(needed('below', 0), needed('above', 1));
}
