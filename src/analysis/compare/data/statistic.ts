/** The catalog of statistics: the outcomes that runs can have, their default summaries, and their values. */

import { hasEndingFault, hasFault, hasReturns } from '../../../simulator/evidence/faults.ts';
import { readWorkload } from '../../../simulator/evidence/timeline.ts';
import { canDieOut } from '../../../simulator/model/setting-values.ts';
import type {
  MissingValues,
  OutcomeDeclaration,
  OutcomeDimension,
  Subject,
} from '../../../simulator/record/outcome-declaration.ts';
import {
  hasOutcome,
  isAtRoundLimit,
  isPooled,
  isTimedRow,
  namedOutcomes,
  OUTCOME,
  OUTCOMES,
  type OutcomeName,
  type RunOutcome,
  TIMED_OUTCOME_LIST,
  UNRESERVED,
} from '../../../simulator/record/outcomes.ts';
import { outcomesOfProtocol } from '../../../simulator/record/timed-outcomes.ts';
import type { Experiment, StatisticKind } from './claim.ts';
import { extendToWholeGraph } from './left-out.ts';
import { countExpected } from './pooled.ts';
import type { ComparedRun, Sample } from './samples.ts';
import { countedRuns, isStalledFor } from './stalled.ts';
import { hasTrait, type StatisticOutcome } from './traits.ts';

/** An outcome together with the way it is summarized over runs. Plain JSON. */
export interface Statistic {
  /** The name as users write it: "rounds", "rounds:p90", "reached_all". */
  readonly name: string;
  /** The part of the name before the colon. */
  readonly outcome: StatisticOutcome;
  readonly kind: StatisticKind;
  /** The probability of a quantile over runs or over deliveries, such as 0.9 for p90. Null for other statistics. */
  readonly probability: number | null;
  /** The axis label: "mean rounds". */
  readonly label: string;
  /** The subject of a sentence, in the singular: "mean number of rounds". */
  readonly noun: string;
  /** The definition of the outcome for a single run. */
  readonly definition: string;
  readonly dimension: OutcomeDimension;
  readonly unit: string;
  readonly subject: Subject;
  readonly lessIsBetter: boolean | null;
  /** Number of decimals in texts. */
  readonly decimals: number;
  readonly missing?: Pick<MissingValues, 'policy' | 'reason'>;
  /** Sentences with the protocols' caveats about the outcome. Absent if there are none. */
  readonly caveats?: readonly string[];
  /** Set if the nodes outside the simulated component count as not reached, as they do in a limit. */
  readonly countsLeftOut?: true;
}

/** The definition of an outcome, and how to read or derive its value from a run's stored row. */
interface Source extends Omit<OutcomeDeclaration, 'type' | 'traits'> {
  readonly type?: OutcomeDeclaration['type'];
  /** Whether each run's value is 1 or 0, so that the mean is a share of runs. */
  readonly isShare?: true;
  /**
   * Returns a run's measured value. Returns null if the run's row has no value, and undefined if the outcome does not
   * exist for the run.
   */
  read(run: ComparedRun, experiment: Experiment): number | null | undefined;
}

function createSource(outcome: RunOutcome): Source {
  const { name, subject, implied, derive } = outcome;
  return {
    ...outcome,
    read(run, experiment) {
      if (subject !== 'counter' && !hasOutcome(experiment, name)) {
        const expected = derive && countExpected(experiment, run);
        const { isBroadcast = false } = experiment.timedKind ?? {};
        return expected && derive(expected, isBroadcast && hasReturns(experiment));
      }
      return run[name] === undefined && !isTimedRow(run)
        ? (implied?.(run) ?? undefined)
        : run[name];
    },
  };
}

/** Returns the name that statistics use for an outcome. */
export function statisticName({ name }: Pick<RunOutcome, 'name'>): string {
  return name === 'num_rounds' ? 'rounds' : name;
}

const namedSources = (outcomes: readonly RunOutcome[]) =>
  outcomes.map((outcome): [string, Source] => [statisticName(outcome), createSource(outcome)]);

/** On graphs with at least this many nodes, one node's share is so small that it rounds to 0 in stored rows. */
export const SHARE_ROUNDING_NODE_COUNT = 2 * 10 ** OUTCOME.reached.storedDecimals!;

/**
 * Checks whether all nodes hold the final value at the end of a run. Returns null if the stored row cannot determine
 * this.
 */
function reachesAll(run: ComparedRun, experiment: Experiment): boolean | null {
  const { conditions, settings } = experiment;
  const { reached = OUTCOME.reached.implied!(run), converged, time100, useful } = run;
  const { nodes } = conditions;
  if (reached !== 1 || (nodes ?? 0) < SHARE_ROUNDING_NODE_COUNT) return reached === 1;
  if (run.final_size !== undefined && !hasReturns(experiment)) return run.final_size === nodes;
  if (time100 === null || run.cut_off) return false;
  // With these faults, the result is unknown: nodes that are down are not required to agree, and may have forgotten the
  // value.
  if (hasFault(experiment, 'crash', 'churn', 'pause')) return null;
  if (time100 !== undefined) return true;
  if (!canDieOut(settings) && (settings.until_coverage ?? settings.until_fixed) === undefined)
    return converged;
  const { source, sources, schedule, aggregate } = settings;
  // If a received rumor takes effect immediately, each node is informed by exactly one useful exchange. The number of
  // useful exchanges then shows whether all nodes were reached.
  const isCounted = schedule !== 'synchronous' && aggregate !== 'mean' && useful !== null;
  if (!isCounted || source === undefined || `${source}`.includes(',')) return null;
  return useful === nodes! - Number(sources);
}

const SHARE_OF_RUNS = {
  dimension: 'share',
  unit: 'share of runs',
  min: 0,
  max: 1,
  lessIsBetter: false,
  isShare: true,
} as const;
const MESSAGES = createSource(OUTCOME.messages);
const CONVERGED: Source = {
  ...SHARE_OF_RUNS,
  heading: 'share of runs that converge',
  definition: 'whether the run meets its end condition within the maximum number of rounds',
  read: (run) => Number(run.converged),
};

const ROUND_SOURCES: ReadonlyMap<string, Source> = new Map<string, Source>([
  ...namedSources(OUTCOMES),
  [
    'messages_per_node',
    {
      ...MESSAGES,
      heading: 'messages per node',
      unit: 'messages per node',
      definition: `${MESSAGES.definition}, per node`,
      read(run, experiment) {
        const messages = MESSAGES.read(run, experiment);
        const { nodes } = experiment.conditions;
        return typeof messages === 'number' && nodes !== null ? messages / nodes : undefined;
      },
    },
  ],
  [
    'reached_all',
    {
      ...SHARE_OF_RUNS,
      heading: 'reached all',
      label: 'share of runs that reach all nodes',
      subject: 'reach',
      definition: 'whether all nodes hold the final value at the end',
      read(run, experiment) {
        const isReached = isTimedRow(run) ? null : reachesAll(run, experiment);
        return isReached === null ? null : Number(isReached);
      },
    },
  ],
  ['converged', CONVERGED],
]);

const ALL_DELIVERED: Source = {
  ...CONVERGED,
  subject: 'delivery share',
  definition: 'whether everything was delivered to all surviving nodes',
};
const VIEWS_CONVERGED: Source = {
  ...ALL_DELIVERED,
  definition:
    'whether the views are correct at the end and all items, if any, were delivered to all surviving nodes. Full views are correct if they contain exactly the nodes that are up; partial views are correct if they connect those nodes',
};
/** The built-in outcomes of timed runs, by name. */
export const TIMED_SOURCES: ReadonlyMap<string, Source> = new Map([
  ...namedSources(TIMED_OUTCOME_LIST),
  ['converged', ALL_DELIVERED],
]);

/** All built-in outcomes, by name. Where both kinds of runs have a name, it means the round-based outcome. */
export const SOURCES = new Map([...TIMED_SOURCES, ...ROUND_SOURCES]);

/**
 * Returns the `Source` that reads a statistic's outcome from runs. A counter declared by a protocol is read directly
 * from its column, because a lookup by name could find a built-in outcome instead.
 */
export function findSource(statistic: Statistic): Pick<Source, 'read'> & Partial<Source> {
  const { outcome, subject, countsLeftOut } = statistic;
  const source = subject === 'counter' ? undefined : SOURCES.get(outcome);
  if (source === undefined) return { read: (run) => run[outcome as OutcomeName] };
  if (!countsLeftOut) return source;
  return {
    ...source,
    read(run, experiment) {
      const value = source.read(run, experiment);
      return typeof value === 'number'
        ? extendToWholeGraph(value, statistic, run, experiment, source.milestone)
        : value;
    },
  };
}

/** Samples or plans, reduced to the field that determines which outcomes exist. */
export type Kinds = readonly Pick<Sample, 'timedKind'>[];

/** Returns the custom outcomes declared by the timed protocols of samples or plans. */
export function listProtocolOutcomes(kinds: Kinds): RunOutcome[] {
  const tables = kinds.map(({ timedKind: kind }) => outcomesOfProtocol(kind));
  return namedOutcomes(Object.fromEntries(tables.flatMap((table) => Object.entries(table))));
}

/** Returns the outcomes that runs of these kinds can have. If `kinds` is empty, returns the round-based outcomes. */
export function listSources(kinds: Kinds): Map<string, Source> {
  return new Map([
    ...(kinds.some(({ timedKind }) => timedKind) ? TIMED_SOURCES : []),
    ...(kinds.length > 0 && kinds.every(({ timedKind }) => timedKind) ? [] : ROUND_SOURCES),
    ...(kinds.some(({ timedKind }) => timedKind?.views)
      ? [['converged', VIEWS_CONVERGED] as const]
      : []),
    ...namedSources(
      listProtocolOutcomes(kinds).filter(
        ({ name }) => !UNRESERVED.includes(name) || !kinds.some((kind) => hasOutcome(kind, name)),
      ),
    ),
  ]);
}

/** Returns the default statistic of each outcome for which at least one run of these samples has a value. */
export function listStatistics(samples: readonly Sample[]): Statistic[] {
  return [...listSources(samples)]
    .map(([name, source]) => createDefault(name, source))
    .filter((statistic) => !valuesIn(samples, statistic).every(Number.isNaN));
}

/** Returns the default statistic of an outcome: its mean, its rate, or its value in the pooled runs. */
export function defaultStatistic(outcome: RunOutcome): Statistic {
  return createDefault(statisticName(outcome), outcome);
}

/** Creates the statistic that an outcome's bare name stands for. */
export function createDefault(name: string, source: Omit<Source, 'read'>): Statistic {
  const mean = createMean(name, source);
  if (!isPooled(source)) return mean;
  const { kind, probability = null } = source.summary!;
  return {
    ...mean,
    kind: kind as Statistic['kind'],
    probability,
    label: source.label!,
    noun: source.label!,
  };
}

/** Creates the mean of an outcome over runs, which may be a share or a rate. */
export function createMean(name: string, source: Omit<Source, 'read'>): Statistic {
  const { heading, label = heading, subject = 'other', isShare, missing } = source;
  const { definition, dimension, unit, lessIsBetter } = source;
  const kind = isShare ? 'share' : source.summary?.kind === 'rate' ? 'rate' : 'mean';
  const ownDecimals = dimension === 'number' ? source.summary?.decimals : undefined;
  return {
    name,
    outcome: name as StatisticOutcome,
    kind,
    probability: null,
    label: { share: label, rate: `rate of ${label}`, mean: `mean ${label}` }[kind],
    noun: { share: label, rate: `number of ${label}`, mean: `mean ${nounOf(source)}` }[kind],
    definition,
    dimension,
    unit,
    subject,
    lessIsBetter,
    decimals: isShare ? 3 : source.max === 1 ? 4 : Math.max(2, ownDecimals ?? 0),
    ...(missing && { missing: { policy: missing.policy, reason: missing.reason } }),
  };
}

/** Matches the labels that are plurals of things that are counted. */
const COUNTED = /^(rounds|messages|bytes|duplicates|hops|datagrams|neighbors)\b/;

/** Names an outcome in a sentence: "number of rounds". */
export function nounOf({ heading, label = heading, noun }: Omit<Source, 'read'>): string {
  return noun ?? (COUNTED.test(label) ? `number of ${label}` : label);
}

/** Checks whether a statistic measures the time from a crash until its detection. */
export function isDetection({ subject, dimension }: Statistic): boolean {
  return subject === 'detection' && dimension === 'time';
}

/** Checks whether a statistic is the share of runs that reach all nodes. */
export function isShareReachingAll({ subject, kind }: Statistic): boolean {
  return subject === 'reach' && kind === 'share';
}

/** Checks whether an outcome is empty in a run in which no node came back, or none lacked an item. */
export function isAboutReturns(statistic: Statistic): boolean {
  return statistic.subject === 'holdings' || hasTrait(statistic, 'per restart');
}

/**
 * Returns the outcome's value in each of the `countedRuns`. The value is Infinity if the run ended before the outcome
 * could be measured, and NaN if it is unknown. Runs without a crash, leave or return are skipped for the outcomes of
 * those, and runs without a published item for pooled outcomes, unless no other run is left.
 */
export function valuesIn(experiments: readonly Experiment[], statistic: Statistic): number[] {
  const source = findSource(statistic);
  const { read, missing, isNullable } = source;
  const values = experiments.flatMap((experiment) => {
    // A missing agreement time normally means that the outcome does not apply. It means that the views failed to agree
    // only if the experiment has a fault that ends.
    const isAwaited =
      isNullable && missing && (statistic.subject !== 'agreement' || hasEndingFault(experiment));
    return countedRuns(experiment, statistic).map((run) => {
      const value = read(run, experiment);
      if (value === undefined) return Number.NaN;
      if (missing?.isUnfinished?.(run) || isStalledFor(statistic, run, experiment)) return Infinity;
      return value ?? (isAwaited && !missing.isMoot?.(run) ? Infinity : Number.NaN);
    });
  });
  const skipsMoot =
    statistic.subject === 'detection' ||
    statistic.subject === 'leaves' ||
    (hasTrait(statistic, 'delivered share') &&
      experiments.every((runs) => hasOutcome(runs, statistic.outcome) || !hasReturns(runs))) ||
    ((isPooled(source) || isAboutReturns(statistic)) &&
      experiments.every((runs) => hasOutcome(runs, statistic.outcome)));
  const known = skipsMoot ? values.filter((value) => !Number.isNaN(value)) : values;
  return known.length > 0 ? known : values;
}

/**
 * Returns the values that runs measured for an outcome, including incomplete values from runs that ended too early.
 * Skips runs without a value.
 */
export function measuredIn(experiments: readonly Experiment[], statistic: Statistic): number[] {
  const { read } = findSource(statistic);
  return experiments.flatMap((experiment) =>
    countedRuns(experiment, statistic).flatMap((run) => read(run, experiment) ?? []),
  );
}

/**
 * Like `valuesIn`, but a run that was stopped at the round limit has the least value that it could have ended with: its
 * count so far or, for a moment that it did not reach, the next round. Null unless some run has only such a lower bound.
 */
export function lowerBoundsIn(
  experiments: readonly Experiment[],
  statistic: Statistic,
): number[] | null {
  const isMoment = statistic.dimension === 'rounds';
  if (!isMoment && !hasTrait(statistic, 'cumulative')) return null;
  const values = valuesIn(experiments, statistic);
  if (values.some(Number.isNaN)) return null;
  const { read } = findSource(statistic);
  const step = isInteger(statistic) ? 1 : 0;
  const bounds = experiments.flatMap((experiment) =>
    countedRuns(experiment, statistic).map((run) => {
      if (isStalledFor(statistic, run, experiment)) return Infinity;
      const value = read(run, experiment);
      const isAhead = value === null || hasTrait(statistic, 'cumulative');
      if (isMoment && isAhead && isAtRoundLimit(run)) return run.num_rounds! + step;
      return value ?? Infinity;
    }),
  );
  return bounds.some((bound, at) => bound < values[at]) ? bounds : null;
}

/**
 * Returns a run's value of an outcome, for comparison with the baseline. Returns null if the run ended too early or the
 * value is unknown. Returns undefined if the outcome does not exist for the run.
 */
export function outcomeIn(
  run: Pick<ComparedRun, 'converged' | 'exchanges'> & Partial<ComparedRun>,
  { name, summary, missing, implied }: RunOutcome,
): number | null | undefined {
  if (summary?.kind === 'censored' && missing?.isUnfinished?.(run)) return null;
  return run[name] === undefined && summary?.isImplied ? implied?.(run) : run[name];
}

/** Returns the lowest and the highest value that the outcome can have in a run. */
export function outcomeBounds(statistic: Statistic): { min: number; max: number } {
  // Traffic rates are never negative, including the rates that a protocol declares.
  const lowest = statistic.subject === 'traffic rate' ? 0 : -Infinity;
  const { min = lowest, max = Infinity } = findSource(statistic);
  return { min, max };
}

/** Checks whether the outcome has a whole number in each run. */
export function isInteger(statistic: Statistic): boolean {
  return findSource(statistic).type === 'integer';
}

/** Checks whether the outcome has a highest possible value, in all simulations or in each one. */
export function hasCeiling(statistic: Statistic): boolean {
  const { max, ceiling } = findSource(statistic);
  return max !== undefined || ceiling !== undefined;
}

/** Returns the highest value, in the outcome's unit, that a run of these experiments can have. Infinity if there is none. */
export function findCeiling(experiments: readonly Experiment[], statistic: Statistic): number {
  const { max = Infinity, ceiling } = findSource(statistic);
  if (ceiling === 'nodes')
    return Math.max(...experiments.map(({ conditions }) => conditions.nodes ?? Infinity));
  if (ceiling === 'duration')
    return Math.max(...experiments.map((experiment) => readWorkload(experiment).duration));
  return max;
}
