import { mean, standardDeviation, studentQuantile } from '../../base/statistics/index.ts';

/** A score for each node, or a message that explains why there are no scores. */
export type Scores =
  | { readonly scores: Float64Array; readonly reason: null }
  | { readonly scores: null; readonly reason: string };

/** The result of one measure of a graph. */
export interface Finding {
  /** Null if the measure is undefined for the graph, or was not computed. */
  readonly value: number | null;
  /** 0 if the value is exact. Otherwise, a bound on its error that holds with 95 % probability. */
  readonly error: number;
  /** A remark for users, such as why there is no value. */
  readonly remark: string | null;
}

/** Creates an exact finding. If `value` is NaN, the finding has no value, and `reason` becomes its remark. */
export function exactly(value: number, reason: string | null = null): Finding {
  return Number.isNaN(value) ? missing(reason) : { value, error: 0, remark: null };
}

/** Creates a finding without a value. */
export function missing(reason: string | null): Finding {
  return { value: null, error: 0, remark: reason };
}

/**
 * The nominal confidence level of the Student's t intervals for measures that are estimated from a sample of nodes. It
 * is set above 95 % so that the actual coverage is still 95 % when a few nodes are outliers.
 */
const LEVEL = 0.98;

/**
 * Computes the mean of scores. If there are fewer scores than `populationSize`, they are treated as a sample, and the
 * result is an estimate with an error bound.
 */
export function computeMeanFinding({ scores, reason }: Scores, populationSize: number): Finding {
  if (scores === null) return missing(reason);
  const value = mean(scores);
  if (scores.length >= populationSize) return exactly(value);
  return {
    value,
    error: standardDeviation(scores) * errorFactor(scores.length, populationSize),
    remark: null,
  };
}

/**
 * Computes the sample standard deviation (divisor n - 1) of scores. If there are fewer scores than `populationSize`,
 * they are treated as a sample, and the result is an estimate with an error bound.
 */
export function computeDeviationFinding(
  { scores, reason }: Scores,
  populationSize: number,
): Finding {
  if (scores === null) return missing(reason);
  const value = standardDeviation(scores);
  if (Number.isNaN(value)) return missing('a standard deviation needs at least two values');
  if (scores.length >= populationSize || value === 0) return exactly(value);
  // The variance is the mean of the squared deviations, so its error can be estimated like the error of any mean.
  // Dividing by 2 * value converts that to an error of the standard deviation (the delta method).
  const center = mean(scores);
  const squares = scores.map((score) => (score - center) ** 2);
  const varianceError = standardDeviation(squares) * errorFactor(scores.length, populationSize);
  return { value, error: varianceError / (2 * value), remark: null };
}

/**
 * Returns the factor that converts a sample's standard deviation to an error bound for its mean. The sample has `count`
 * values, drawn without replacement from `populationSize` values.
 */
function errorFactor(count: number, populationSize: number): number {
  const drawn = Math.sqrt((1 - count / populationSize) / count);
  return drawn * studentQuantile((1 + LEVEL) / 2, count - 1);
}
