import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  meanInterval,
  meanProbability,
  pairedMeans,
  ratioInterval,
  ratioProbability,
  separateMeans,
  superiority,
  type TwoMeans,
} from '../../../base/statistics/index.ts';
import type { RunOutcome } from '../../../simulator/record/outcomes.ts';
import { isLive } from './late-runs.ts';
import type { ComparedRun, Sample } from './samples.ts';
import { withoutStalled } from './stalled.ts';
import { outcomeIn } from './statistic.ts';

/**
 * The comparison of an outcome between a sample and the baseline. The p-value and the interval are corrected for
 * multiple comparisons within the table.
 */
export interface Contrast {
  /**
   * The baseline's mean divided by this sample's mean, or the inverse if higher values are better. A ratio above 1
   * means that this sample is better.
   */
  readonly ratio: number;
  /** 95 % confidence interval of the ratio. It contains 1 if and only if the p-value is at least 0.05. */
  readonly interval: Interval | null;
  /**
   * The p-value for the difference between the means, with the Bonferroni correction: it is multiplied by the number of
   * comparisons and capped at 1.
   */
  readonly probability: number | null;
  /** Probability that a run of this sample is better than a run of the baseline. A tie counts as half a win. */
  readonly superiority: number;
  /**
   * The number of pairs of runs that use the same random draws. Null if there are fewer than 5 such pairs, in which
   * case Welch's t-test replaces the paired test.
   */
  readonly pairs: number | null;
  /** The means that the ratio, interval and p-value are computed from; null with fewer than 5 runs. */
  readonly means: TwoMeans | null;
  /** Whether all paired runs are identical, for example because a parameter has no effect. */
  readonly isSame: boolean;
}

/** Returns the means of two samples for a test; null if a run lacks the outcome or there are fewer than 5 runs. */
export function computeMeans(
  baseline: Sample,
  sample: Sample,
  outcome: RunOutcome,
): TwoMeans | null {
  const counted = [baseline, sample].map((given) => withoutStalled(given, outcome));
  const pairs = pairRuns(counted[0], counted[1]);
  const values = readRatioValues(pairs ?? [counted[0].runs, counted[1].runs], outcome);
  if (values === null || values.some(({ length }) => length < MIN_VALUES_FOR_INTERVAL)) return null;
  return pairs === null ? separateMeans(...values) : pairedMeans(...values);
}

/**
 * Compares a sample with the baseline. Returns null if a run lacks the outcome; for example, a run that did not
 * converge has no rounds.
 *
 * @param comparisons the number of comparisons in the table, for the Bonferroni adjustment
 */
export function computeContrast(
  baseline: Sample,
  sample: Sample,
  outcome: RunOutcome,
  comparisons: number,
): Contrast | null {
  const counted = [baseline, sample].map((given) => withoutStalled(given, outcome));
  const values = readRatioValues([counted[0].runs, counted[1].runs], outcome);
  if (values === null || values.some(({ length }) => length === 0)) return null;
  // Without latency, the mean delivery time can be 0, and the ratio is then undefined.
  if (values.some((items) => mean(items) === 0)) return null;
  const pairs = pairRuns(counted[0], counted[1]);
  const means = computeMeans(baseline, sample, outcome);
  const { numerator, denominator } = means ?? separateMeans(...values);
  const test = means && testRatio(means, comparisons);
  return {
    ratio: numerator / denominator,
    interval: test?.interval ?? null,
    probability: test?.probability ?? null,
    superiority: superiority(values[1], values[0]),
    pairs: pairs === null ? null : pairs[0].length,
    means,
    isSame: pairs?.[0].every((run, i) => isSameRun(run, pairs[1][i], outcome)) ?? false,
  };
}

type TwoRunLists = readonly [baseline: readonly ComparedRun[], sample: readonly ComparedRun[]];

/**
 * Returns the numerator and denominator values, ordered so that the ratio exceeds 1 if the sample is better than the
 * baseline. Returns null if a run has no value.
 */
function readRatioValues(lists: TwoRunLists, outcome: RunOutcome): [number[], number[]] | null {
  const [baseline, sample] = lists.map((runs) =>
    runs.map((run) => outcomeIn(run, outcome) ?? Number.NaN),
  );
  if (baseline.some(Number.isNaN) || sample.some(Number.isNaN)) return null;
  return outcome.lessIsBetter ? [baseline, sample] : [sample, baseline];
}

/**
 * Checks whether runs with the same run number use the same random draws. Always false for live runs, because the seed
 * does not determine their results.
 */
export function haveSameDraws(sample: Sample, other: Sample): boolean {
  return !isLive(sample) && !isLive(other) && sample.seed !== null && sample.seed === other.seed;
}

/**
 * Pairs runs by run number, since such runs use the same random draws. Returns null if the draws differ or fewer than 5
 * runs match.
 */
function pairRuns(sample: Sample, other: Sample): TwoRunLists | null {
  if (!haveSameDraws(sample, other)) return null;
  // Fast path for the common case that both samples have the same run numbers. It avoids the map below, which is slow
  // with many runs.
  const isAligned =
    sample.runs.length === other.runs.length &&
    sample.runs.every(({ run }, i) => run === other.runs[i].run);
  if (isAligned)
    return sample.runs.length < MIN_VALUES_FOR_INTERVAL ? null : [sample.runs, other.runs];
  const others = new Map(other.runs.map((run) => [run.run, run]));
  const paired = sample.runs.filter(({ run }) => others.has(run));
  return paired.length < MIN_VALUES_FOR_INTERVAL
    ? null
    : [paired, paired.map(({ run }) => others.get(run)!)];
}

/** Two runs with equal values in all these fields almost certainly consisted of the same exchanges. */
const FINGERPRINT = [
  'num_rounds',
  'value',
  'exchanges',
  'useful',
  't50',
  't90',
  'max_load',
  'mean_ms',
  'duplicates',
  'bytes_per_item',
  'busiest_bytes_per_s',
] as const;

/**
 * Checks whether two runs almost certainly had the same exchanges. If `outcome` is given, the runs must also have the
 * same value for it.
 */
export function isSameRun(run: ComparedRun, other: ComparedRun, outcome?: RunOutcome): boolean {
  return ([...FINGERPRINT, outcome?.name ?? 'run'] as const).every(
    (field) => run[field] === other[field],
  );
}

/**
 * Returns the confidence interval of a ratio of means, and the p-value for the hypothesis that the ratio is 1. Returns
 * null if the runs do not vary, or vary too much for an interval.
 *
 * The interval and the p-value are corrected for multiple comparisons (Bonferroni), so all intervals together cover
 * their true ratios with 95 % confidence. An interval contains 1 if and only if its p-value is at least 0.05.
 */
function testRatio(
  means: TwoMeans,
  comparisons: number,
): { readonly interval: Interval; readonly probability: number } | null {
  const probability = ratioProbability(means);
  const interval = ratioInterval(means, bonferroniLevel(comparisons));
  if (probability === null || interval === null) return null;
  return { interval, probability: Math.min(1, comparisons * probability) };
}

/**
 * Returns the p-value for the hypothesis of equal means. If the variance is zero, a t-test is impossible. All runs then
 * differ in the same direction, so the sign test is used instead.
 */
export function differenceProbability(means: TwoMeans): number {
  if (means.numerator === means.denominator) return 1;
  return ratioProbability(means) ?? 0.5 ** Math.min(...means.freedoms);
}

/** Returns the significance level of each comparison (Bonferroni). */
export function bonferroniLevel(comparisons: number): number {
  return 0.05 / Math.max(1, comparisons);
}

/** An estimate for the population of similar graphs, based on the ratios on a sample of graphs. */
interface RatioOverGraphs {
  /** Geometric mean of the ratios. */
  readonly ratio: number;
  /**
   * The confidence interval of `ratio` (Student's t on the per-graph log ratios). Null if there are fewer than 5 graphs
   * or if all ratios are equal.
   */
  readonly interval: Interval | null;
  /** The p-value for the hypothesis that the ratio is 1, from the same test as the interval. */
  readonly probability: number | null;
}

/**
 * Returns the geometric mean of the per-graph ratios. Its interval and p-value are corrected for multiple comparisons
 * (Bonferroni).
 */
export function ratioOverGraphs(ratios: readonly number[], comparisons: number): RatioOverGraphs {
  const logs = ratios.map(Math.log);
  const ratio = Math.exp(mean(logs));
  const probability = meanProbability(logs);
  const interval = meanInterval(logs, 1 - bonferroniLevel(comparisons));
  if (probability === null || interval === null)
    return { ratio, interval: null, probability: null };
  return {
    ratio,
    interval: { low: Math.exp(interval.low), high: Math.exp(interval.high) },
    probability: Math.min(1, comparisons * probability),
  };
}

/** The range of ranks that contains a row's true rank with 95 % confidence. Rank 1 is the best. */
export interface Ranks {
  readonly first: number;
  readonly last: number;
}

/**
 * Returns the range of possible ranks for each item. An item ranks behind all significantly better items and ahead of
 * all significantly worse items. Each range is a 95 % confidence set if `isBetter` tests at the level
 * 0.05 / (count - 1) (M. Mogstad, J. Romano, A. Shaikh and D. Wilhelm, Inference for ranks, Review of Economic
 * Studies 91, 2024).
 *
 * @param isBetter whether the first item is significantly better than the second; the first item always has the better
 * mean
 */
export function computeRanks(
  count: number,
  isBetter: (item: number, other: number) => boolean,
): Ranks[] {
  const ranks = Array.from({ length: count }, () => ({ first: 1, last: count }));
  for (let item = 0; item < count; item++) {
    for (let other = item + 1; other < count; other++) {
      if (!isBetter(item, other)) continue;
      ranks[item].last--;
      ranks[other].first++;
    }
  }
  return ranks;
}

/** Returns the items that no other item beats significantly. Items are indices, ordered from best to worst mean. */
export function findLeaders(
  items: readonly number[],
  isBetter: (item: number, other: number) => boolean,
): number[] {
  return items.filter((other) => !items.some((item) => item < other && isBetter(item, other)));
}
