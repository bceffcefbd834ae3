import { inputError } from '../errors/index.ts';
import { createMemo } from '../runtime/memo.ts';
import { normalQuantile } from './normal.ts';

/**
 * Student's t distribution. Tail probabilities are computed with the regularized incomplete beta function, and
 * quantiles are found by bisection.
 */

/**
 * Above this many degrees of freedom, quantiles are computed with a series expansion in 1/degreesOfFreedom (see
 * `cornishFisher`). In that range, the expansion is accurate to almost full precision, and is faster than bisection.
 */
const NEARLY_NORMAL = 1e5;

/** All cells of a table usually need the same quantile. */
const quantiles = createMemo<number>(1000);

/**
 * Returns the quantile of Student's t distribution, with a relative error of 1e-8. Returns -Infinity for a probability
 * of 0, and Infinity for 1.
 *
 * @param degreesOfFreedom a positive number, not necessarily an integer. Infinity gives the normal distribution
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
  const t = quantiles(`${tail} ${degreesOfFreedom}`, () => invertTail(tail, degreesOfFreedom));
  return Math.sign(normal) * t;
}

/** Returns the t > 0 with P(T > t) = `tail`. */
function invertTail(tail: number, degreesOfFreedom: number): number {
  let low = 0;
  let high = 1;
  while (upperTail(high, degreesOfFreedom) > tail) {
    low = high;
    high *= 2;
    if (high === Number.POSITIVE_INFINITY) return high;
  }
  while (high - low > 1e-14 * high) {
    const middle = (low + high) / 2;
    if (middle <= low || middle >= high) break;
    if (upperTail(middle, degreesOfFreedom) > tail) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/**
 * Returns P(T < t) for Student's t distribution, with a relative error of 1e-8, even for small probabilities.
 *
 * @throws GossipError `input` if the degrees of freedom are outside (0, 1e5], or if t is NaN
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

/**
 * Approximates a quantile of Student's t distribution from the corresponding normal quantile `z`, using the
 * Cornish-Fisher expansion (Abramowitz & Stegun 26.7.5).
 */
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

/**
 * Computes the regularized incomplete beta function I_x(a, b) by continued fraction (Press et al., Numerical Recipes,
 * 3rd edition, 6.4; DLMF 8.17.22).
 *
 * @param y the value 1 - x. It is passed separately because computing it here would lose precision if x is near 1
 */
export function incompleteBeta(x: number, y: number, a: number, b: number): number {
  if (x > (a + 1) / (a + b + 2)) return 1 - incompleteBeta(y, x, b, a);
  const logFront = logGamma(a + b) - logGamma(a) - logGamma(b) + a * Math.log(x) + b * Math.log(y);
  return (Math.exp(logFront) * betaFraction(x, a, b)) / a;
}

/** Computes the continued fraction of I_x(a, b) by Lentz's method. */
function betaFraction(x: number, a: number, b: number): number {
  const awayFromZero = (value: number) => (Math.abs(value) < 1e-300 ? 1e-300 : value);
  let c = 1;
  let d = 1 / awayFromZero(1 - ((a + b) * x) / (a + 1));
  let fraction = d;
  for (let m = 1; m <= 10_000; m++) {
    const even = (m * (b - m) * x) / ((a + 2 * m - 1) * (a + 2 * m));
    d = 1 / awayFromZero(1 + even * d);
    c = awayFromZero(1 + even / c);
    fraction *= d * c;
    const odd = (-(a + m) * (a + b + m) * x) / ((a + 2 * m) * (a + 2 * m + 1));
    d = 1 / awayFromZero(1 + odd * d);
    c = awayFromZero(1 + odd / c);
    fraction *= d * c;
    if (Math.abs(d * c - 1) < 1e-16) break;
  }
  return fraction;
}

/**
 * Computes ln Γ(x) for x > 0. The argument is first shifted up to at least 10 with the identity Γ(x + 1) = x Γ(x).
 * Stirling's series (DLMF 5.11.1) is then evaluated at the shifted argument.
 */
export function logGamma(x: number): number {
  let product = 1;
  let z = x;
  for (; z < 10; z++) product *= z;
  const w = 1 / (z * z);
  const series = ((((-691 / 360360) * w + 1 / 1188) * w - 1 / 1680) * w + 1 / 1260) * w - 1 / 360;
  return (
    (z - 0.5) * Math.log(z) -
    z +
    Math.log(2 * Math.PI) / 2 +
    (series * w + 1 / 12) / z -
    Math.log(product)
  );
}
