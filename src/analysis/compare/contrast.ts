import {
  FEWEST_FOR_INTERVAL,
  type Interval,
  pairedMeans,
  separateMeans,
  superiority,
  type TwoMeans,
} from '../../base/statistics/index.ts';
import { testOf } from './pairs.ts';
import type { ComparedRun, Sample } from './sample.ts';
import { roundsOf } from './summarize.ts';

/** The difference in rounds between two samples. P-value and interval are adjusted for all comparisons of the table. */
export interface Contrast {
  /** Mean rounds of the baseline / mean rounds of this sample: above 1, this sample is faster. */
  readonly ratio: number;
  /** 95 % confidence interval of the ratio. It contains 1 exactly if the p-value is at least 0.05. */
  readonly interval: Interval | null;
  /** P-value of the difference of means, times the number of comparisons (Bonferroni), at most 1. */
  readonly probability: number | null;
  /** Probability that a run of this sample takes fewer rounds than a run of the baseline; ties count half. */
  readonly superiority: number;
  /** Number of pairs of runs with the same random draws; null: fewer than 5, so Welch's t-test compares the samples. */
  readonly pairs: number | null;
  /** The means that the ratio, interval and p-value are computed from; null with fewer than 5 runs. */
  readonly means: TwoMeans | null;
  /** Whether all paired runs are identical, for example because a parameter has no effect. */
  readonly isSame: boolean;
}

/** Returns the means of two samples for a test; null if a run did not converge or there are fewer than 5 runs. */
export function meansOf(baseline: Sample, sample: Sample): TwoMeans | null {
  const pairs = pairsOf(baseline, sample);
  const [one, other] = (pairs ?? [baseline.runs, sample.runs]).map((runs) => runs.map(roundsOf));
  if (Math.min(one.length, other.length) < FEWEST_FOR_INTERVAL) return null;
  if (![...one, ...other].every(Number.isFinite)) return null;
  return pairs === null ? separateMeans(one, other) : pairedMeans(one, other);
}

/**
 * Compares a sample with the baseline; null if a run did not converge.
 *
 * @param comparisons the number of comparisons in the table, for the adjustment
 */
export function contrastOf(baseline: Sample, sample: Sample, comparisons: number): Contrast | null {
  const [one, other] = [baseline, sample].map(({ runs }) => runs.map(roundsOf));
  if (![...one, ...other].every(Number.isFinite)) return null;
  const pairs = pairsOf(baseline, sample);
  const means = meansOf(baseline, sample);
  const { numerator, denominator } = means ?? separateMeans(one, other);
  const test = means && testOf(means, comparisons);
  return {
    ratio: numerator / denominator,
    interval: test?.interval ?? null,
    probability: test?.probability ?? null,
    superiority: superiority(other, one),
    pairs: pairs === null ? null : pairs[0].length,
    means,
    isSame: pairs?.[0].every((run, i) => isSameRun(run, pairs[1][i])) ?? false,
  };
}

/**
 * Pairs runs with the same number, which use the same random draws; null if seeds differ or fewer than 5 runs match.
 */
function pairsOf(one: Sample, other: Sample): [ComparedRun[], ComparedRun[]] | null {
  if (one.seed === null || one.seed !== other.seed) return null;
  const others = new Map(other.runs.map((run) => [run.run, run]));
  const both = one.runs.filter(({ run }) => others.has(run));
  return both.length < FEWEST_FOR_INTERVAL ? null : [both, both.map(({ run }) => others.get(run)!)];
}

const TOLD = ['num_rounds', 'value', 'exchanges', 'useful', 't50', 't90', 'max_load'] as const;

function isSameRun(one: ComparedRun, other: ComparedRun): boolean {
  return TOLD.every((field) => one[field] === other[field]);
}
