/** Tests whether a statistic differs between samples, and computes the ratio. */
import {
  FEWEST_FOR_INTERVAL,
  type Interval,
  pairedMeans,
  quantileInterval,
  ratioInterval,
  ratioProbability,
  separateMeans,
  type TwoMeans,
} from '../../base/statistics/index.ts';
import { differenceProbability, haveSameDraws, levelOf } from './contrast.ts';
import { estimate } from './estimate.ts';
import type { Sample } from './samples.ts';
import { type Statistic, valuesIn } from './statistic.ts';

/** The ratio of a statistic between two lists of samples. */
export interface Ratio {
  readonly ratio: number;
  /**
   * 95 % confidence interval (Fieller), adjusted for the number of ratios computed together. Null unless this is a
   * ratio of means and the runs vary.
   */
  readonly interval: Interval | null;
  /** The means that the interval is computed from. */
  readonly means: TwoMeans | null;
}

/**
 * Returns the ratio for each pair of sample lists. An entry is null if either list has no value, or if the denominator
 * is not positive.
 */
export function ratiosOf(
  pairs: readonly (readonly (readonly Sample[])[])[],
  statistic: Statistic,
): (Ratio | null)[] {
  return pairs.map(([one, other]) => {
    const [above, below] = [one, other].map((some) => estimate(some, statistic).value);
    if (above === null || below === null || !(below > 0)) return null;
    const ratio = above / below;
    const found = meansIn(one, other, statistic);
    // Runs with zero variance allow neither an interval nor a test.
    const means = found && ratioProbability(found, ratio) !== null ? found : null;
    return { ratio, interval: means && ratioInterval(means, levelOf(pairs.length)), means };
  });
}

/**
 * Returns the means of two lists of samples for a test, paired if their runs use the same random numbers. Returns null
 * if the statistic is not a mean, or if there are too few runs.
 */
function meansIn(
  one: readonly Sample[],
  other: readonly Sample[],
  statistic: Statistic,
): TwoMeans | null {
  const [above, below] = [valuesIn(one, statistic), valuesIn(other, statistic)];
  if (statistic.kind !== 'mean' || Math.min(above.length, below.length) < FEWEST_FOR_INTERVAL)
    return null;
  const runs = one.reduce((sum, sample) => sum + sample.runs.length, 0);
  const isPaired =
    one.length === other.length &&
    one.every((sample, at) => arePaired(sample, other[at])) &&
    [above, below].every(({ length }) => length === runs);
  return isPaired ? pairedMeans(above, below) : separateMeans(above, below);
}

function arePaired(one: Sample, other: Sample): boolean {
  return (
    haveSameDraws(one, other) &&
    one.conditions.sha256 === other.conditions.sha256 &&
    one.runs.length === other.runs.length &&
    one.runs.every(({ run }, at) => run === other.runs[at].run)
  );
}

/** A test of whether a statistic differs. */
export type TestName = 'paired' | 'welch' | 'sign' | 'overlap';

/**
 * Tests whether a statistic differs between two lists of samples, both of which must have a value. Means are compared
 * with a t-test. Shares, rates and quantiles differ if their intervals do not overlap.
 *
 * @param level the significance level, such as 0.05
 * @param used receives the name of the test that was applied
 */
export function differs(
  one: readonly Sample[],
  other: readonly Sample[],
  statistic: Statistic,
  level: number,
  used?: Set<TestName>,
): boolean {
  if (statistic.kind !== 'mean') {
    used?.add('overlap');
    const [a, b] = [one, other].map((samples) => {
      const { probability } = statistic;
      if (probability === null) return estimate(samples, statistic, 1 - level).interval;
      return quantileInterval(valuesIn(samples, statistic), probability, 1 - level);
    });
    return a !== null && b !== null && (a.high < b.low || b.high < a.low);
  }
  const means = meansIn(one, other, statistic);
  if (means === null || means.numerator === means.denominator) return false;
  const probability = ratioProbability(means);
  used?.add(probability === null ? 'sign' : means.isPaired ? 'paired' : 'welch');
  return differenceProbability(means) < level;
}

/** Returns the minimum number of runs that `differs` needs to find a difference at the given significance level. */
export function fewestToTest({ kind, probability }: Statistic, level: number): number {
  if (kind === 'mean') return FEWEST_FOR_INTERVAL;
  if (kind === 'rate') return 1;
  // There must be enough runs for both intervals to be bounded and narrow enough not to overlap.
  const likelier = Math.max(probability ?? 0.5, 1 - (probability ?? 0.5));
  return Math.ceil(Math.log(level / 2) / Math.log(likelier));
}
