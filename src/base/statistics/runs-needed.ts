import { normalQuantile } from './normal.ts';
import type { TwoMeans } from './ratio-test.ts';
import { studentQuantile } from './student.ts';

/** Maximum number of runs to report. Larger estimates are not reliable. */
const MOST = 1e7;

/**
 * Estimates how many runs each of two samples needs to detect a difference of their means in nine of ten studies. This
 * is the least n with n >= ((t(1 - level/2) + t(power)) * spread / difference)^2, where t has the degrees of freedom of
 * n runs. A few runs often underestimate the spread, so its upper 80 % limit is used (M. Kieser and G. Wassmer, On the
 * use of the upper confidence limit for the variance from a pilot sample for sample size determination, Biometrical
 * Journal 38, 1996). Returns null if there is no spread, or if more than ten million runs would be needed.
 *
 * @param difference the difference as a share of the denominator's mean: 0.05 is 5 %
 * @param level the level of the two-sided test, as in ratioInterval
 */
export function runsNeeded(
  { denominator, variances, freedoms, isPaired }: TwoMeans,
  difference: number,
  level: number,
  power = 0.9,
): number | null {
  const [above, below, both] = variances;
  const [one, other] = freedoms.map((freedom) => freedom + 1);
  const perRun = above * one + below * other - 2 * both * one;
  const least = leastShare(isPaired ? one - 1 : one + other - 2);
  const effect = perRun / least / (difference * denominator) ** 2;
  if (!(effect > 1e-12)) return null;
  let runs = 2;
  // The right side decreases as n grows, so the loop stops at the least n.
  for (let tries = 0; tries < 100; tries++) {
    const freedom = isPaired ? runs - 1 : 2 * (runs - 1);
    const t = studentQuantile(1 - level / 2, freedom) + studentQuantile(power, freedom);
    const next = Math.ceil(t ** 2 * effect);
    if (next > MOST && runs > 1000) return null;
    if (next <= runs) return runs;
    runs = Math.min(next, runs * 2);
  }
  return runs;
}

/** Returns the 20 % quantile of a sample variance with these degrees of freedom, as a share of the true variance. */
function leastShare(freedom: number): number {
  // The quantile is approximated by Wilson and Hilferty (1931).
  const part = 2 / (9 * freedom);
  return (1 - part + normalQuantile(0.2) * Math.sqrt(part)) ** 3;
}
