/** Tests whether runs meet a limit, and estimates how many runs would decide it. */

import { type Message, msg, setting } from '../../../../base/errors/index.ts';
import {
  binomialTail,
  boundedMeanTest,
  mean,
  rateInterval,
} from '../../../../base/statistics/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { isSteady, readFaults } from '../../../../simulator/evidence/faults.ts';
import type { Evidence, Verdict } from '../../../../simulator/evidence/verdict.ts';
import { MAX_TIME_MICROS } from '../../../../simulator/model/time/settings.ts';
import type { Objection } from '../../data/claim.ts';
import { eventsIn } from '../../data/estimate.ts';
import { isDisconnected } from '../../data/missing-outcomes.ts';
import { poolsRuns } from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import {
  findCeiling,
  lowerBoundsIn,
  outcomeBounds,
  SHARE_ROUNDING_NODE_COUNT,
  valuesIn,
} from '../../data/statistic.ts';
import { checkDeadline } from './deadline.ts';
import { assumesNoOutliers, isUpper, isWithinLimit, type Requirement } from './requirement.ts';
import { estimateOutlierMargin, hasChance } from './scale.ts';

/** The result of testing one requirement, with the details behind the verdict. */
export interface Judgment {
  readonly verdict: Verdict;
  /** Whether the point estimate satisfies the limit, regardless of statistical significance. */
  readonly isPromising: boolean;
  /**
   * The number of runs needed to resolve an undecided verdict, assuming that further runs give similar results. Null if
   * that number is unknown or over a million.
   */
  readonly runsToDecide: number | null;
  /** Set only for a limit on a maximum: the number of runs that exceeded it. */
  readonly exceeding?: number;
  /**
   * Set only for a failed limit on the time to catch up: the runs that are sure to have a node that stayed up and did
   * not catch up. In other unfinished runs, the node may only have stopped again.
   */
  readonly leftBehind?: number;
  /** Set only for a rate, and only if `runsToDecide` is not null. */
  readonly exposure?: Exposure;
  /**
   * Why these runs cannot decide the requirement, even if more runs of the same kind are added. Absent if the runs are
   * a valid test of the requirement.
   */
  readonly objection?: Objection;
  /**
   * Caveats for a requirement that is met. Each is a clause that names a property of the workload on which the verdict
   * depends. Absent if there are none.
   */
  readonly provisos?: readonly Message[];
  /** What the runs have tested. Set only if timed runs meet the requirement. */
  readonly evidence?: Evidence;
}

/** The node-hours over which a rate was observed, and the node-hours needed for a verdict on its limit. */
export interface Exposure {
  readonly nodeHours: number;
  readonly nodeHoursToDecide: number;
  /**
   * The run duration, in milliseconds, at which the current number of runs would reach `nodeHoursToDecide`. Null if
   * longer runs would change the rate, or if the duration would be too long.
   */
  readonly duration: number | null;
}

/**
 * The minimum number of runs for a verdict on a mean. The test bounds outliers by the range of the observed values,
 * which is unreliable with fewer runs.
 */
const MIN_RUNS_FOR_MEAN = 10;
const MAX_RUNS = 1_000_000;

/**
 * A run that was stopped at the round limit may end anywhere from its lower bound to the outcome's ceiling, or to
 * infinity. A verdict must hold either way, so each of the two can show only one side of a limit.
 */
export function testRequirement(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
): Judgment {
  const { statistic } = requirement;
  const values = valuesIn(samples, statistic);
  const bounds = lowerBoundsIn(samples, statistic);
  if (bounds === null) return testValues(values, samples, requirement, level);
  const isBelow = ({ isPromising }: Judgment) => isPromising === isUpper(requirement);
  const ceiling = findCeiling(samples, statistic);
  const highest = values.map((value) => Math.min(value, ceiling));
  if (statistic.kind === 'quantile' || ceiling < Infinity) {
    const atMost = testValues(highest, samples, requirement, level);
    if (isBelow(atMost)) return atMost;
  }
  const atLeast = testValues(bounds, samples, requirement, level);
  if (!isBelow(atLeast)) return atLeast;
  const stopped = bounds.filter((bound, at) => bound < values[at]).length;
  const objection: Objection = {
    reason: 'cut-short',
    problem: `${stopped} of ${formatCount(values.length, 'run')} stopped at the round limit, so ${statistic.outcome} is only a lower bound`,
    fix: adviseOnRoundLimit(samples),
  };
  return { verdict: 'undecided', isPromising: false, runsToDecide: null, objection };
}

/** On a disconnected graph, no round limit is high enough. */
function adviseOnRoundLimit(samples: readonly Sample[]): Message {
  if (samples.some(isDisconnected)) return msg`use ${setting({ connect: 'largest' })}`;
  return msg`raise ${setting('maxRounds')}`;
}

function testValues(
  values: readonly number[],
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
): Judgment {
  const { statistic } = requirement;
  const hasInfiniteMean = statistic.kind === 'mean' && values.includes(Infinity);
  if (hasInfiniteMean && isUpper(requirement))
    return { verdict: 'fails', isPromising: false, runsToDecide: null };
  if (hasInfiniteMean || values.some(Number.isNaN) || isTooFine(samples, requirement))
    return { verdict: 'undecided', isPromising: false, runsToDecide: null };
  if (poolsRuns(statistic)) return testDeliveries(samples, requirement, level);
  if (statistic.kind === 'rate')
    return decide(rateTest(samples, requirement), values.length, samples, level, true);
  if (statistic.kind === 'mean')
    return decide(meanTest(values, requirement, samples), values.length, samples, level);
  return decide(countTest(values, requirement), values.length, samples, level);
}

/** Tests a limit on pooled deliveries. A maximum needs no test: either a run exceeded the limit, or none did. */
function testDeliveries(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
): Judgment {
  const { kind, lessIsBetter } = requirement.statistic;
  const { counts, isWithin, objection, test } = checkDeadline(samples, requirement);
  const isPromising = isWithin === (isUpper(requirement) === lessIsBetter);
  if (objection) return { verdict: 'undecided', isPromising: false, runsToDecide: null, objection };
  if (kind === 'maximum') {
    const exceeding = counts.filter(({ late, pending }) => late > pending).length;
    return { verdict: isWithin ? 'meets' : 'fails', isPromising, runsToDecide: null, exceeding };
  }
  const { isExact, probability } = test();
  const isDecided: Test['isDecided'] = (runs) =>
    (isExact || runs >= MIN_RUNS_FOR_MEAN) && probability(runs) <= level;
  return decide({ isPromising, isDecided }, counts.length, samples, level);
}

/**
 * Returns the verdict of a test or, if it is undecided, the number of runs that would decide it.
 *
 * @param count the number of runs that have a value
 */
function decide(
  { isPromising, isDecided }: Test,
  count: number,
  samples: readonly Sample[],
  level: number,
  isRate = false,
): Judgment {
  if (isDecided(count, level))
    return { verdict: isPromising ? 'meets' : 'fails', isPromising, runsToDecide: null };
  let low = count;
  let high = MAX_RUNS + 1;
  while (high - low > 1) {
    const middle = Math.min(2 * low, Math.floor((low + high) / 2));
    if (isDecided(middle, level)) high = middle;
    else low = middle;
  }
  if (high > MAX_RUNS) return { verdict: 'undecided', isPromising, runsToDecide: null };
  const all = samples.flatMap(({ runs }) => runs).length;
  return {
    verdict: 'undecided',
    isPromising,
    // `high` counts only runs that have a value. Runs without a crash have no detection value but must still be
    // simulated, so scale `high` up to the total number of runs.
    runsToDecide: Math.ceil((high * all) / count),
    ...(isRate && { exposure: computeExposure(samples, high / all) }),
  };
}

/**
 * Computes the observed node-hours, and the node-hours and run duration needed for a verdict.
 *
 * @param factor the needed node-hours, as a multiple of the observed node-hours
 */
function computeExposure(samples: readonly Sample[], factor: number): Exposure {
  const runs = samples.flatMap((sample) => sample.runs);
  const nodeHours = runs.reduce((sum, run) => sum + run.node_hours!, 0);
  const duration = factor * runs[0].duration_ms!;
  // Crashed nodes accumulate no node-hours, so node-hours would not grow in proportion to the duration.
  const isShrinking = samples.flatMap(readFaults).some(({ fields }) => fields.rate);
  const isPossible = samples.every(isSteady) && !isShrinking && duration < MAX_TIME_MICROS / 2000;
  return {
    nodeHours,
    nodeHoursToDecide: factor * nodeHours,
    duration: isPossible ? duration : null,
  };
}

/**
 * Checks whether a limit on a share of nodes is too close to 0 or 1 to be tested. On large graphs, such a limit depends
 * on single nodes, but the stored shares are rounded too coarsely to show a single node.
 */
function isTooFine(samples: readonly Sample[], { statistic, limit }: Requirement): boolean {
  return (
    statistic.subject === 'reach' &&
    outcomeBounds(statistic).max === 1 &&
    statistic.kind !== 'share' &&
    Math.min(limit, 1 - limit) < 1 / SHARE_ROUNDING_NODE_COUNT &&
    samples.some(({ conditions }) => (conditions.nodes ?? 0) >= SHARE_ROUNDING_NODE_COUNT)
  );
}

interface Test {
  readonly isPromising: boolean;
  /**
   * Checks whether a sample of `runs` runs, with results like the observed ones, would decide the requirement at
   * significance `level`.
   */
  isDecided(runs: number, level: number): boolean;
}

/** With at least this many runs, the confidence interval of a rate needs no further small-sample correction. */
const MANY_RUNS = 200;

/**
 * Tests a rate. The verdict is decided once the one-sided confidence bound is on the same side of the limit as the
 * estimate.
 */
function rateTest(samples: readonly Sample[], requirement: Requirement): Test {
  const { statistic, limit } = requirement;
  const seen = eventsIn(samples, statistic);
  const { rate } = rateInterval(seen);
  const isBelow = rate < limit;
  return {
    isPromising: rate === limit || isBelow === isUpper(requirement),
    isDecided(runs, level) {
      // Model further runs as copies of the observed runs. If `runs` exceeds `MANY_RUNS`, each copy stands for several
      // runs. The copy's event count is then scaled so that it has the same variance as the total count of those runs.
      const copies = Math.ceil(Math.min(runs, MANY_RUNS) / seen.length);
      const runsPerCopy = runs / (copies * seen.length);
      const scaled = seen.map(({ events, exposure }) => ({
        events: runsPerCopy * rate * exposure + Math.sqrt(runsPerCopy) * (events - rate * exposure),
        exposure: runsPerCopy * exposure,
      }));
      const all = runs === seen.length ? seen : Array.from({ length: copies }, () => scaled).flat();
      const { low, high } = rateInterval(all, 1 - 2 * level);
      return isBelow ? high < limit : low > limit;
    },
  };
}

/**
 * Tests a limit on a share or a quantile. Such a limit means that a certain fraction of the runs must satisfy a
 * condition, so the exact binomial test applies.
 */
function countTest(values: readonly number[], requirement: Requirement): Test {
  const { statistic, limit } = requirement;
  const upper = isUpper(requirement);
  const isWithin = (value: number) => isWithinLimit(value, requirement);
  const [isGood, needed] =
    statistic.probability === null
      ? [(value: number) => value === (upper ? 0 : 1), upper ? 1 - limit : limit]
      : [isWithin, upper ? statistic.probability : 1 - statistic.probability];
  const good = values.filter(isGood).length;
  const isPromising = good / values.length >= needed;
  const [hits, share] = isPromising ? [good, needed] : [values.length - good, 1 - needed];
  return {
    isPromising,
    isDecided: (runs, level) =>
      binomialTail(Math.floor((hits * runs) / values.length), runs, share) <= level,
  };
}

/** Checks whether the test of a mean allows for any possible run. Without chance, no run is rare, except for a share. */
export function isExact(samples: readonly Sample[], requirement: Requirement): boolean {
  if (assumesNoOutliers(requirement)) return false;
  return requirement.statistic.dimension === 'share' || samples.some(hasChance);
}

/**
 * Tests a limit on a mean. A valid test needs a bound on the individual values. Unless the outcome has a ceiling, the
 * bound is assumed: take the most extreme run or the limit, whichever is further out, and add a margin. The margin is
 * the larger of the observed range and `estimateOutlierMargin`.
 */
function meanTest(
  values: readonly number[],
  requirement: Requirement,
  samples: readonly Sample[],
): Test {
  const center = mean(values);
  const isPromising =
    center === requirement.limit || center < requirement.limit === isUpper(requirement);
  const sign = isPromising === isUpper(requirement) ? 1 : -1;
  const signed = values.map((value) => sign * value).sort((a, b) => a - b);
  const limit = sign * requirement.limit;
  const { statistic } = requirement;
  const bound = sign === 1 ? findCeiling(samples, statistic) : -outcomeBounds(statistic).min;
  // No run can lie beyond such a limit, so there is nothing to test.
  if (!assumesNoOutliers(requirement) && limit >= bound) {
    const isWithin = isWithinLimit(center, requirement);
    return { isPromising: isWithin, isDecided: () => isWithin || !samples.some(hasChance) };
  }
  if (isExact(samples, requirement)) {
    const exact = boundedMeanTest(signed, limit, bound);
    return { isPromising, isDecided: (runs, level) => exact(runs) <= level };
  }
  const lowest = signed[0];
  const highest = signed.at(-1)!;
  // If all runs are 0, allow for one event. `checkScale` objects where 1 has no such meaning.
  const margin =
    Math.max(highest - lowest, estimateOutlierMargin(samples, requirement, center, sign)) || 1;
  const test = boundedMeanTest(signed, limit, Math.min(bound, Math.max(highest, limit) + margin));
  return {
    isPromising,
    isDecided: (runs, level) => runs >= MIN_RUNS_FOR_MEAN && test(runs) <= level,
  };
}
