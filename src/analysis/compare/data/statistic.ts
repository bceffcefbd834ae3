/**
 * Statistics, as named by `outcome`: a run outcome plus the way to summarize it over several runs. This module also
 * runs in browsers.
 */

import {
  type GossipError,
  inputError,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { excerpt, nearest, splitCamelCase, visibleLine } from '../../../base/text/index.ts';
import { canDieOut } from '../../../model/setting-values.ts';
import {
  EXAMPLE_FAULTS,
  hasAnyFault,
  hasEndingFault,
  hasFault,
  hasRecoveries,
  hasReturns,
} from '../../../simulation/evidence/faults.ts';
import { readWorkload } from '../../../simulation/evidence/timeline.ts';
import type {
  MissingValues,
  OutcomeDeclaration,
  OutcomeDimension,
  Subject,
} from '../../../simulation/record/outcome-declaration.ts';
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
} from '../../../simulation/record/outcomes.ts';
import { outcomesOfProtocol } from '../../../simulation/record/timed-outcomes.ts';
import type { Experiment, StatisticKind } from './claim.ts';
import { extendToWholeGraph } from './left-out.ts';
import { countExpected } from './pooled.ts';
import { type DescribedRow, explainInapplicable, outcomeCaveats } from './protocol-descriptions.ts';
import type { ComparedRun, Sample } from './samples.ts';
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

/**
 * Explains why it is not always known whether runs reached all nodes. The text starts in lowercase, so it can follow a
 * colon.
 */
export const explainUnknownReach = (): string =>
  `with ${SHARE_ROUNDING_NODE_COUNT.toLocaleString('en-US')} or more nodes, the stored share of reached nodes is rounded too coarsely to show a single missed node, so it is not always known whether a run reached all nodes`;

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
const TIMED_SOURCES: ReadonlyMap<string, Source> = new Map([
  ...namedSources(TIMED_OUTCOME_LIST),
  ['converged', ALL_DELIVERED],
]);

const SOURCES = new Map([...TIMED_SOURCES, ...ROUND_SOURCES]);

/**
 * Returns the `Source` that reads a statistic's outcome from runs. A counter declared by a protocol is read directly
 * from its column, because a lookup by name could find a built-in outcome instead.
 */
function findSource(statistic: Statistic): Pick<Source, 'read'> & Partial<Source> {
  const { outcome, subject, countsLeftOut } = statistic;
  const source = subject === 'counter' ? undefined : SOURCES.get(outcome);
  if (source === undefined) return { read: (run) => run[outcome as OutcomeName] };
  if (!countsLeftOut) return source;
  return {
    ...source,
    read(run, experiment) {
      const value = source.read(run, experiment);
      return typeof value === 'number'
        ? extendToWholeGraph(value, statistic, run, experiment)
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
function listSources(kinds: Kinds): Map<string, Source> {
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

function createDefault(name: string, source: Omit<Source, 'read'>): Statistic {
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

function createMean(name: string, source: Omit<Source, 'read'>): Statistic {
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

/**
 * Parses an outcome name, optionally followed by `:mean`, `:median` or a percentile such as `:p90`.
 *
 * @param field the option that the text came from, for error messages
 * @param kinds the samples or plans that the statistic applies to, since timed protocols can declare custom outcomes
 * @throws GossipError `input` if the text does not have this form
 */
export function parseStatistic(text: string, field = 'outcome', kinds: Kinds = []): Statistic {
  const [written, summary, ...more] = text.trim().split(':');
  const sources = listSources(kinds);
  const outcome = (sources.has(written) ? written : columnName(written))
    .replace(/^num_rounds$/, 'rounds')
    .replace(/^time$/, 'time100');
  const source = sources.get(outcome) ?? SOURCES.get(outcome);
  const reject = (why: string) => questionError(field, text, why);
  if (source === undefined) {
    const names = [...sources.keys()];
    const near = names.find((name) => name === `${outcome}_ms`) ?? nearest(outcome, names);
    throw reject(`there is no such outcome; use ${near ?? `one of ${names.join(', ')}`}`);
  }
  const samples = kinds.filter((kind): kind is DescribedRow => 'settings' in kind);
  const caveats = outcomeCaveats(samples, [outcome]);
  const noted = caveats.length > 0 && { caveats };
  if (summary === undefined) return { ...createDefault(outcome, source), ...noted };
  const mean = { ...createMean(outcome, source), ...noted };
  if (summary === 'mean' && more.length === 0)
    return isPooled(source) ? { ...mean, name: `${outcome}:mean` } : mean;
  if (source.isShare) throw reject(`a share of runs has no quantiles; use "${outcome}"`);
  const percent = summary === 'median' ? 50 : Number(/^p(\d\d?(\.\d{1,3})?)$/.exec(summary)?.[1]);
  if (!(percent > 0) || more.length > 0)
    throw reject(
      `use ${outcome}${isPooled(source) ? ':mean' : ''} for the mean, ${outcome}:median, or ${outcome}:p90`,
    );
  const { heading, label = heading } = source;
  const quantile = percent === 50 ? 'median' : `${percent} % quantile of`;
  return {
    ...mean,
    name: `${outcome}:${percent === 50 ? 'median' : `p${percent}`}`,
    kind: 'quantile',
    probability: percent / 100,
    label: `${quantile} ${label}`,
    noun: `${quantile} ${nounOf(source)}`,
  };
}

/** Matches the labels that are plurals of things that are counted. */
const COUNTED = /^(rounds|messages|bytes|duplicates|hops|datagrams|neighbors)\b/;

function nounOf({ heading, label = heading, noun }: Omit<Source, 'read'>): string {
  return noun ?? (COUNTED.test(label) ? `number of ${label}` : label);
}

/** Creates the error for an option of a question, such as `outcome` or `by`, that has the value `given`. */
export function questionError(field: string, given: string, why: Message): GossipError {
  return inputError(msg`${setting({ [field]: visibleLine(excerpt(given)) })}: ${why}`);
}

/** Converts a flag or field name to its column name: "fan_out" for "fan-out" and "fanOut". */
export function columnName(name: string): string {
  return splitCamelCase(name, '_').replace(/[-.]/g, '_');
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
function isAboutReturns(statistic: Statistic): boolean {
  return statistic.subject === 'holdings' || hasTrait(statistic, 'per restart');
}

/**
 * Returns the outcome's value in each run. The value is Infinity if the run ended before the outcome could be measured,
 * and NaN if it is unknown. Runs without a crash, leave or return are skipped for the outcomes of those, and runs without a
 * published item for pooled outcomes, unless no other run is left.
 */
export function valuesIn(experiments: readonly Experiment[], statistic: Statistic): number[] {
  const source = findSource(statistic);
  const { read, missing, isNullable } = source;
  const values = experiments.flatMap((experiment) => {
    // A missing agreement time normally means that the outcome does not apply. It means that the views failed to agree
    // only if the experiment has a fault that ends.
    const isAwaited =
      isNullable && missing && (statistic.subject !== 'agreement' || hasEndingFault(experiment));
    return experiment.runs.map((run) => {
      const value = read(run, experiment);
      if (value === undefined) return Number.NaN;
      if (missing?.isUnfinished?.(run)) return Infinity;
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
    experiment.runs.flatMap((run) => read(run, experiment) ?? []),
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
    experiment.runs.map((run) => {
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

/**
 * Checks that at least one run of the samples has the outcome.
 *
 * @throws GossipError `input`, naming the option `field`, if no run has the outcome
 */
export function checkOutcome(
  samples: readonly Sample[],
  statistic: Statistic,
  field: string,
): void {
  if (!valuesIn(samples, statistic).every(Number.isNaN)) return;
  // A limit on runs that were owed nothing is undecided, and no mistake.
  const { read } = findSource(statistic);
  const isRecorded = (sample: Sample) => sample.runs.some((run) => read(run, sample) === null);
  if (field === 'require' && statistic.subject.startsWith('delivery') && samples.some(isRecorded))
    return;
  const inapplicable = samples
    .map((sample) => explainInapplicable(sample, statistic.outcome))
    .find(Boolean);
  if (inapplicable)
    throw questionError(field, statistic.name, `${inapplicable.problem}: ${inapplicable.fix}`);
  const isUnseen = isShareReachingAll(statistic) && listSources(samples).has('reached_all');
  const why = isUnseen
    ? `${explainUnknownReach()}; use reached`
    : (explainUnrecorded(samples, statistic) ?? explainMissingOutcome(statistic, samples));
  throw questionError(field, statistic.name, why);
}

/**
 * Infers from a sample's runs that its graph is disconnected. Without faults, nothing else cuts a run off, or makes it
 * store `reached` unasked. With faults, the runs cannot tell, and this returns false.
 */
export function isDisconnected(sample: Sample): boolean {
  const isSign = (run: ComparedRun) =>
    run.cut_off || (run.reached != null && !sample.settings.until);
  return !hasAnyFault(sample) && sample.runs.some(isSign);
}

/** Explains why runs in rounds have no column for an outcome, although others of their kind can. Null if they have it. */
export function explainUnrecorded(
  samples: readonly Sample[],
  statistic: Statistic,
): Message | null {
  const { read } = findSource(statistic);
  const lacking = samples.filter(
    (sample) => !sample.timedKind && sample.runs.some((run) => read(run, sample) === undefined),
  );
  const { isAddedTo } = OUTCOMES.find(({ name }) => name === statistic.outcome) ?? {};
  if (lacking.some((sample) => isAddedTo?.(sample.settings, isDisconnected(sample))))
    return STORED_BEFORE;
  return lacking.length > 0 && hasTrait(statistic, 'outbreak size')
    ? 'only sir, si and cascade have this outcome: use "reached", which is a share of the nodes'
    : null;
}

/**
 * Checks whether at least one sample has the faults that a statistic needs; for example, a detection time needs a
 * crash. Uses only the settings, so it works before anything is simulated.
 */
export function hasFaultsFor(statistic: Statistic, samples: () => readonly Sample[]): boolean {
  const { subject } = statistic;
  if (isAboutReturns(statistic))
    return samples().some(subject === 'alarms' ? hasRecoveries : hasReturns);
  if (subject === 'agreement') return samples().some(hasEndingFault);
  const crashes = (sample: Sample) => hasFault(sample, 'crash', 'churn', 'restart');
  return subject !== 'detection' || samples().some(crashes);
}

/** How to get an outcome that stored runs lack. */
export const RUN_AGAIN = msg`repeat the original command without ${setting('resume')} or ${setting('from')}, with another ${setting('results')} folder`;

const STORED_BEFORE = msg`these runs were stored before Gossip recorded this outcome: ${RUN_AGAIN}`;

/** Explains why the runs lack a statistic's outcome, and how to obtain it. */
export function explainMissingOutcome(statistic: Statistic, kinds: Kinds): Message {
  const { outcome } = statistic;
  const hasItems = kinds.some(({ timedKind }) => !timedKind?.isWithoutItems);
  if (!listSources(kinds).has(outcome)) {
    return TIMED_SOURCES.has(outcome)
      ? msg`these runs are round-based, but this outcome needs a timed simulation: run them with ${setting({ latency: '50ms' })}, or use an outcome such as "rounds"`
      : `these runs are timed, but this outcome exists only in round-based runs: use an outcome such as ${hasItems ? '"mean_ms", "delivered" or "bytes_per_item"' : '"false_deaths" or "bytes_per_s"'}`;
  }
  const { exists, isAdded, derive } = TIMED_OUTCOME_LIST.find(({ name }) => name === outcome) ?? {};
  const applicable = kinds.filter(
    ({ timedKind }) => timedKind && (derive ? hasItems : (exists?.(timedKind) ?? isAdded)),
  );
  if (applicable.length > 0) {
    if (!applicable.some((kind) => hasOutcome(kind, outcome))) return STORED_BEFORE;
    if (derive || isPooled(OUTCOME[outcome as OutcomeName]))
      return msg`no item was published in these runs, because its source was down: choose another ${setting('source')}`;
    if (hasTrait(statistic, 'while publishing'))
      return msg`these runs publish all their items at once, or end at once: raise ${setting('itemInterval')}, or use bytes_per_item`;
    if (statistic.subject === 'holdings')
      return msg`no node that joins or comes back in these runs lacks an item that another still holds: publish items before that, use a ${setting('duration')} that outlasts it, and see held_at_end for items that all nodes have lost`;
    if (isAboutReturns(statistic))
      return msg`no node comes back in these runs: add ${setting('faults.rollingRestart')} or ${setting('faults.restart')}, and use a ${setting('duration')} that outlasts it`;
    if (statistic.dimension === 'hops')
      return 'hop counts are undefined in these runs, since nodes received items from relays that did not have those items themselves';
    if (statistic.subject === 'leaves')
      return msg`no node leaves in these runs while another is running to notice it: let fewer nodes leave at once or, if the runs end before the first leave, use a longer ${setting('duration')}`;
    return statistic.subject === 'detection'
      ? msg`no node crashes in these runs while another is running to notice it: add a crash that spares some nodes and comes before the runs end, such as ${EXAMPLE_FAULTS.crash}`
      : msg`no fault ends during these runs: add a fault that ends, such as ${EXAMPLE_FAULTS.partition}, or use a longer ${setting('duration')}`;
  }
  if (hasTrait(statistic, 'deadline') && hasItems)
    return msg`these runs have no deadline: add one, such as ${setting({ deadline: '4s' })}`;
  const needed = OUTCOME[outcome as OutcomeName]?.existsWith;
  return msg`these runs do not have this outcome${needed ? msg`, which needs ${needed}` : ''}`;
}
