import { studentProbability, studentQuantile } from './student.ts';

/** Minimum number of values for a confidence interval. With fewer, an interval would be misleading. */
export const MIN_VALUES_FOR_INTERVAL = 5;

/** A confidence interval, in the unit of the values. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** Computes the arithmetic mean; NaN if there are no values. */
export function mean(values: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += values[i];
  return sum / values.length;
}

/**
 * Computes the sample standard deviation, with n - 1 in the denominator. Returns NaN if there are fewer than two
 * values.
 */
export function standardDeviation(values: ArrayLike<number>): number {
  if (values.length < 2) return Number.NaN;
  const center = mean(values);
  let squares = 0;
  for (let i = 0; i < values.length; i++) squares += (values[i] - center) ** 2;
  return Math.sqrt(squares / (values.length - 1));
}

/**
 * Computes a quantile, with linear interpolation between values (type 7 of Hyndman & Fan 1996, as in numpy and R).
 * Infinity is a valid value. Returns NaN if there are no values.
 *
 * @param probability a number from 0 to 1
 */
export function quantile(values: ArrayLike<number>, probability: number): number {
  const sorted = Float64Array.from(values).sort();
  if (sorted.length === 0) return Number.NaN;
  const place = (sorted.length - 1) * Math.min(1, Math.max(0, probability));
  const low = sorted[Math.floor(place)];
  const high = sorted[Math.ceil(place)];
  // Handle equal values separately. If `low` and `high` are both Infinity, `high - low` would be NaN.
  return low === high ? low : low + (high - low) * (place - Math.floor(place));
}

/**
 * Computes the median. Callers represent a run that did not converge as the value Infinity. If at least half of the
 * runs did not converge, the median is therefore Infinity.
 */
export function median(values: ArrayLike<number>): number {
  return quantile(values, 0.5);
}

/**
 * Computes the mean with its confidence interval from Student's t distribution.
 *
 * Returns null if there are fewer than `MIN_VALUES_FOR_INTERVAL` values. Also returns null if any value is not finite.
 * Infinity stands for a run that did not converge, and such a run cannot be included in a mean.
 *
 * @param level the confidence level. For example, 0.95 gives a 95 % interval
 */
export function meanInterval(
  values: ArrayLike<number>,
  level = 0.95,
): ({ readonly mean: number } & Interval) | null {
  const center = mean(values);
  if (values.length < MIN_VALUES_FOR_INTERVAL || !Number.isFinite(center)) return null;
  const t = studentQuantile((1 + level) / 2, values.length - 1);
  const half = (t * standardDeviation(values)) / Math.sqrt(values.length);
  return { mean: center, low: center - half, high: center + half };
}

/**
 * Computes Welch's 95 % confidence interval of the difference between the means of two independent samples, `sample`
 * minus `other`. Returns null if either sample has fewer than `minValues` values (which must be at least 2), or if
 * neither sample varies by more than rounding error.
 */
export function differenceInterval(
  sample: ArrayLike<number>,
  other: ArrayLike<number>,
  minValues = MIN_VALUES_FOR_INTERVAL,
): Interval | null {
  if (Math.min(sample.length, other.length) < minValues) return null;
  const [a, b] = [sample, other].map((values) => standardDeviation(values) ** 2 / values.length);
  const error = Math.sqrt(a + b);
  if (!(error > 1e-12 * (Math.abs(mean(sample)) + Math.abs(mean(other))))) return null;
  const freedom = (a + b) ** 2 / (a ** 2 / (sample.length - 1) + b ** 2 / (other.length - 1));
  const center = mean(sample) - mean(other);
  const half = studentQuantile(0.975, freedom) * error;
  return { low: center - half, high: center + half };
}

/**
 * Computes the p-value for the hypothesis that the true mean is 0 (Student's t test). The p-value is below 1 - level
 * exactly when the interval from `meanInterval(values, level)` excludes 0.
 *
 * Returns null if there are too few values, if a value is not finite, or if the variance is 0.
 */
export function meanProbability(values: ArrayLike<number>): number | null {
  const deviation = standardDeviation(values);
  if (
    values.length < MIN_VALUES_FOR_INTERVAL ||
    !(deviation > 0 && deviation < Number.POSITIVE_INFINITY)
  )
    return null;
  const t = (mean(values) * Math.sqrt(values.length)) / deviation;
  return 2 * studentProbability(-Math.abs(t), Math.min(values.length - 1, 1e5));
}
