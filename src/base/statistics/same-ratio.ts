import { incompleteBeta } from './beta.ts';
import type { TwoMeans } from './ratio-test.ts';

/** Minimum variance of a logarithm. Groups of identical pairs have a variance of 0 and would get infinite weight. */
const LEAST_VARIANCE = 1e-12;

/**
 * Computes the p-value of these ratios if all groups (such as graphs) had the same ratio. The standard errors of their
 * logarithms come from the delta method. They are compared by Welch's analysis of variance (B. L. Welch, On the
 * comparison of several mean values, Biometrika 38, 1951). It corresponds to Cochran's Q, but is made for variances
 * estimated from few values, where Q finds differences that do not exist. With 5 pairs in each of 20 groups, Welch's
 * test also finds too many: 20 % at a level of 10 %. Returns null if there are fewer than two groups, or if a ratio is
 * 0 or not finite.
 */
export function sameRatioProbability(groups: readonly TwoMeans[]): number | null {
  const logs = groups.map(({ numerator, denominator }) => Math.log(numerator / denominator));
  if (groups.length < 2 || !logs.every(Number.isFinite)) return null;
  const variances = groups.map((means) => Math.max(LEAST_VARIANCE, varianceOfLog(means)));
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
 * Computes the p-value of these means if the true means were equal.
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
  // The tail of the F distribution.
  const scale = below + above * f;
  return incompleteBeta(below / scale, (above * f) / scale, below / 2, above / 2);
}
