/** Student's t distribution. Its tail is the regularized incomplete beta function; quantiles are found by bisection. */
import { inputError } from '../errors/index.ts';
import { incompleteBeta } from './beta.ts';
import { normalQuantile } from './normal.ts';

/** Above this, the expansion in 1/degreesOfFreedom is exact to the last digits, and faster. */
const NEARLY_NORMAL = 1e5;

/**
 * Returns the quantile of Student's t distribution, with a relative error of 1e-8; ∓Infinity at 0 and 1.
 *
 * @param degreesOfFreedom a positive number, not necessarily an integer; Infinity gives the normal distribution
 * @throws GossipError `input` if an argument is out of range
 */
export function studentQuantile(probability: number, degreesOfFreedom: number): number {
  if (!(degreesOfFreedom > 0)) {
    throw inputError(`degrees of freedom must be above 0, not ${degreesOfFreedom}`);
  }
  const normal = normalQuantile(probability);
  if (!Number.isFinite(normal) || normal === 0) return normal;
  if (degreesOfFreedom > NEARLY_NORMAL) return cornishFisher(normal, degreesOfFreedom);
  const tail = Math.min(probability, 1 - probability);
  let low = 0;
  let high = 1;
  while (upperTail(high, degreesOfFreedom) > tail) {
    low = high;
    high *= 2;
    if (high === Number.POSITIVE_INFINITY) return Math.sign(normal) * high;
  }
  while (high - low > 1e-14 * high) {
    const middle = (low + high) / 2;
    if (middle <= low || middle >= high) break;
    if (upperTail(middle, degreesOfFreedom) > tail) low = middle;
    else high = middle;
  }
  return (Math.sign(normal) * (low + high)) / 2;
}

/**
 * Returns the probability that Student's distribution is below t, with a relative error of 1e-8, even for small
 * probabilities.
 *
 * @throws GossipError `input` if the degrees of freedom are not above 0 and at most 1e5, or t is not a number
 */
export function studentProbability(t: number, degreesOfFreedom: number): number {
  if (!(degreesOfFreedom > 0 && degreesOfFreedom <= NEARLY_NORMAL)) {
    throw inputError(
      `degrees of freedom must be above 0 and at most ${NEARLY_NORMAL}, not ${degreesOfFreedom}`,
    );
  }
  if (Number.isNaN(t)) throw inputError('t must be a number, not NaN');
  const tail = upperTail(Math.abs(t), degreesOfFreedom);
  return t < 0 ? tail : 1 - tail;
}

/** Expands Student's quantile around the normal one (Abramowitz & Stegun 26.7.5). */
function cornishFisher(z: number, degreesOfFreedom: number): number {
  const first = (z ** 3 + z) / 4;
  const second = (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96;
  return z + first / degreesOfFreedom + second / degreesOfFreedom ** 2;
}

/** Computes P(T > t) for t > 0. */
function upperTail(t: number, degreesOfFreedom: number): number {
  const square = t * t;
  const sum = degreesOfFreedom + square;
  if (sum === Number.POSITIVE_INFINITY) return 0;
  return incompleteBeta(degreesOfFreedom / sum, square / sum, degreesOfFreedom / 2, 0.5) / 2;
}
