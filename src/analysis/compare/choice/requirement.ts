/** What `--require` says, and whether some runs show that it is met. */

import { inputError, quoted } from '../../../base/errors/index.ts';
import { amountOf } from '../../../base/schema/units.ts';
import {
  binomialTail,
  boundedMeanTest,
  mean,
  rateInterval,
} from '../../../base/statistics/index.ts';
import { LONGEST_TIME } from '../../../model/time/settings.ts';
import type { OutcomeDimension } from '../../../simulation/record/outcome-declaration.ts';
import { isSteady } from '../../results/faults.ts';
import { eventsIn } from '../estimate.ts';
import type { Sample } from '../samples.ts';
import {
  boundsOf,
  type Kinds,
  type Statistic,
  statisticOf,
  UNSEEN_NODE,
  valuesIn,
} from '../statistic.ts';
import type { Objection } from '../support/claim.ts';
import { findProvisos } from '../support/scope.ts';
import { findObjection } from '../support/support.ts';

/** A limit for the true value of a statistic. */
export interface Requirement {
  readonly statistic: Statistic;
  readonly relation: '<=' | '<' | '>=' | '>';
  readonly limit: number;
  /** As users write it: "rounds<=20". */
  readonly text: string;
}

/** What runs show about requirements. */
export type Verdict = 'meets' | 'undecided' | 'fails';

/** What runs show about one requirement. */
export interface Evidence {
  readonly verdict: Verdict;
  /** Whether the runs are on the right side of the limit, significantly or not. */
  readonly isPromising: boolean;
  /** If undecided: the number of runs that would decide if they were like these; null: over a million, or unknown. */
  readonly runsToDecide: number | null;
  /** Only for a rate with `runsToDecide`. */
  readonly exposure?: Exposure;
  /** Why no number of such runs would decide; absent: they test the requirement. */
  readonly objection?: Objection;
  /** If it is met: clauses that say on what in the workload that depends; absent: none. */
  readonly provisos?: readonly string[];
}

/** How long runs have watched for the events of a rate, and how long would decide about its limit. */
export interface Exposure {
  readonly nodeHours: number;
  readonly nodeHoursToDecide: number;
  /** The duration in milliseconds with which as many runs as now have these; null: it would change the rate, or is too long. */
  readonly duration: number | null;
}

/** With fewer runs, their range says too little about how far further runs may stray. */
const FEWEST_FOR_MEAN = 10;
const MOST_RUNS = 1_000_000;

/**
 * Parses a requirement such as "rounds:p99<=20" or "p99_ms<=0.5s".
 *
 * @throws GossipError `input` if the text is not of this form, or if no runs could show that it is met
 */
export function requirementOf(given: string, kinds: Kinds = []): Requirement {
  const refuse = (why: string) => inputError(`--require ${quoted(given)}: ${why}`);
  const [, name, sign, number] = /^([^<>=]+)([<>]=?)([^<>=]+)$/.exec(given.trim()) ?? [];
  if (name === undefined) {
    throw refuse(
      "write one outcome, <= or >=, and a limit, in quotes for the shell: 'rounds<=20' or 'reached_all>=0.99'",
    );
  }
  const statistic = statisticOf(name.trim(), '--require', kinds);
  const [relation, limit] = [sign as Requirement['relation'], limitOf(number, statistic)];
  const { min, max } = boundsOf(statistic);
  if (!Number.isFinite(limit) || limit < min || limit > max) {
    const range = max === 1 ? ' from 0 to 1, such as 0.99' : min === 0 ? ' of at least 0' : '';
    const example = WITH_UNITS[statistic.dimension]?.example;
    throw refuse(
      `the limit must be a number${range}${example ? `, or one with a unit, such as ${example}` : ''}`,
    );
  }
  const requirement = { statistic, relation, limit, text: `${statistic.name}${relation}${limit}` };
  const [best, worst] = isUpper(requirement) ? [min, max] : [max, min];
  if (limit === worst && relation.endsWith('='))
    throw refuse(`all runs meet this; use ${isUpper(requirement) ? '>=' : '<='}, or another limit`);
  if (limit === best && (statistic.kind !== 'quantile' || !relation.endsWith('='))) {
    throw refuse(
      `no number of runs can show this, since the next run may differ; leave some room, as in '${roomyExample(statistic)}'`,
    );
  }
  return requirement;
}

function roomyExample({ outcome, kind, subject, lessIsBetter, dimension }: Statistic): string {
  if (kind === 'rate') return `${outcome}<0.001`;
  if (subject === 'reach') return 'reached_all>=0.99';
  return lessIsBetter ? `${outcome}<${dimension === 'share' ? 0.1 : 1}` : `${outcome}>=0.999`;
}

/** By dimension: how a limit with a unit is read. */
const WITH_UNITS: Partial<
  Record<OutcomeDimension, { example: string; read(text: string): number | null }>
> = {
  time: { example: '0.5s', read: (text) => (amountOf(text, 'duration') ?? Number.NaN) / 1000 },
  bytes: { example: '2kB', read: (text) => amountOf(text, 'size') },
  'byte rate': { example: '2kB/s', read: (text) => amountOf(text.replace(/\/s$/, ''), 'size') },
  share: { example: '99.9%', read: (text) => Number(text.replace(/(?<=\d) ?%$/, 'e-2')) },
};

/** Returns a limit in the unit of its outcome; NaN if it is none. */
function limitOf(text: string, { dimension }: Statistic): number {
  return Number.isNaN(Number(text))
    ? (WITH_UNITS[dimension]?.read(text.trim()) ?? Number.NaN)
    : Number(text);
}

/** Checks whether a requirement sets an upper limit. */
export function isUpper({ relation }: Requirement): boolean {
  return relation.startsWith('<');
}

/** Checks whether a requirement is tested under an assumption on how far runs stray. The others are exact, or of a rate. */
export function isAssuming({ statistic }: Requirement): boolean {
  // Without it, showing that 99.9 % are delivered would take thousands of runs that miss nothing.
  const isUnbounded = boundsOf(statistic).max === Infinity || statistic.outcome === 'delivered';
  return statistic.kind === 'mean' && isUnbounded;
}

/**
 * Tests a requirement on the runs of some samples, with a one-sided test for each verdict.
 *
 * @param level the probability with which each of the verdicts `meets` and `fails` may be wrong
 * @param acceptsMisses whether another requirement says how much must be delivered
 */
export function evidenceOf(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  acceptsMisses = false,
): Evidence {
  const evidence = testRequirement(samples, requirement, level);
  const { isPromising } = evidence;
  const { statistic, limit } = requirement;
  const side = isPromising === isUpper(requirement) ? { below: limit } : { above: limit };
  const objection = findObjection(samples, { ...statistic, ...side, acceptsMisses });
  if (objection) return { verdict: 'undecided', isPromising, runsToDecide: null, objection };
  const provisos =
    evidence.verdict === 'meets'
      ? samples.flatMap((sample) => findProvisos(sample, statistic))
      : [];
  return provisos.length === 0 ? evidence : { ...evidence, provisos: [...new Set(provisos)] };
}

function testRequirement(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
): Evidence {
  const values = valuesIn(samples, requirement.statistic);
  const isMean = requirement.statistic.kind === 'mean';
  const isEndless = isMean && values.includes(Infinity);
  if (isEndless || values.some(Number.isNaN) || isTooFine(samples, requirement)) {
    const verdict = isEndless && isUpper(requirement) ? 'fails' : 'undecided';
    return { verdict, isPromising: false, runsToDecide: null };
  }
  const isRate = requirement.statistic.kind === 'rate';
  const { isPromising, isDecided } = isRate
    ? rateTest(samples, requirement)
    : isMean
      ? meanTest(values, requirement, samples)
      : countTest(values, requirement);
  if (isDecided(values.length, level))
    return { verdict: isPromising ? 'meets' : 'fails', isPromising, runsToDecide: null };
  let [low, high] = [values.length, MOST_RUNS + 1];
  while (high - low > 1) {
    const middle = Math.min(2 * low, Math.floor((low + high) / 2));
    if (isDecided(middle, level)) high = middle;
    else low = middle;
  }
  if (high > MOST_RUNS) return { verdict: 'undecided', isPromising, runsToDecide: null };
  const all = samples.flatMap(({ runs }) => runs).length;
  return {
    // Runs without a crash have no value, but must be played too.
    ...{ verdict: 'undecided', isPromising, runsToDecide: Math.ceil((high * all) / values.length) },
    ...(isRate && { exposure: exposureOf(samples, high / all) }),
  };
}

/** @param factor how many times as many node-hours would decide */
function exposureOf(samples: readonly Sample[], factor: number): Exposure {
  const runs = samples.flatMap((sample) => sample.runs);
  const nodeHours = runs.reduce((sum, run) => sum + run.node_hours!, 0);
  const duration = factor * runs[0].duration_ms!;
  // Crashed nodes add no hours, so longer runs would not have proportionally more.
  const isShrinking = samples.some(({ settings }) => settings.crash_rate);
  const isPossible = samples.every(isSteady) && !isShrinking && duration < LONGEST_TIME / 2000;
  return {
    nodeHours,
    nodeHoursToDecide: factor * nodeHours,
    duration: isPossible ? duration : null,
  };
}

/** Checks whether a limit on a share of nodes depends on single nodes that rounded rows do not show. */
function isTooFine(samples: readonly Sample[], { statistic, limit }: Requirement): boolean {
  return (
    statistic.subject === 'reach' &&
    statistic.kind !== 'share' &&
    Math.min(limit, 1 - limit) < 1 / UNSEEN_NODE &&
    samples.some(({ conditions }) => (conditions.nodes ?? 0) >= UNSEEN_NODE)
  );
}

interface Test {
  readonly isPromising: boolean;
  /** Checks whether this number of such runs shows, at a significance level, that they are on the true side of the limit. */
  isDecided(runs: number, level: number): boolean;
}

/** With this many runs, their number no longer widens the interval of a rate. */
const MANY_RUNS = 200;

/** A rate is on one side of a limit if its one-sided bound is. */
function rateTest(samples: readonly Sample[], requirement: Requirement): Test {
  const { statistic, limit } = requirement;
  const seen = eventsIn(samples, statistic);
  const { rate } = rateInterval(seen);
  const isBelow = rate < limit;
  return {
    isPromising: rate === limit || isBelow === isUpper(requirement),
    isDecided(runs, level) {
      // Copies of the runs stand for further ones. Beyond many, each stands for several, with the variance of their sum.
      const copies = Math.ceil(Math.min(runs, MANY_RUNS) / seen.length);
      const each = runs / (copies * seen.length);
      const scaled = seen.map(({ events, exposure }) => ({
        events: each * rate * exposure + Math.sqrt(each) * (events - rate * exposure),
        exposure: each * exposure,
      }));
      const all = runs === seen.length ? seen : Array.from({ length: copies }, () => scaled).flat();
      const { low, high } = rateInterval(all, 1 - 2 * level);
      return isBelow ? high < limit : low > limit;
    },
  };
}

/** Shares and quantiles say that some share of the runs is good: the binomial test decides this exactly. */
function countTest(values: readonly number[], requirement: Requirement): Test {
  const { statistic, relation, limit } = requirement;
  const upper = isUpper(requirement);
  const isWithin = (value: number) =>
    value === limit ? relation.endsWith('=') : value < limit === upper;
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

/**
 * No test of a mean is valid without a bound on the values. Shares of nodes have one. For other
 * outcomes, it is taken to lie beyond the runs and the limit by the range of the runs, or by `strayOf`.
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
  const { min, max } = boundsOf(requirement.statistic);
  const bound = sign === 1 ? max : -min;
  if (!isAssuming(requirement)) {
    const exact = boundedMeanTest(signed, limit, bound);
    return { isPromising, isDecided: (runs, level) => exact(runs) <= level };
  }
  const [least, most] = [signed[0], signed.at(-1)!];
  const reach = Math.max(most - least, strayOf(samples, requirement, center, sign)) || 1;
  const test = boundedMeanTest(signed, limit, Math.min(bound, Math.max(most, limit) + reach));
  return {
    isPromising,
    isDecided: (runs, level) => runs >= FEWEST_FOR_MEAN && test(runs) <= level,
  };
}

/** Returns how far a rare run may stray, up (1) or down (-1), even if the runs so far are all alike. */
function strayOf(
  samples: readonly Sample[],
  { statistic, limit }: Requirement,
  center: number,
  sign: number,
): number {
  const wait = sign === 1 ? Math.max(...samples.map(longestWait)) : 1;
  if (statistic.outcome === 'delivered') return 1 - limit;
  const rounds = samples.flatMap(({ runs }) => runs.flatMap((run) => run.num_rounds ?? []));
  if (rounds.length > 0) return (wait * Math.abs(center)) / Math.max(1, mean(rounds));
  // A tenth is about what one more hop adds.
  return Math.max(Math.abs(center) / 10, statistic.dimension === 'time' ? wait : 0);
}

/**
 * Returns the rounds or milliseconds for which a fault may hold up a rare run, at least 1. Of random lengths, it takes 3
 * times the mean.
 */
function longestWait({ settings }: Sample): number {
  const of = (name: string) => Number(settings[name] ?? settings[`${name}_ms`] ?? 0);
  return Math.max(
    1,
    ...['crash_recover', 'churn_pause_mean'].map((name) => 3 * of(name)),
    ...['pause_length', 'slow_delay'].map(of),
    ...['pause', 'partition', 'restart'].map((fault) => of(`${fault}_until`) - of(`${fault}_from`)),
  );
}
