import type { Comparison } from '../../../analysis/compare/index.ts';
import { ratioInterval, ratioProbability, type TwoMeans } from '../../../base/statistics/index.ts';
import type { Until } from './spec.ts';

/**
 * Returns the accuracy of the ratios to the baseline: half the width of the widest interval, as a fraction of its
 * ratio. The intervals hold for all comparisons of a table together, as the printed ones do. Returns 0 if no run
 * differs from another. Ignores algorithms whose runs did not converge.
 */
export function exactness({ graphs }: Comparison, confidence: number): number {
  const halves = graphs.flatMap(({ rows, comparisons }) =>
    rows.flatMap(({ contrast }) =>
      contrast?.means ? halfWidth(contrast.means, (1 - confidence) / comparisons) : [],
    ),
  );
  return Math.max(0, ...halves);
}

function halfWidth(means: TwoMeans, level: number): number {
  if (ratioProbability(means) === null) return 0;
  const interval = ratioInterval(means, level);
  if (interval === null) return Number.POSITIVE_INFINITY;
  return ((interval.high - interval.low) * means.denominator) / means.numerator / 2;
}

/**
 * Returns the next number of repetitions to try, or null if `count` is enough or the maximum. The width of an interval
 * falls with the square root of the number of runs. An estimate from few runs can be far off, so the number at most
 * doubles.
 */
export function nextRepetitions(count: number, known: number, until: Until): number | null {
  if (known <= until.ratioCI || count >= until.atMost) return null;
  const needed = Math.ceil(count * (known / until.ratioCI) ** 2);
  const next = Math.max(Math.ceil(1.1 * count), Math.min(needed, 2 * count));
  return Math.min(next, until.atMost);
}
