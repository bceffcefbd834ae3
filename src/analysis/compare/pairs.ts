import {
  FEWEST_FOR_INTERVAL,
  type Interval,
  pairedMeans,
  ratioInterval,
  ratioProbability,
  type TwoMeans,
} from '../../base/statistics/index.ts';

/** A ratio of mean rounds with its 95 % interval, which is null with fewer than 5 pairs or without variation. */
export interface SpeedUp {
  readonly ratio: number;
  readonly interval: Interval | null;
}

/**
 * Returns mean rounds of the baseline / mean rounds of the others, over pairs of runs. Null if a run did not converge,
 * which is given as Infinity.
 *
 * @param comparisons the number of comparisons that the interval is adjusted for
 */
export function speedUpOf(
  baseline: readonly number[],
  rounds: readonly number[],
  comparisons: number,
): SpeedUp | null {
  if (![...baseline, ...rounds].every(Number.isFinite)) return null;
  const means = pairedMeans(baseline, rounds);
  const ratio = means.numerator / means.denominator;
  if (rounds.length < FEWEST_FOR_INTERVAL) return { ratio, interval: null };
  return { ratio, interval: testOf(means, comparisons)?.interval ?? null };
}

/**
 * Returns the confidence interval of a ratio of means and the p-value of the ratio 1, both adjusted for the number of
 * comparisons (Bonferroni). In 95 % of studies, all intervals contain the true ratios. An interval contains 1 exactly
 * if its p-value is at least 0.05. Null if runs have no variation, or too much for an interval.
 */
export function testOf(
  means: TwoMeans,
  comparisons: number,
): { readonly interval: Interval; readonly probability: number } | null {
  const probability = ratioProbability(means);
  const interval = ratioInterval(means, levelOf(comparisons));
  if (probability === null || interval === null) return null;
  return { interval, probability: Math.min(1, comparisons * probability) };
}

/** Returns the significance level of each comparison (Bonferroni). */
export function levelOf(comparisons: number): number {
  return 0.05 / Math.max(1, comparisons);
}
