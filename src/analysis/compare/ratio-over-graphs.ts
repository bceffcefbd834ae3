import { type Interval, mean, meanInterval, meanProbability } from '../../base/statistics/index.ts';
import { levelOf } from './pairs.ts';

/** An estimate for all similar graphs from the ratios of a sample of graphs. */
export interface RatioOverGraphs {
  /** Geometric mean of the ratios. */
  readonly ratio: number;
  /**
   * Student's t interval over the logarithms, one per graph; null with fewer than 5 graphs or if all ratios are equal.
   */
  readonly interval: Interval | null;
  /** P-value of the ratio 1, by the same test as the interval. */
  readonly probability: number | null;
}

/** Returns the mean ratio over graphs, with interval and p-value adjusted for the number of comparisons. */
export function ratioOverGraphs(ratios: readonly number[], comparisons: number): RatioOverGraphs {
  const logs = ratios.map(Math.log);
  const ratio = Math.exp(mean(logs));
  const probability = meanProbability(logs);
  const interval = meanInterval(logs, 1 - levelOf(comparisons));
  if (probability === null || interval === null)
    return { ratio, interval: null, probability: null };
  return {
    ratio,
    interval: { low: Math.exp(interval.low), high: Math.exp(interval.high) },
    probability: Math.min(1, comparisons * probability),
  };
}
