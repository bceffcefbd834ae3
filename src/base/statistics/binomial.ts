/** Exact confidence intervals for proportions and quantiles, based on the binomial distribution. */
import { findFirst } from './bisection.ts';
import { incompleteBeta } from './student.ts';
import type { Interval } from './summary.ts';

/** Computes the probability of at least `hits` successes in `trials` independent trials. */
export function binomialTail(hits: number, trials: number, probability: number): number {
  if (hits <= 0) return 1;
  if (hits > trials) return 0;
  return incompleteBeta(probability, 1 - probability, hits, trials - hits + 1);
}

/**
 * Computes the exact confidence interval of a proportion (C. J. Clopper and E. S. Pearson, Biometrika 26, 1934). For
 * each of the two bounds, the probability that the true proportion lies beyond it is at most (1 - level) / 2.
 */
export function shareInterval(hits: number, trials: number, level = 0.95): Interval {
  const lowest = (count: number) => {
    let low = 0;
    let high = count / trials;
    while (high - low > 1e-13) {
      const middle = (low + high) / 2;
      if (binomialTail(count, trials, middle) < (1 - level) / 2) low = middle;
      else high = middle;
    }
    return low;
  };
  return { low: lowest(hits), high: 1 - lowest(trials - hits) };
}

/**
 * Computes the confidence interval of a quantile from order statistics. The method is valid for any distribution (W. J.
 * Conover, Practical Nonparametric Statistics, 3rd edition, 3.2). A bound is infinite if there are too few values to
 * determine it.
 *
 * @param probability selects the quantile, such as 0.5 for the median. It must be strictly between 0 and 1
 */
export function quantileInterval(
  values: ArrayLike<number>,
  probability: number,
  level = 0.95,
): Interval {
  const sorted = Float64Array.from(values).sort();
  const { length } = sorted;
  /**
   * Returns how many of the smallest sample values can be trusted to lie below the true `share` quantile. This is the
   * largest k for which the k smallest values are all below that quantile with a probability of at least (1 + level) /
   * 2.
   */
  const surelyBelow = (share: number) =>
    findFirst(length, (k) => binomialTail(k + 1, length, share) < (1 + level) / 2);
  return {
    low: sorted[surelyBelow(probability) - 1] ?? Number.NEGATIVE_INFINITY,
    high: sorted[length - surelyBelow(1 - probability)] ?? Number.POSITIVE_INFINITY,
  };
}
