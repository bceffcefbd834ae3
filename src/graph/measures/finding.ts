import { mean, standardDeviation, studentQuantile } from '../../base/statistics/index.ts';

/** A number for each node, or a message that explains why there is none. */
export type Scores =
  | { readonly scores: Float64Array; readonly reason: null }
  | { readonly scores: null; readonly reason: string };

/** The result of one measure of a graph. */
export interface Finding {
  /** Null if the measure is undefined for the graph, or was not computed. */
  readonly value: number | null;
  /** 0 if the value is exact, otherwise its maximum error with a probability of 95 %. */
  readonly error: number;
  /** A remark for users, such as why there is no value. */
  readonly remark: string | null;
}

/** Creates an exact finding. If the value is NaN, the finding has no value, and the reason explains it. */
export function exactly(value: number, reason: string | null = null): Finding {
  return Number.isNaN(value) ? missing(reason) : { value, error: 0, remark: null };
}

/** Creates a finding without a value. */
export function missing(reason: string | null): Finding {
  return { value: null, error: 0, remark: reason };
}

/**
 * The level of Student's intervals for samples. It is above 95 %, so that the intervals hold in 95 % of cases even if a
 * few nodes differ greatly from the others.
 */
const LEVEL = 0.98;

/** Computes the mean of scores. It is an estimate if there are fewer than `all`. */
export function meanOf({ scores, reason }: Scores, all: number): Finding {
  if (scores === null) return missing(reason);
  const value = mean(scores);
  if (scores.length >= all) return exactly(value);
  return {
    value,
    error: standardDeviation(scores) * errorFactor(scores.length, all),
    remark: null,
  };
}

/** Computes the standard deviation (n - 1) of scores. It is an estimate if there are fewer than `all`. */
export function deviationOf({ scores, reason }: Scores, all: number): Finding {
  if (scores === null) return missing(reason);
  const value = standardDeviation(scores);
  if (Number.isNaN(value)) return missing('a standard deviation needs at least two values');
  if (scores.length >= all || value === 0) return exactly(value);
  // The variance is the mean of the squares. Its error gives the error of the deviation.
  const center = mean(scores);
  const squares = scores.map((score) => (score - center) ** 2);
  const ofVariance = standardDeviation(squares) * errorFactor(scores.length, all);
  return { value, error: ofVariance / (2 * value), remark: null };
}

/**
 * Returns the maximum error of the mean of `count` values that are drawn from `all` without replacement, in units of
 * their standard deviation.
 */
function errorFactor(count: number, all: number): number {
  const drawn = Math.sqrt((1 - count / all) / count);
  return drawn * studentQuantile((1 + LEVEL) / 2, count - 1);
}
