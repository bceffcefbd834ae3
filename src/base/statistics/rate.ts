/** Computes the confidence interval of an event rate, where events may be rare and may occur in clusters. */
import { normalQuantile } from './normal.ts';
import { logGamma, studentQuantile } from './student.ts';
import type { Interval } from './summary.ts';

/** The events observed in one run. */
interface EventCount {
  readonly events: number;
  /** How much was observed in the run, for example in node-hours. The event rate is `events / exposure`. */
  readonly exposure: number;
}

/**
 * Computes the pooled event rate of independent runs (total events / total exposure), with its confidence interval.
 *
 * The interval is the exact Poisson interval (F. Garwood, Biometrika 28, 1936). To allow for events that occur in
 * clusters, it is computed for an effective number of independent events. E. L. Korn and B. I. Graubard (Survey
 * Methodology 24, 1998) make the same correction for proportions.
 *
 * If there are no events, the interval is 0 to -ln((1 - level) / 2) / exposure. If there is no exposure, the rate is 0
 * and the upper bound is infinite.
 *
 * @param level the two-sided confidence level. Each end is a one-sided bound at (1 + level) / 2, so pass 0.9 for a
 * one-sided 95 % bound
 */
export function rateInterval(
  runs: readonly EventCount[],
  level = 0.95,
): { readonly rate: number } & EventCount & Interval {
  const events = runs.reduce((sum, run) => sum + run.events, 0);
  const exposure = runs.reduce((sum, run) => sum + run.exposure, 0);
  const rate = events && events / exposure;
  const tail = (1 - level) / 2;
  const size = clusterSize(runs, events, rate, tail);
  return {
    rate,
    events,
    exposure,
    low: events && (size * gammaQuantile(tail, events / size)) / exposure,
    high: (size * gammaQuantile(1 - tail, events / size + 1)) / exposure,
  };
}

/**
 * Estimates the cluster size, which is how many observed events count as one independent event.
 *
 * The basic estimate is the dispersion: the variance between runs, divided by the variance of Poisson counts. Few runs
 * estimate it poorly, so it is inflated by (t / z)², where t and z are the Student and normal quantiles. The result is
 * the largest of 1 and these two values:
 * - dispersion × (t / z)², where the degrees of freedom of t are the number of runs minus 1.
 * - 1 + (dispersion - 1) × (t / z)², where the degrees of freedom of t are the number of runs with events.
 *
 * The result is at most the total number of events. The events of a single run always count as one cluster.
 */
function clusterSize(
  runs: readonly EventCount[],
  events: number,
  rate: number,
  tail: number,
): number {
  const { length } = runs;
  if (events <= 1 || length === 1) return Math.max(1, events);
  const squares = runs.reduce((sum, run) => sum + (run.events - rate * run.exposure) ** 2, 0);
  const dispersion = (squares * length) / (length - 1) / events;
  const caution = (freedom: number) =>
    tail < 0.5 ? (studentQuantile(tail, freedom) / normalQuantile(tail)) ** 2 : 1;
  const hit = runs.filter((run) => run.events > 0).length;
  const size = Math.max(1, dispersion * caution(length - 1), 1 + (dispersion - 1) * caution(hit));
  return Math.min(events, size);
}

/** Finds the quantile of the gamma distribution with scale 1 by bisection. */
function gammaQuantile(probability: number, shape: number): number {
  let low = 0;
  let high = shape + 10 * Math.sqrt(shape) + 40;
  for (let step = 0; step < 100 && high - low > 1e-12 * high; step++) {
    const middle = (low + high) / 2;
    if (incompleteGamma(middle, shape) < probability) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** Computes the regularized incomplete gamma function P(shape, x) by its series (DLMF 8.7.1). */
function incompleteGamma(x: number, shape: number): number {
  let sum = 1;
  for (let k = 1, term = 1; term > 1e-17 * sum; k++) {
    term *= x / (shape + k);
    sum += term;
  }
  return sum * Math.exp(shape * Math.log(x) - x - logGamma(shape + 1));
}
