import { studentProbability } from './student.ts';
import { type Interval, mean } from './summary.ts';

/** With more degrees of freedom, Student's distribution equals the normal distribution to all relevant digits. */
const MOST_FREEDOM = 1e5;
/** A variance below this share of its terms is a rounding error of 0. */
const ROUNDING = 1e-13;

/** Two means of positive values with their variances. */
export interface TwoMeans {
  readonly numerator: number;
  readonly denominator: number;
  /** Variances of the two means, and their covariance. */
  readonly variances: readonly [numerator: number, denominator: number, both: number];
  /** Degrees of freedom of each variance. For pairs, both are the same. */
  readonly freedoms: readonly [numerator: number, denominator: number];
  readonly isPaired: boolean;
}

/**
 * Computes the means of paired values: numerators[i] belongs to denominators[i]. Both arrays must have the same length.
 */
export function pairedMeans(
  numerators: ArrayLike<number>,
  denominators: ArrayLike<number>,
): TwoMeans {
  const freedom = numerators.length - 1;
  return {
    ...meansOf(numerators, denominators, covarianceOfMeans(numerators, denominators)),
    freedoms: [freedom, freedom],
    isPaired: true,
  };
}

/** Computes the means of two independent samples. */
export function separateMeans(
  numerators: ArrayLike<number>,
  denominators: ArrayLike<number>,
): TwoMeans {
  return {
    ...meansOf(numerators, denominators, 0),
    freedoms: [numerators.length - 1, denominators.length - 1],
    isPaired: false,
  };
}

/**
 * Computes the p-value of these means if `ratio` were the true ratio. This is Student's t test of numerator - ratio *
 * denominator, over pairs or with Welch's degrees of freedom. At a ratio of 1, it equals the paired t test or Welch's
 * test. Returns null if the values have no spread.
 */
export function ratioProbability(means: TwoMeans, ratio = 1): number | null {
  const [above, below, both] = means.variances;
  const scaled = ratio ** 2 * below;
  const variance = above + scaled - 2 * ratio * both;
  if (variance <= ROUNDING * (above + scaled)) return null;
  const [one, other] = means.freedoms;
  const freedom = means.isPaired
    ? one
    : (above + scaled) ** 2 / (above ** 2 / one + scaled ** 2 / other);
  const t = (means.numerator - ratio * means.denominator) / Math.sqrt(variance);
  return 2 * studentProbability(-Math.abs(t), Math.min(freedom, MOST_FREEDOM));
}

/**
 * Computes the confidence interval of the ratio: all ratios that this test does not reject at a level (0.05 gives a 95
 * % interval). So the interval and the p-value always agree. For pairs it is Fieller's interval (E. C. Fieller, Some
 * problems in interval estimation, Journal of the Royal Statistical Society B 16, 1954). Returns null if the interval
 * is unbounded, because a mean is not significantly different from 0.
 */
export function ratioInterval(means: TwoMeans, level: number): Interval | null {
  const ratio = means.numerator / means.denominator;
  const isOutside = (tried: number) => (ratioProbability(means, tried) ?? 0) < level;
  // Intervals that reach these bounds count as unbounded.
  const [lowest, highest] = [ratio * 1e-9, ratio * 1e9];
  if (!Number.isFinite(ratio) || !isOutside(lowest) || !isOutside(highest)) return null;
  return {
    low: borderOf(isOutside, lowest, ratio),
    high: borderOf(isOutside, highest, ratio),
  };
}

/** Finds the border of the interval by bisection. */
function borderOf(isOutside: (ratio: number) => boolean, outside: number, inside: number): number {
  while (Math.abs(outside - inside) > 1e-12 * inside) {
    // Uses the geometric mean at first, because the initial bounds are far away.
    const middle =
      outside > 4 * inside || inside > 4 * outside
        ? Math.sqrt(outside * inside)
        : (outside + inside) / 2;
    if (isOutside(middle)) outside = middle;
    else inside = middle;
  }
  return outside;
}

function meansOf(numerators: ArrayLike<number>, denominators: ArrayLike<number>, both: number) {
  return {
    numerator: mean(numerators),
    denominator: mean(denominators),
    variances: [
      covarianceOfMeans(numerators, numerators),
      covarianceOfMeans(denominators, denominators),
      both,
    ],
  } as const;
}

function covarianceOfMeans(one: ArrayLike<number>, other: ArrayLike<number>): number {
  const [center, otherCenter] = [mean(one), mean(other)];
  let sum = 0;
  for (let i = 0; i < one.length; i++) sum += (one[i] - center) * (other[i] - otherCenter);
  return sum / (one.length - 1) / one.length;
}
