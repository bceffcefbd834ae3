import { integer, type Key, pow, unit } from '../../base/random/index.ts';
import { firstAbove } from '../search.ts';

/** A distribution of positive integers. */
export interface Distribution {
  readonly first: number;
  /** The probability of the integers from first to first + i; the last entry is 1. */
  readonly cumulative: Float64Array;
}

/** Creates the distribution of the integers first, first + 1, … with probabilities proportional to the weights. */
export function createDistribution(first: number, weights: Float64Array): Distribution {
  const cumulative = new Float64Array(weights.length);
  let sum = 0;
  for (let i = 0; i < weights.length; i++) cumulative[i] = sum += weights[i];
  for (let i = 0; i < weights.length; i++) cumulative[i] /= sum;
  return { first, cumulative };
}

/** Returns the integer that belongs to a uniform number in [0, 1). */
export function valueAt({ first, cumulative }: Distribution, uniform: number): number {
  return first + firstAbove(cumulative, uniform, 0, cumulative.length - 1);
}

/**
 * Draws `count` integers that represent the distribution as evenly as possible: one from each of `count` equal parts,
 * in random order. Their mean is closer to the distribution's mean than that of independent draws.
 */
export function drawEvenly(distribution: Distribution, count: number, { k0, k1 }: Key) {
  const values = new Uint32Array(count);
  for (let i = 0; i < count; i++) {
    const value = valueAt(distribution, (i + unit(k0, k1, i, 0)) / count);
    // Shuffles while drawing: each new value swaps places with a random earlier one, or stays.
    const place = integer(k0, k1, count + i, i + 1);
    values[i] = values[place];
    values[place] = value;
  }
  return values;
}

/** Returns the distribution of integers from least to most in which k has a probability proportional to k^-exponent. */
export function powerLawBetween(least: number, most: number, exponent: number): Distribution {
  return createDistribution(least, powerLawWeights(least, most, exponent));
}

function powerLawWeights(least: number, most: number, exponent: number): Float64Array {
  return Float64Array.from({ length: most - least + 1 }, (_, i) => pow(least + i, -exponent));
}

/**
 * Returns a power-law distribution of integers up to `most` with this mean; k has a probability proportional to
 * k^-exponent. The mean determines the smallest integer. That one gets a lower probability, because otherwise only some
 * means would be possible. Returns null if the mean is above `most`, or too low even if the smallest integer is 1.
 */
export function powerLawOfMean(mean: number, most: number, exponent: number): Distribution | null {
  if (mean > most) return null;
  let weightsAbove = 0;
  let sumAbove = 0;
  for (let least = most; least >= 1; least--) {
    const weight = pow(least, -exponent);
    if (sumAbove + least * weight <= mean * (weightsAbove + weight)) {
      const weights = powerLawWeights(least, most, exponent);
      if (least < mean) weights[0] = (sumAbove - mean * weightsAbove) / (mean - least);
      return createDistribution(least, weights);
    }
    weightsAbove += weight;
    sumAbove += least * weight;
  }
  return null;
}
