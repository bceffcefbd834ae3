import { normalQuantile } from './normal.ts';
import { incompleteBeta, studentProbability, studentQuantile } from './student.ts';
import { type Interval, mean } from './summary.ts';

/**
 * The cap on the degrees of freedom. Above it, Student's t distribution is practically identical to the normal
 * distribution.
 */
const MAX_DEGREES_OF_FREEDOM = 1e5;
/**
 * The relative tolerance for rounding error. A variance is treated as 0 if it is smaller than this fraction of the
 * terms that it was computed from.
 */
const ROUNDING = 1e-13;

/**
 * The means of two samples of positive values, with their variances. The means are the numerator and the denominator of
 * the ratio to test.
 */
export interface TwoMeans {
  readonly numerator: number;
  readonly denominator: number;
  /** The variance of each of the two means, and the covariance of the two means. */
  readonly variances: readonly [numerator: number, denominator: number, both: number];
  /** The degrees of freedom of each variance. For paired samples, the two numbers are equal. */
  readonly freedoms: readonly [numerator: number, denominator: number];
  readonly isPaired: boolean;
}

/**
 * Computes the means of paired values, where `numerators[i]` is paired with `denominators[i]`. Both arrays must have
 * the same length.
 */
export function pairedMeans(
  numerators: ArrayLike<number>,
  denominators: ArrayLike<number>,
): TwoMeans {
  const freedom = numerators.length - 1;
  return {
    ...computeMeans(numerators, denominators, covarianceOfMeans(numerators, denominators)),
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
    ...computeMeans(numerators, denominators, 0),
    freedoms: [numerators.length - 1, denominators.length - 1],
    isPaired: false,
  };
}

/**
 * Computes the p-value for the hypothesis that `ratio` is the true ratio of the means.
 *
 * It applies Student's t test to the difference numerator - ratio * denominator. Paired samples use a paired test, and
 * independent samples use Welch's degrees of freedom. For a ratio of 1, this is the ordinary paired t test or Welch's
 * test. Returns null if the variance of the difference is 0.
 */
export function ratioProbability(means: TwoMeans, ratio = 1): number | null {
  const [above, below, both] = means.variances;
  const scaled = ratio ** 2 * below;
  const variance = above + scaled - 2 * ratio * both;
  if (variance <= ROUNDING * (above + scaled)) return null;
  const [first, other] = means.freedoms;
  const freedom = means.isPaired
    ? first
    : (above + scaled) ** 2 / (above ** 2 / first + scaled ** 2 / other);
  const t = (means.numerator - ratio * means.denominator) / Math.sqrt(variance);
  return 2 * studentProbability(-Math.abs(t), Math.min(freedom, MAX_DEGREES_OF_FREEDOM));
}

/**
 * Computes the confidence interval of the ratio of two means. Note that `level` is the significance level, so 0.05
 * gives a 95 % interval.
 *
 * The interval contains all ratios that `ratioProbability` does not reject at that level, so the interval and the
 * p-value always agree. For paired samples, this is Fieller's interval (E. C. Fieller, Some problems in interval
 * estimation, Journal of the Royal Statistical Society B 16, 1954).
 *
 * Returns null if the interval is unbounded, which happens if one of the means is not significantly different from 0.
 */
export function ratioInterval(means: TwoMeans, level: number): Interval | null {
  const ratio = means.numerator / means.denominator;
  const isOutside = (tried: number) => (ratioProbability(means, tried) ?? 0) < level;
  // The limits of the search. An interval that reaches either limit is treated as unbounded.
  const lowest = ratio * 1e-9;
  const highest = ratio * 1e9;
  if (!Number.isFinite(ratio) || !isOutside(lowest) || !isOutside(highest)) return null;
  return {
    low: findBound(isOutside, lowest, ratio),
    high: findBound(isOutside, highest, ratio),
  };
}

/** Finds one bound of the interval by bisection. */
function findBound(isOutside: (ratio: number) => boolean, outside: number, inside: number): number {
  while (Math.abs(outside - inside) > 1e-12 * inside) {
    // While `outside` and `inside` are far apart, as they are initially, bisect at their geometric mean.
    const middle =
      outside > 4 * inside || inside > 4 * outside
        ? Math.sqrt(outside * inside)
        : (outside + inside) / 2;
    if (isOutside(middle)) outside = middle;
    else inside = middle;
  }
  return outside;
}

function computeMeans(
  numerators: ArrayLike<number>,
  denominators: ArrayLike<number>,
  both: number,
) {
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

function covarianceOfMeans(values: ArrayLike<number>, other: ArrayLike<number>): number {
  const center = mean(values);
  const otherCenter = mean(other);
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += (values[i] - center) * (other[i] - otherCenter);
  return sum / (values.length - 1) / values.length;
}

/**
 * A lower limit for the variance of a group's log ratio. Groups are weighted by their inverse variance, so without this
 * limit, a group of identical pairs (variance 0) would get infinite weight.
 */
const MIN_VARIANCE = 1e-12;

/**
 * Computes the p-value for the hypothesis that the ratio of means is the same in all groups, such as on all graphs.
 * Returns null if there are fewer than two groups, or if a ratio is 0 or not finite.
 *
 * The logarithms of the ratios are compared by Welch's analysis of variance (B. L. Welch, On the comparison of several
 * mean values, Biometrika 38, 1951). The standard errors of the logarithms come from the delta method.
 *
 * Welch's test is analogous to Cochran's Q test. Cochran's test gives too many false positives if variances are
 * estimated from few values. Welch's test is designed for that case, but it too gives excess false positives if the
 * groups are very small. With 20 groups of 5 pairs each, its false positive rate is 20 % at a significance level of
 * 10 %.
 */
export function sameRatioProbability(groups: readonly TwoMeans[]): number | null {
  const logs = groups.map(({ numerator, denominator }) => Math.log(numerator / denominator));
  if (groups.length < 2 || !logs.every(Number.isFinite)) return null;
  const variances = groups.map((means) => Math.max(MIN_VARIANCE, varianceOfLog(means)));
  return welch(
    logs,
    variances,
    groups.map(({ freedoms }) => Math.min(...freedoms)),
  );
}

/** Computes the variance of the logarithm of a ratio of means. */
function varianceOfLog({ numerator, denominator, variances }: TwoMeans): number {
  const [above, below, both] = variances;
  return above / numerator ** 2 + below / denominator ** 2 - (2 * both) / (numerator * denominator);
}

/**
 * Computes the p-value of Welch's analysis of variance, for the hypothesis that the true means are equal.
 *
 * @param variances the variances of the means
 */
function welch(
  means: readonly number[],
  variances: readonly number[],
  freedoms: readonly number[],
): number {
  const groups = means.length;
  const total = variances.reduce((sum, variance) => sum + 1 / variance, 0);
  const center = means.reduce((sum, value, i) => sum + value / variances[i], 0) / total;
  const between = means.reduce((sum, value, i) => sum + (value - center) ** 2 / variances[i], 0);
  const uneven = freedoms.reduce(
    (sum, freedom, i) => sum + (1 - 1 / (variances[i] * total)) ** 2 / freedom,
    0,
  );
  const above = groups - 1;
  const below = (groups ** 2 - 1) / (3 * uneven);
  const f = between / above / (1 + (2 * (groups - 2) * uneven) / (groups ** 2 - 1));
  // The p-value is the upper tail probability of the F distribution, computed with the incomplete beta function.
  const scale = below + above * f;
  return incompleteBeta(below / scale, (above * f) / scale, below / 2, above / 2);
}

/** The largest sample size that `runsNeeded` reports. Larger estimates are not reliable. */
const MAX_RUNS = 1e7;

/**
 * Estimates how many runs each of two samples needs, so that a test detects a given difference between their means.
 * `power` is the desired probability of detection, 0.9 by default.
 *
 * The result is an n with n >= ((t(1 - level/2) + t(power)) * sd / difference)^2. Here, t is the quantile
 * function of Student's t distribution with the degrees of freedom of n runs, and sd is the standard deviation. The search
 * can overshoot the smallest such n, which errs on the side of more runs.
 *
 * A small sample often underestimates sd, so the upper 80 % confidence limit of sd is used instead (M. Kieser and G.
 * Wassmer, On the use of the upper confidence limit for the variance from a pilot sample for sample size determination,
 * Biometrical Journal 38, 1996).
 *
 * Returns null if the variance is 0, or if more than ten million runs would be needed.
 *
 * @param difference the difference to detect, as a fraction of the denominator's mean. For example, 0.05 means 5 %
 * @param level the significance level of the two-sided test, as in `ratioInterval`
 */
export function runsNeeded(
  { denominator, variances, freedoms, isPaired }: TwoMeans,
  difference: number,
  level: number,
  power = 0.9,
): number | null {
  const [above, below, both] = variances;
  const [first, other] = freedoms.map((freedom) => freedom + 1);
  const perRun = above * first + below * other - 2 * both * first;
  const varianceShare = lowVarianceShare(isPaired ? first - 1 : first + other - 2);
  const effect = perRun / varianceShare / (difference * denominator) ** 2;
  if (!(effect > 1e-12)) return null;
  let runs = 2;
  // Increase `runs` until it is at least the required sample size (`next`), which decreases as `runs` grows.
  for (let tries = 0; tries < 100; tries++) {
    const freedom = isPaired ? runs - 1 : 2 * (runs - 1);
    const t = studentQuantile(1 - level / 2, freedom) + studentQuantile(power, freedom);
    const next = Math.ceil(t ** 2 * effect);
    if (next > MAX_RUNS && runs > 1000) return null;
    if (next <= runs) return runs;
    runs = Math.min(next, runs * 2);
  }
  return runs;
}

/**
 * Returns the 20 % quantile of (sample variance / true variance), for the given degrees of freedom. Dividing a sample
 * variance by this number gives the upper 80 % confidence limit of the true variance.
 */
function lowVarianceShare(freedom: number): number {
  // The Wilson-Hilferty approximation (1931) of the chi-squared quantile.
  const part = 2 / (9 * freedom);
  return (1 - part + normalQuantile(0.2) * Math.sqrt(part)) ** 3;
}
