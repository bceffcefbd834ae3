import { studentProbability, studentQuantile } from './student.ts';

/** Minimum number of values for a confidence interval. With fewer, an interval would be misleading. */
export const FEWEST_FOR_INTERVAL = 5;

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

/** Computes the sample standard deviation (n - 1); NaN if there are fewer than two values. */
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
  // If both are Infinity, their difference would be NaN.
  return low === high ? low : low + (high - low) * (place - Math.floor(place));
}

/**
 * Computes the median. Runs that did not converge are passed as Infinity. If at least half of the runs did not converge,
 * the median is Infinity.
 */
export function median(values: ArrayLike<number>): number {
  return quantile(values, 0.5);
}

/**
 * Computes the mean with its confidence interval by Student's t distribution. Returns null if there are fewer than
 * FEWEST_FOR_INTERVAL values, or if one is not finite, because a run that did not converge cannot be part of a mean.
 *
 * @param level 0.95 gives a 95 % interval
 */
export function meanInterval(
  values: ArrayLike<number>,
  level = 0.95,
): ({ readonly mean: number } & Interval) | null {
  const center = mean(values);
  if (values.length < FEWEST_FOR_INTERVAL || !Number.isFinite(center)) return null;
  const t = studentQuantile((1 + level) / 2, values.length - 1);
  const half = (t * standardDeviation(values)) / Math.sqrt(values.length);
  return { mean: center, low: center - half, high: center + half };
}

/**
 * Computes the 95 % confidence interval of mean(one) - mean(other) for independent samples (Welch). Returns null if one
 * has fewer than `fewest` values, which must be 2 or more, or if neither varies beyond errors of rounding.
 */
export function differenceInterval(
  one: ArrayLike<number>,
  other: ArrayLike<number>,
  fewest = FEWEST_FOR_INTERVAL,
): Interval | null {
  if (Math.min(one.length, other.length) < fewest) return null;
  const [a, b] = [one, other].map((values) => standardDeviation(values) ** 2 / values.length);
  const error = Math.sqrt(a + b);
  if (!(error > 1e-12 * (Math.abs(mean(one)) + Math.abs(mean(other))))) return null;
  const freedom = (a + b) ** 2 / (a ** 2 / (one.length - 1) + b ** 2 / (other.length - 1));
  const [center, half] = [mean(one) - mean(other), studentQuantile(0.975, freedom) * error];
  return { low: center - half, high: center + half };
}

/**
 * Computes the p-value of this mean if the true mean were 0 (Student's t test). It is below 1 - level exactly if
 * meanInterval with that level does not contain 0. Returns null if there is no such interval, or no spread.
 */
export function meanProbability(values: ArrayLike<number>): number | null {
  const deviation = standardDeviation(values);
  if (
    values.length < FEWEST_FOR_INTERVAL ||
    !(deviation > 0 && deviation < Number.POSITIVE_INFINITY)
  )
    return null;
  const t = (mean(values) * Math.sqrt(values.length)) / deviation;
  return 2 * studentProbability(-Math.abs(t), Math.min(values.length - 1, 1e5));
}
