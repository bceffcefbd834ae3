/** Tests whether a statistic differs between two lists of samples, and by what ratio. */
import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  minRunsForQuantile,
  pairedMeans,
  quantileInterval,
  ratioInterval,
  ratioProbability,
  separateMeans,
  type TwoMeans,
} from '../../../base/statistics/index.ts';
import { bonferroniLevel, differenceProbability, haveSameDraws } from './contrast.ts';
import { estimate } from './estimate.ts';
import { outlierShare, pooledInterval } from './pooled.ts';
import type { Sample } from './samples.ts';
import { countedRuns } from './stalled.ts';
import { type Statistic, valuesIn } from './statistic.ts';

/** The ratio of a statistic between two lists of samples. */
export interface Ratio {
  readonly ratio: number;
  /**
   * The 95 % confidence interval (Fieller's method), corrected for multiple comparisons. Null if the statistic is not a
   * mean, or if the runs do not vary.
   */
  readonly interval: Interval | null;
  /** The means that the interval is computed from. */
  readonly means: TwoMeans | null;
}

/**
 * Returns the ratio for each pair of sample lists. An entry is null if either list has no value, or if the denominator
 * is not positive.
 */
export function computeRatios(
  pairs: readonly (readonly (readonly Sample[])[])[],
  statistic: Statistic,
): (Ratio | null)[] {
  return pairs.map(([first, other]) => {
    const [numerator, denominator] = [first, other].map(
      (samples) => estimate(samples, statistic).value,
    );
    if (numerator === null || denominator === null || !(denominator > 0)) return null;
    const ratio = numerator / denominator;
    const found = statistic.kind === 'mean' ? meansIn(first, other, statistic) : null;
    // Runs with zero variance allow neither an interval nor a test.
    const means = found && ratioProbability(found, ratio) !== null ? found : null;
    return { ratio, interval: means && ratioInterval(means, bonferroniLevel(pairs.length)), means };
  });
}

/**
 * Returns the means of two lists of samples for a test, paired if their runs use the same random numbers. Returns null
 * if the statistic is not a mean, or if there are too few runs.
 */
function meansIn(
  allFirst: readonly Sample[],
  allOther: readonly Sample[],
  statistic: Statistic,
): TwoMeans | null {
  // Runs with the same faults mostly stall together, and the others are then still paired.
  const [first, other] = [allFirst, allOther].map((samples) =>
    samples.map((sample) => ({ ...sample, runs: countedRuns(sample, statistic) })),
  );
  const numerator = valuesIn(first, statistic);
  const denominator = valuesIn(other, statistic);
  if (
    !isTestedByMeans(statistic) ||
    Math.min(numerator.length, denominator.length) < MIN_VALUES_FOR_INTERVAL
  )
    return null;
  const runs = first.reduce((sum, sample) => sum + sample.runs.length, 0);
  const isPaired =
    first.length === other.length &&
    first.every((sample, at) => arePaired(sample, other[at])) &&
    [numerator, denominator].every(({ length }) => length === runs);
  return isPaired ? pairedMeans(numerator, denominator) : separateMeans(numerator, denominator);
}

/** Checks whether a t-test on the values of the runs applies. It does to the share delivered in time, too. */
function isTestedByMeans({ kind, probability }: Statistic): boolean {
  return kind === 'mean' || (kind === 'pooled' && probability === null);
}

function arePaired(first: Sample, other: Sample): boolean {
  return (
    haveSameDraws(first, other) &&
    first.conditions.sha256 === other.conditions.sha256 &&
    first.runs.length === other.runs.length &&
    first.runs.every(({ run }, at) => run === other.runs[at].run)
  );
}

/** A test of whether a statistic differs. */
export type TestName = 'paired' | 'welch' | 'sign' | 'overlap';

/**
 * Tests whether a statistic differs between two lists of samples, both of which must have a value. Means are compared
 * with a t-test. Shares, rates and quantiles differ if their intervals do not overlap. Maxima have no test.
 *
 * @param level the significance level, such as 0.05
 * @param used receives the name of the test that was applied
 */
export function differs(
  first: readonly Sample[],
  other: readonly Sample[],
  statistic: Statistic,
  level: number,
  used?: Set<TestName>,
): boolean {
  if (statistic.kind === 'maximum') return false;
  if (!isTestedByMeans(statistic)) {
    used?.add('overlap');
    const [a, b] = [first, other].map((samples) => {
      const { kind, probability } = statistic;
      if (kind === 'pooled') return pooledInterval(samples, statistic, 1 - level);
      if (probability === null) return estimate(samples, statistic, 1 - level).interval;
      return quantileInterval(valuesIn(samples, statistic), probability, 1 - level);
    });
    return a !== null && b !== null && (a.high < b.low || b.high < a.low);
  }
  const means = meansIn(first, other, statistic);
  if (means === null || means.numerator === means.denominator) return false;
  const probability = ratioProbability(means);
  used?.add(probability === null ? 'sign' : means.isPaired ? 'paired' : 'welch');
  return differenceProbability(means) < level;
}

/**
 * Returns the minimum number of runs that `differs` needs to find a difference between these samples at the given
 * significance level. Infinite if the statistic has no test.
 */
export function minRunsForTest(
  statistic: Statistic,
  level: number,
  samples: readonly Sample[],
): number {
  const { kind, probability } = statistic;
  if (isTestedByMeans(statistic)) return MIN_VALUES_FOR_INTERVAL;
  if (kind === 'maximum') return Infinity;
  if (kind === 'pooled') {
    const needed = minRunsForQuantile(probability!, outlierShare(samples), 1 - level);
    return Math.max(MIN_VALUES_FOR_INTERVAL, needed);
  }
  if (kind === 'rate') return 1;
  // Both confidence intervals must be finite, and narrow enough not to overlap.
  const likelier = Math.max(probability ?? 0.5, 1 - (probability ?? 0.5));
  return Math.ceil(Math.log(level / 2) / Math.log(likelier));
}
