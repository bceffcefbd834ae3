import { exp, integer, type Key, log, pow, unit } from '../../base/random/index.ts';
import { firstAbove } from '../search.ts';

/** A distribution of positive integers. */
export interface Distribution {
  readonly first: number;
  /** Entry i is the probability of a value from `first` to `first` + i. The last entry is 1. */
  readonly cumulative: Float64Array;
}

/** Creates the distribution of the integers first, first + 1, … with probabilities proportional to the weights. */
function createDistribution(first: number, weights: Float64Array): Distribution {
  const cumulative = new Float64Array(weights.length);
  let sum = 0;
  for (let i = 0; i < weights.length; i++) cumulative[i] = sum += weights[i];
  for (let i = 0; i < weights.length; i++) cumulative[i] /= sum;
  return { first, cumulative };
}

/** Maps a uniform number in [0, 1) to an integer of the distribution (inverse transform sampling). */
export function valueAt({ first, cumulative }: Distribution, uniform: number): number {
  return first + firstAbove(cumulative, uniform, 0, cumulative.length - 1);
}

/**
 * Draws `count` integers by stratified sampling: one from each of `count` equally likely strata, in random order.
 * Compared with independent draws, this keeps the sample mean closer to the mean of the distribution.
 */
export function drawEvenly(distribution: Distribution, count: number, { k0, k1 }: Key) {
  const values = new Uint32Array(count);
  for (let i = 0; i < count; i++) {
    const value = valueAt(distribution, (i + unit(k0, k1, i, 0)) / count);
    // An inside-out Fisher-Yates shuffle: each new value goes to a random position, and the value that was there moves
    // to the end.
    const place = integer(k0, k1, count + i, i + 1);
    values[i] = values[place];
    values[place] = value;
  }
  return values;
}

/**
 * Returns the distribution of the integers from `min` to `max` in which k has a probability proportional to
 * k^-exponent.
 */
export function powerLawBetween(min: number, max: number, exponent: number): Distribution {
  return createDistribution(min, powerLawWeights(min, max, exponent));
}

function powerLawWeights(min: number, max: number, exponent: number): Float64Array {
  return Float64Array.from({ length: max - min + 1 }, (_, i) => pow(min + i, -exponent));
}

/**
 * Returns a power-law distribution of integers up to `max` with the given mean, in which k has a probability
 * proportional to k^-exponent. The lower bound of the distribution is chosen to fit the mean. The probability of that
 * lowest value is then reduced, so that the mean is matched exactly.
 *
 * Returns null if the mean is above `max`, or is too low even with a lower bound of 1.
 */
export function powerLawOfMean(mean: number, max: number, exponent: number): Distribution | null {
  if (mean > max) return null;
  let weightsAbove = 0;
  let sumAbove = 0;
  for (let min = max; min >= 1; min--) {
    const weight = pow(min, -exponent);
    if (sumAbove + min * weight <= mean * (weightsAbove + weight)) {
      const weights = powerLawWeights(min, max, exponent);
      if (min < mean) weights[0] = (sumAbove - mean * weightsAbove) / (mean - min);
      return createDistribution(min, weights);
    }
    weightsAbove += weight;
    sumAbove += min * weight;
  }
  return null;
}

/** The distributions of positive integers that a parameter can select. With `regular`, all values equal the mean. */
export const DISTRIBUTIONS = ['regular', 'poisson', 'geometric', 'scale-free'] as const;
type DistributionName = (typeof DISTRIBUTIONS)[number];

const SCALE_FREE_EXPONENT = 2.5;

/**
 * Returns the named distribution of integers from 1 to `max` with this mean. If the mean is not an integer, `regular`
 * mixes the two nearest integers. Returns null if the distribution cannot have this mean.
 */
export function distributionOfMean(
  name: DistributionName,
  mean: number,
  max: number,
): Distribution | null {
  if (mean < 1 || mean > max) return null;
  switch (name) {
    case 'regular': {
      const above = mean - Math.floor(mean);
      return createDistribution(Math.floor(mean), Float64Array.of(1 - above, above));
    }
    case 'poisson':
      return tilted(mean, max, (k) => -log(k));
    case 'geometric':
      return tilted(mean, max, () => 0);
    case 'scale-free':
      return powerLawOfMean(mean, max, SCALE_FREE_EXPONENT);
  }
}

/**
 * Returns the distribution of the integers from 1 to `max` in which P(k) / P(k - 1) is e^(tilt + step(k)). The tilt is
 * found by bisection, so that the distribution has the given mean.
 */
function tilted(mean: number, max: number, step: (k: number) => number): Distribution {
  // Cut off the distribution at this value, because larger values have negligible probability.
  const last = Math.min(max, Math.ceil(40 * mean + 100));
  const logs = new Float64Array(last);
  for (let i = 1; i < last; i++) logs[i] = logs[i - 1] + step(i + 1);
  const weights = new Float64Array(last);
  let low = -50;
  let high = 50;
  for (let halving = 0; halving < 60; halving++) {
    const tilt = (low + high) / 2;
    let greatest = Number.NEGATIVE_INFINITY;
    for (let i = 0; i < last; i++) greatest = Math.max(greatest, logs[i] + i * tilt);
    let sum = 0;
    let total = 0;
    for (let i = 0; i < last; i++) {
      weights[i] = exp(logs[i] + i * tilt - greatest);
      total += weights[i];
      sum += (i + 1) * weights[i];
    }
    if (sum < mean * total) low = tilt;
    else high = tilt;
  }
  return createDistribution(1, weights);
}
