import { exp, log } from '../../../../base/random/index.ts';
import { createDistribution, type Distribution, powerLawOfMean } from '../../distribution.ts';

/** Distributions of positive integers that a parameter can name. With `regular`, all values are the mean. */
export const DISTRIBUTIONS = ['regular', 'poisson', 'geometric', 'scale-free'] as const;
/** The name of such a distribution. */
export type DistributionName = (typeof DISTRIBUTIONS)[number];

const SCALE_FREE_EXPONENT = 2.5;

/**
 * Returns the named distribution of integers from 1 to `most` with this mean. If the mean is not an integer, `regular`
 * mixes the two nearest integers. Returns null if the distribution cannot have this mean.
 */
export function distributionOfMean(
  name: DistributionName,
  mean: number,
  most: number,
): Distribution | null {
  if (mean < 1 || mean > most) return null;
  switch (name) {
    case 'regular': {
      const above = mean - Math.floor(mean);
      return createDistribution(Math.floor(mean), Float64Array.of(1 - above, above));
    }
    case 'poisson':
      return tilted(mean, most, (k) => -log(k));
    case 'geometric':
      return tilted(mean, most, () => 0);
    case 'scale-free':
      return powerLawOfMean(mean, most, SCALE_FREE_EXPONENT);
  }
}

/**
 * Returns integers from 1 to `most` whose probability changes from k - 1 to k by the factor tilt * e^step(k). The tilt
 * is chosen so that the distribution has this mean.
 */
function tilted(mean: number, most: number, step: (k: number) => number): Distribution {
  // Beyond this, probabilities are negligible.
  const last = Math.min(most, Math.ceil(40 * mean + 100));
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
