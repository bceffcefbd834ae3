import {
  mean,
  standardDeviation,
  studentProbability,
  studentQuantile,
} from '../../../src/base/statistics/index.ts';
import { normalQuantile } from '../../../src/base/statistics/normal.ts';

/** Rounds of a group on one graph. */
export interface GraphRounds {
  readonly published: readonly number[];
  readonly ours: readonly number[];
}

/** Differences between our runs and the published ones, over the graphs of a group. */
export interface Comparison {
  readonly graphs: number;
  /** Means of the means per graph, in rounds. */
  readonly published: number;
  readonly ours: number;
  /** Mean of (published - ours) over graphs, in rounds. */
  readonly difference: number;
  /** Mean difference / its standard error over graphs. */
  readonly t: number;
  /** The normal deviate with the same probability as t has under Student's distribution. */
  readonly z: number;
  /** The same z for the logarithms of rounds. */
  readonly zOfLogs: number;
  /** The smallest true difference, in rounds, that gives |z| >= LIMIT in 90 % of such comparisons. */
  readonly caught: number;
}

/** Every |z| must be below this. */
export const LIMIT = 4;
/** Only few |z| may be this high. */
export const UNUSUAL = 3;
/** P(Z < -LIMIT) of a standard normal Z. */
const BEYOND_LIMIT = 3.167124183311986e-5;
const POWER = 0.9;

/**
 * Compares one group.
 *
 * Each graph is a cluster, because its published runs share one partition and the start values. So all its runs count
 * as one difference d = mean(published) - mean(ours). The variance of d over graphs includes that between partitions
 * and between runs, so no model of the variance within a graph is needed. The standard error is estimated from few
 * graphs, so the ratio t has Student's distribution with graphs - 1 degrees of freedom. By chance, |t| >= 4 happens
 * once in 60 with 5 graphs, and once in 1,000 with 17. z is the normal equivalent of t, so the thresholds 3 and 4 have
 * the same probability (1 in 370, 1 in 16,000) for every group.
 *
 * A single graph has no variance over graphs, so t, z and `caught` are NaN.
 *
 * Some graphs need ten times as many rounds as others, with ten times the variation. A difference in rounds then mostly
 * depends on the slowest graphs. Logarithms of rounds have similar variation, so they are compared in the same way.
 */
export function compare(rounds: readonly GraphRounds[]): Comparison {
  const { difference, error, t, z } = cluster(rounds, (value) => value);
  return {
    graphs: rounds.length,
    published: mean(rounds.map(({ published }) => mean(published))),
    ours: mean(rounds.map(({ ours }) => mean(ours))),
    difference,
    t,
    z,
    zOfLogs: cluster(rounds, Math.log).z,
    caught: rounds.length < 2 ? Number.NaN : caughtErrors(rounds.length - 1) * error,
  };
}

function cluster(rounds: readonly GraphRounds[], scale: (rounds: number) => number) {
  const differences = rounds.map(
    ({ published, ours }) => mean(published.map(scale)) - mean(ours.map(scale)),
  );
  const difference = mean(differences);
  if (differences.length < 2)
    return { difference, error: Number.NaN, t: Number.NaN, z: Number.NaN };
  const error = standardDeviation(differences) / Math.sqrt(differences.length);
  const t = difference === 0 ? 0 : difference / error;
  // Small probabilities are more exact in the lower tail.
  const lower = studentProbability(-Math.abs(t), differences.length - 1);
  return { difference, error, t, z: -Math.sign(t) * normalQuantile(lower) };
}

/**
 * How many standard errors a true difference must be, so that |z| reaches LIMIT with 90 % probability: the noncentral
 * t distribution in its normal approximation (Abramowitz & Stegun 26.7.10), solved for the noncentrality.
 */
function caughtErrors(degreesOfFreedom: number): number {
  const t = -studentQuantile(BEYOND_LIMIT, degreesOfFreedom);
  const spread = Math.sqrt(1 + t ** 2 / (2 * degreesOfFreedom));
  return t * (1 - 1 / (4 * degreesOfFreedom)) + normalQuantile(POWER) * spread;
}
