/** Parses requirements, and tests whether a set of runs meets them. */

import { distinctMessages, type Message, msg, setting } from '../../../../base/errors/index.ts';
import { parseAmount } from '../../../../base/schema/units.ts';
import {
  binomialTail,
  boundedMeanTest,
  mean,
  rateInterval,
  surroundingEdges,
} from '../../../../base/statistics/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { MAX_TIME_MICROS } from '../../../../model/time/settings.ts';
import { describeBadEnd, listBadEnds } from '../../../../simulation/evidence/bad-ends.ts';
import { countEvidence } from '../../../../simulation/evidence/evidence.ts';
import { isSteady, readFaults } from '../../../../simulation/evidence/faults.ts';
import {
  type Evidence,
  sumEvidence,
  type Verdict,
} from '../../../../simulation/evidence/verdict.ts';
import type { OutcomeDimension, Trait } from '../../../../simulation/record/outcome-declaration.ts';
import { hasOutcome, OUTCOME, type OutcomeName } from '../../../../simulation/record/outcomes.ts';
import { settingAmount } from '../../../answer/format.ts';
import type { Accepted, Objection } from '../../data/claim.ts';
import { estimate, estimateText, eventsIn } from '../../data/estimate.ts';
import { isShareOfReach } from '../../data/left-out.ts';
import { isVacuous, observe } from '../../data/observe.ts';
import { isDeliveryTime, poolsRuns, readResolution, withDeadline } from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import {
  defaultStatistic,
  findCeiling,
  hasCeiling,
  isDisconnected,
  type Kinds,
  lowerBoundsIn,
  outcomeBounds,
  parseStatistic,
  questionError,
  RUN_AGAIN,
  SHARE_ROUNDING_NODE_COUNT,
  type Statistic,
  valuesIn,
} from '../../data/statistic.ts';
import { countLeftBehind } from '../../data/support/holdings.ts';
import { findProvisos, type Proviso } from '../../data/support/scope.ts';
import { hasTrait } from '../../data/traits.ts';
import { findObjection } from '../findings/support.ts';
import { checkDeadline, describeExceeding, type Limit } from './deadline.ts';
import { estimateOutlierMargin, findMissingScale, hasChance } from './scale.ts';

/** A limit that a user has asked for. */
export interface Requirement extends Limit {
  /** The requirement as users write it: "rounds<=20". */
  readonly text: string;
  /**
   * The outcome that the limit must hold for too. Set if the named outcome is a mean, although its name does not say
   * so, and the user did not write `:mean`.
   */
  readonly counterpart?: string;
  /** Set if the user wrote `:mean`, and so accepts that single runs miss the limit. */
  readonly isExplicitMean?: true;
}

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
 * Parses a requirement such as "rounds:p99<=20" or "delivery_p99_ms<=0.5s".
 *
 * @throws GossipError `input` if the text does not have this form, or if no number of runs could show that the
 * requirement is met
 */
export function parseRequirement(given: string, kinds: Kinds = []): Requirement {
  const reject = (why: Message) => questionError('require', given, why);
  const [, name, sign, number] = /^([^<>=]+)([<>]=?)([^<>=]+)$/.exec(given.trim()) ?? [];
  if (name === undefined) {
    throw reject(
      msg`write an outcome, then <= or >=, then a limit, as in ${setting({ require: 'rounds<=20' })} or ${setting({ require: 'reached_all>=0.99' })}`,
    );
  }
  const statistic = parseStatistic(name.trim(), 'require', kinds);
  const relation = sign as Requirement['relation'];
  const limit = parseLimit(number, statistic);
  const { min, max } = outcomeBounds(statistic);
  if (!Number.isFinite(limit) || limit < min || limit > max) {
    const range = max === 1 ? ' from 0 to 1, such as 0.99' : min === 0 ? ' of at least 0' : '';
    const example = UNIT_PARSERS[statistic.dimension]?.example;
    throw reject(
      `the limit must be a number${range}${example ? `, optionally with a unit, such as ${example}` : ''}`,
    );
  }
  const isAverage = statistic.kind === 'mean' && statistic.subject !== 'counter';
  const counterpart = isAverage ? OUTCOME[statistic.outcome as OutcomeName]?.replacedBy : undefined;
  const isExplicit = counterpart !== undefined && name.includes(':');
  const requirement: Requirement = {
    statistic: isShareOfReach(statistic) ? { ...statistic, countsLeftOut: true } : statistic,
    relation,
    limit,
    text: `${statistic.name}${isExplicit ? ':mean' : ''}${relation}${limit}`,
    ...(counterpart !== undefined && !isExplicit && { counterpart }),
    ...(statistic.kind === 'mean' && name.includes(':') && { isExplicitMean: true }),
  };
  if (statistic.kind === 'maximum' && !isUpper(requirement))
    throw reject(
      `a maximum grows with the number of runs, so it takes only an upper limit; use <=, or ${statistic.name}:median`,
    );
  const [best, worst] = isUpper(requirement) ? [min, max] : [max, min];
  if (limit === worst && relation.endsWith('='))
    throw reject(
      `every possible run meets this requirement; use ${isUpper(requirement) ? '>=' : '<='}, or another limit`,
    );
  if (limit === best && (statistic.kind !== 'quantile' || !relation.endsWith('='))) {
    throw reject(
      msg`no number of runs can prove this requirement, since a further run could still violate it; allow a margin, as in '${achievableExample(statistic)}'${suggestCheck(statistic)}`,
    );
  }
  return requirement;
}

function achievableExample({ outcome, kind, subject, lessIsBetter, dimension }: Statistic): string {
  if (kind === 'rate') return `${outcome}<0.001`;
  if (subject === 'reach') return 'reached_all>=0.99';
  return lessIsBetter ? `${outcome}<${dimension === 'share' ? 0.1 : 1}` : `${outcome}>=0.999`;
}

/** Names the check that demands perfection of the runs at hand. Only timed protocols have checks. */
function suggestCheck(statistic: Statistic): Message {
  const { subject } = statistic;
  const isAboutItems =
    subject.startsWith('delivery') ||
    subject === 'holdings' ||
    hasTrait(statistic, 'vacuous', 'measures forgetting');
  const isAboutViews =
    ['detection', 'leaves', 'agreement', 'alarms', 'overlay'].includes(subject) ||
    hasTrait(statistic, 'time average', 'measures split');
  if (!isAboutItems && !isAboutViews) return '';
  const [check, state] = isAboutItems
    ? ['delivery', 'every item delivered']
    : ['views', 'the right views'];
  return `, or use "gossip run --check ${check}" to test that each run of a timed protocol ends with ${state}`;
}

const UNIT_PARSERS: Partial<
  Record<OutcomeDimension, { example: string; read(text: string): number | null }>
> = {
  time: { example: '0.5s', read: (text) => (parseAmount(text, 'duration') ?? Number.NaN) / 1000 },
  bytes: { example: '2kB', read: (text) => parseAmount(text, 'size') },
  'byte rate': { example: '2kB/s', read: (text) => parseAmount(text.replace(/\/s$/, ''), 'size') },
  share: { example: '99.9%', read: (text) => Number(text.replace(/(?<=\d) ?%$/, 'e-2')) },
};

/** Parses a limit and converts it to the unit of its outcome. Returns NaN if the text is not a valid limit. */
function parseLimit(text: string, { dimension }: Statistic): number {
  return Number.isNaN(Number(text))
    ? (UNIT_PARSERS[dimension]?.read(text.trim()) ?? Number.NaN)
    : Number(text);
}

/** Checks whether a requirement sets an upper limit. */
export function isUpper({ relation }: Requirement): boolean {
  return relation.startsWith('<');
}

/** Checks whether a value is within a limit. */
export function isWithinLimit(value: number, requirement: Requirement): boolean {
  const { limit, relation } = requirement;
  return value === limit ? relation.endsWith('=') : value < limit === isUpper(requirement);
}

/**
 * Checks whether the test of a requirement has to assume that there are no extreme outliers. Only tests of pooled
 * deliveries and of some means need this assumption. All other tests are either exact or test a rate.
 */
export function assumesNoOutliers({ statistic }: Requirement): boolean {
  // A delivered share lies between 0 and 1, but is treated as unbounded here. Without the assumption about outliers,
  // showing 99.9 % delivery would take thousands of runs that all deliver everything.
  const isUnbounded = !hasCeiling(statistic) || hasTrait(statistic, 'delivered share');
  return statistic.kind === 'pooled' || (statistic.kind === 'mean' && isUnbounded);
}

/**
 * Tests a requirement on the runs of the given samples. The verdicts `meets` and `fails` each come from a one-sided
 * test.
 *
 * @param level the significance level of each of the two tests
 * @param accepts see `findAccepted`
 */
export function evaluateRequirement(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  accepts: Accepted = findAccepted([requirement]),
): Judgment {
  const judgment = testRequirement(samples, requirement, level);
  const { isPromising } = judgment;
  const { statistic, limit } = requirement;
  const side = isPromising === isUpper(requirement) ? { below: limit } : { above: limit };
  // A value that is unknown shows no failure either, so look for the evidence that it lacks.
  const isPass = isPromising || valuesIn(samples, statistic).every(Number.isNaN);
  const claim = { ...statistic, ...side, accepts, isPass };
  const found = findObjection(samples, claim);
  // If the runs suit the question but a mean is biased, the counterpart's number says more than a reason does.
  const isBiased = isPromising && (found === null || MEANS_ONLY.includes(found.reason));
  const objection =
    (isBiased ? checkCounterpart(samples, requirement, level, accepts) : null) ??
    found ??
    judgment.objection ??
    checkScale(samples, requirement) ??
    checkVacuousRuns(samples, requirement, level, judgment) ??
    checkResolution(samples, requirement, level, judgment);
  if (objection) return { verdict: 'undecided', isPromising, runsToDecide: null, objection };
  const isCatchUp = statistic.subject === 'holdings' && statistic.dimension === 'time';
  if (judgment.verdict === 'fails' && isCatchUp) {
    const leftBehind = samples.reduce((sum, sample) => sum + countLeftBehind(sample, limit), 0);
    return { ...judgment, leftBehind };
  }
  if (judgment.verdict !== 'meets') return judgment;
  const observations = samples.map((sample) => observe(sample, claim));
  const provisos = distinctMessages(
    listProvisos(samples, requirement, accepts).map(({ text }) => text),
  );
  return {
    ...judgment,
    ...(samples[0].timedKind && { evidence: sumEvidence(observations.map(countEvidence)) }),
    ...(provisos.length > 0 && { provisos }),
  };
}

/** Returns the caveats for a requirement that the samples meet. */
export function listProvisos(
  samples: readonly Sample[],
  { statistic, counterpart }: Requirement,
  accepts: Accepted,
): Proviso[] {
  const observations = samples.map((sample) => observe(sample, { ...statistic, accepts }));
  const all = { ...observations[0], runs: observations.flatMap(({ runs }) => runs) };
  const isMean = statistic.kind === 'mean' && counterpart === undefined;
  return [
    ...listBadEnds(all).map((end) => ({ topic: end, text: describeBadEnd(all, end) })),
    ...samples.flatMap((sample) => findProvisos(sample, statistic, isMean)),
  ];
}

/** Returns the shortcomings that these requirements accept, because they say how much of them is acceptable. */
export function findAccepted(requirements: readonly Requirement[]): Accepted {
  const limited = requirements
    .filter((requirement) => isUpper(requirement) === requirement.statistic.lessIsBetter)
    .map(({ statistic }) => statistic);
  const hasLimitOn = (trait: Trait) => limited.some((statistic) => hasTrait(statistic, trait));
  const limitsReach = requirements.some(({ statistic }) => statistic.subject === 'reach');
  return {
    misses:
      limitsReach ||
      hasLimitOn('measures misses') ||
      limited.some(({ subject }) => subject === 'delivery share'),
    split: hasLimitOn('measures split'),
    wrongValue: limitsReach || hasLimitOn('measures error'),
    forgetting: hasLimitOn('measures forgetting'),
  };
}

/** Objects if the test of a mean has to assume a bound, and the runs give no scale for it. */
function checkScale(samples: readonly Sample[], requirement: Requirement): Objection | null {
  const { statistic } = requirement;
  if (statistic.kind !== 'mean' || !assumesNoOutliers(requirement)) return null;
  return findMissingScale(samples, statistic, isUpper(requirement) ? 'p95' : 'p5');
}

/** Objects if a limit is met only thanks to runs that count as complete because no delivery was expected. */
function checkVacuousRuns(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  { verdict }: Judgment,
): Objection | null {
  if (verdict !== 'meets' || !hasTrait(requirement.statistic, 'vacuous')) return null;
  const vacuous = samples.flatMap(({ runs }) => runs.filter(isVacuous)).length;
  const others = samples.map((sample) => ({
    ...sample,
    runs: sample.runs.filter((run) => !isVacuous(run)),
  }));
  if (vacuous === 0 || testRequirement(others, requirement, level).verdict === 'meets') return null;
  return {
    reason: 'nothing-owed',
    problem: `nothing was owed in ${formatCount(vacuous, 'run')}, and the others alone do not show that the limit is met`,
    fix: 'let a node other than the source stay up in every run',
  };
}

/** Objects if a verdict would not hold with every delivery time off by the resolution of sparse reads. */
function checkResolution(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  { verdict, isPromising }: Judgment,
): Objection | null {
  const resolution = Math.max(...samples.map(readResolution));
  if (resolution === 0) return null;
  const { statistic, limit } = requirement;
  const isBelow = isPromising === isUpper(requirement);
  let worst: Judgment;
  if (isDeliveryTime(statistic)) {
    const moved = { ...requirement, limit: isBelow ? limit - resolution : limit + resolution };
    worst = testRequirement(samples, moved, level);
  } else if (hasTrait(statistic, 'deadline') && isBelow) {
    // The share counts only what was surely in time, so its upper bound has a deadline that is two resolutions later.
    const [, later] = surroundingEdges(Number(samples[0].settings.deadline_ms) + 2 * resolution);
    worst = testRequirement(withDeadline(samples, later), requirement, level);
  } else return null;
  if (worst.verdict === verdict && worst.isPromising === isPromising) return null;
  return {
    reason: 'sparse-reads',
    problem: `delivery times are known to within ${settingAmount(resolution, 'ms')}, which is too coarse for this limit`,
    fix: msg`lower ${setting('readInterval')}, or read after every event with ${setting({ readInterval: '0ms' })}`,
  };
}

const MEANS_ONLY: readonly Objection['reason'][] = ['incomplete', 'diluted'];

/** Objects if a mean meets a limit, but the outcome that its name suggests does not, or was not recorded. */
function checkCounterpart(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  accepts: Accepted,
): Objection | null {
  const { statistic: mean, counterpart, ...limit } = requirement;
  const isRate = mean.subject === 'traffic rate';
  // Without items to publish, a run has no idle tail, so both rates are the same.
  const isSame = ({ timedKind }: Sample) => !timedKind!.isBroadcast || timedKind!.isWithoutItems;
  if (counterpart === undefined || (isRate && samples.every(isSame))) return null;
  const valueText = (statistic: Statistic) =>
    estimateText(
      {
        ...estimate(samples, statistic),
        interval: null,
        isAlike: false,
        ...(statistic === mean && { delivered: undefined }),
      },
      statistic,
    );
  const lead = `${mean.name} is ${valueText(mean)}, but that is a mean over ${isRate ? 'the whole run' : 'items'}`;
  const orMean = `or limit the mean with ${mean.name}:mean`;
  if (!samples.every((sample) => hasOutcome(sample, counterpart))) {
    const problem = `${lead}, and these runs did not record ${counterpart}`;
    return { reason: 'averaged', problem, fix: msg`${RUN_AGAIN}, ${orMean}` };
  }
  const statistic = defaultStatistic(OUTCOME[counterpart as OutcomeName]);
  if (isRate && valuesIn(samples, statistic).every(Number.isNaN)) {
    const problem = `${lead}, in which all items are published at once`;
    return { reason: 'averaged', problem, fix: `limit bytes_per_item instead, ${orMean}` };
  }
  const judgment = evaluateRequirement(samples, { ...limit, statistic }, level, {
    ...accepts,
    misses: true,
  });
  if (judgment.isPromising) return judgment.objection ?? null;
  const { exceeding } = judgment;
  const runs = valuesIn(samples, statistic).length;
  const count = exceeding ? `, and ${describeExceeding(exceeding, runs)} the limit` : '';
  return {
    reason: 'averaged',
    problem: `${lead}: ${counterpart} is ${valueText(statistic)}${count}`,
    fix: `limit ${counterpart} instead, ${orMean}`,
  };
}

/**
 * A run that was stopped at the round limit may end anywhere from its lower bound to the outcome's ceiling, or to
 * infinity. A verdict must hold either way, so each of the two can show only one side of a limit.
 */
function testRequirement(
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
