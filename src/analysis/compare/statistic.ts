/** What `--outcome` names: an outcome of runs, and how several runs are summarized in one number. It runs in browsers. */

import { inputError, nearest, quoted, wordsOf } from '../../base/errors/index.ts';
import type {
  MissingValues,
  OutcomeDeclaration,
  OutcomeDimension,
  Subject,
} from '../../simulation/record/outcome-declaration.ts';
import {
  hasOutcome,
  isTimedRow,
  namedOutcomes,
  OUTCOME,
  OUTCOMES,
  OUTCOMES_IN_TIME,
  type OutcomeName,
  type RunOutcome,
  UNRESERVED,
} from '../../simulation/record/outcomes.ts';
import { outcomesOfProtocol } from '../../simulation/record/timed-outcomes.ts';
import { hasEndingFault, hasFault } from '../results/faults.ts';
import { type DescribedRow, outcomeCaveats } from './described.ts';
import type { ComparedRun, Sample } from './samples.ts';
import type { Experiment } from './support/claim.ts';

/** An outcome with its summary over runs. Plain JSON. */
export interface Statistic {
  /** As users write it: "rounds", "rounds:p90", "reached_all". */
  readonly name: string;
  /** The part of the name before the colon. */
  readonly outcome: string;
  /** A rate is all events / all node-hours. */
  readonly kind: 'mean' | 'quantile' | 'share' | 'rate';
  /** The probability of a quantile; else null. */
  readonly probability: number | null;
  /** Its name on an axis: "mean rounds". */
  readonly label: string;
  /** What the outcome is in one run. */
  readonly definition: string;
  readonly dimension: OutcomeDimension;
  readonly unit: string;
  readonly subject: Subject;
  readonly lessIsBetter: boolean | null;
  /** Number of decimals in texts. */
  readonly decimals: number;
  readonly missing?: Pick<MissingValues, 'policy' | 'reason'>;
  /** What the protocols say about the outcome, as sentences; absent: nothing. */
  readonly caveats?: readonly string[];
}

/** An outcome that rows have, or one that follows from them. */
interface Source extends Omit<OutcomeDeclaration, 'type'> {
  /** Whether it is 1 or 0, so that its mean is a share of runs. */
  readonly isShare?: true;
  /** Returns what a run measured; null: its row has no value; undefined: it does not have the outcome. */
  read(run: ComparedRun, experiment: Experiment): number | null | undefined;
}

function sourceOf(outcome: RunOutcome): Source {
  const { name, subject, implied } = outcome;
  return {
    ...outcome,
    read(run, experiment) {
      if (subject !== 'counter' && !hasOutcome(experiment, name)) return undefined;
      return run[name] === undefined && !isTimedRow(run)
        ? (implied?.(run) ?? undefined)
        : run[name];
    },
  };
}

/** Returns the name of an outcome's statistics. */
export function statisticName({ name }: Pick<RunOutcome, 'name'>): string {
  return name === 'num_rounds' ? 'rounds' : name;
}

const namedSources = (outcomes: readonly RunOutcome[]) =>
  outcomes.map((outcome): [string, Source] => [statisticName(outcome), sourceOf(outcome)]);

/** From this number of nodes on, the share of one node is rounded to 0 in rows. */
export const UNSEEN_NODE = 2 * 10 ** OUTCOME.reached.storedDecimals!;

/** Checks whether all nodes hold the final value at the end of a run; null: its row does not tell. */
function reachesAll(run: ComparedRun, { conditions, settings }: Experiment): boolean | null {
  const { reached = OUTCOME.reached.implied!(run), converged, time100, useful } = run;
  const { nodes } = conditions;
  if (reached !== 1 || (nodes ?? 0) < UNSEEN_NODE) return reached === 1;
  if (time100 === null || run.cut_off) return false;
  const has = (names: RegExp) => Object.keys(settings).some((name) => names.test(name));
  // Nodes that are down need not agree, and may have forgotten the value.
  if (has(/^(crash|churn|pause)_/)) return null;
  if (time100 !== undefined) return true;
  if (!has(/^(interest_|until_(coverage|fixed))/)) return converged;
  const { source, sources, schedule, aggregate } = settings;
  // If a rumor takes effect at once, each node is informed by one useful exchange.
  const isCounted = schedule !== 'synchronous' && aggregate !== 'mean' && useful !== null;
  if (!isCounted || source === undefined || `${source}`.includes(',')) return null;
  return useful === nodes! - Number(sources);
}

/** Says why it may be unknown whether runs reached all nodes. It can follow a colon. */
export const unknownReach = (): string =>
  `from ${UNSEEN_NODE.toLocaleString('en-US')} nodes on, the stored share of nodes does not show one missed node, so it can be unknown whether a run reached all`;

const SHARE_OF_RUNS = {
  dimension: 'share',
  unit: 'share of runs',
  min: 0,
  max: 1,
  lessIsBetter: false,
  isShare: true,
} as const;
const MESSAGES = sourceOf(OUTCOME.messages);
const CONVERGED: Source = {
  ...SHARE_OF_RUNS,
  heading: 'share of runs that converge',
  definition: 'whether the run meets its rule for the end within the maximum number of rounds',
  read: (run) => Number(run.converged),
};

const IN_ROUNDS: ReadonlyMap<string, Source> = new Map<string, Source>([
  ...namedSources(OUTCOMES),
  [
    'messages_per_node',
    {
      ...MESSAGES,
      heading: 'messages per node',
      unit: 'messages per node',
      definition: `${MESSAGES.definition}, per node`,
      read(run, experiment) {
        const [messages, { nodes }] = [MESSAGES.read(run, experiment), experiment.conditions];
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
    'whether at the end full views have exactly the nodes that are up, partial views connect these, and any items were delivered to all live nodes',
};
const IN_TIME: ReadonlyMap<string, Source> = new Map([
  ...namedSources(OUTCOMES_IN_TIME),
  ['converged', ALL_DELIVERED],
]);

const SOURCES = new Map([...IN_TIME, ...IN_ROUNDS]);

/** Returns the source of a statistic. What a protocol declares is a plain column, and may have the name of another outcome. */
function findSource({ outcome, subject }: Statistic): Pick<Source, 'read'> & Partial<Source> {
  const source = subject === 'counter' ? undefined : SOURCES.get(outcome);
  return source ?? { read: (run) => run[outcome as OutcomeName] };
}

/** The names of the outcomes in rounds that statistics summarize. */
export const STATISTIC_OUTCOMES: readonly string[] = [...IN_ROUNDS.keys()];

/** Samples or plans, as far as they decide which outcomes there are. */
export type Kinds = readonly Pick<Sample, 'timedKind'>[];

/** Returns the outcomes that the timed protocols of samples or plans declare. */
export function ownOutcomes(kinds: Kinds): RunOutcome[] {
  const tables = kinds.map(({ timedKind: kind }) =>
    outcomesOfProtocol(kind?.kinds, kind?.counters, kind?.description?.outcomes),
  );
  return namedOutcomes(Object.fromEntries(tables.flatMap((table) => Object.entries(table))));
}

/** Returns the outcomes that runs of these kinds can have; in rounds, if there are none. */
function sourcesOf(kinds: Kinds): Map<string, Source> {
  return new Map([
    ...(kinds.some(({ timedKind }) => timedKind) ? IN_TIME : []),
    ...(kinds.length > 0 && kinds.every(({ timedKind }) => timedKind) ? [] : IN_ROUNDS),
    ...(kinds.some(({ timedKind }) => timedKind?.views)
      ? [['converged', VIEWS_CONVERGED] as const]
      : []),
    ...namedSources(
      ownOutcomes(kinds).filter(
        ({ name }) => !UNRESERVED.includes(name) || !kinds.some((kind) => hasOutcome(kind, name)),
      ),
    ),
  ]);
}

/** Returns the statistic that summarizes an outcome unless another is asked for: its mean, or its rate. */
export function meanOf(outcome: RunOutcome): Statistic {
  return createMean(statisticName(outcome), outcome);
}

function createMean(name: string, source: Omit<Source, 'read'>): Statistic {
  const { heading, label = heading, subject = 'other', isShare, missing } = source;
  const { definition, dimension, unit, lessIsBetter } = source;
  const kind = isShare ? 'share' : source.summary?.kind === 'rate' ? 'rate' : 'mean';
  return {
    name,
    outcome: name,
    kind,
    probability: null,
    label: { share: label, rate: `rate of ${label}`, mean: `mean ${label}` }[kind],
    definition,
    dimension,
    unit,
    subject,
    lessIsBetter,
    decimals: isShare ? 3 : source.max === 1 ? 4 : 2,
    ...(missing && { missing: { policy: missing.policy, reason: missing.reason } }),
  };
}

/**
 * Parses an outcome, optionally followed by `:mean`, `:median` or a percentile such as `:p90`.
 *
 * @param field the flag or field that has the text, for messages
 * @param kinds what it is asked of, since timed protocols have outcomes of their own
 * @throws GossipError `input` if the text is not of this form
 */
export function statisticOf(text: string, field = '--outcome', kinds: Kinds = []): Statistic {
  const [written, summary = 'mean', ...more] = text.trim().split(':');
  const sources = sourcesOf(kinds);
  const outcome = (sources.has(written) ? written : columnName(written))
    .replace(/^num_rounds$/, 'rounds')
    .replace(/^time$/, 'time100');
  const source = sources.get(outcome) ?? SOURCES.get(outcome);
  const refuse = (why: string) => inputError(`${field} ${quoted(text)}: ${why}`);
  if (source === undefined) {
    const names = [...sources.keys()];
    const near = names.find((name) => name === `${outcome}_ms`) ?? nearest(outcome, names);
    throw refuse(`there is no such outcome; use ${near ?? `one of ${names.join(', ')}`}`);
  }
  const samples = kinds.filter((kind): kind is DescribedRow => 'settings' in kind);
  const caveats = outcomeCaveats(samples, [outcome]);
  const mean = { ...createMean(outcome, source), ...(caveats.length > 0 && { caveats }) };
  if (summary === 'mean' && more.length === 0) return mean;
  if (source.isShare) throw refuse(`a share of runs has no quantiles; use ${outcome}`);
  const percent = summary === 'median' ? 50 : Number(/^p(\d\d?(\.\d{1,3})?)$/.exec(summary)?.[1]);
  if (!(percent > 0) || more.length > 0)
    throw refuse(`use ${outcome} for the mean, ${outcome}:median, or ${outcome}:p90`);
  const { heading, label = heading } = source;
  return {
    ...mean,
    name: `${outcome}:${percent === 50 ? 'median' : `p${percent}`}`,
    kind: 'quantile',
    probability: percent / 100,
    label: percent === 50 ? `median ${label}` : `${percent} % quantile of ${label}`,
  };
}

/** Returns a flag or a field as the name of its column: "fan_out" for "fan-out" and "fanOut". */
export function columnName(name: string): string {
  return wordsOf(name, '_').replace(/[-.]/g, '_');
}

/** Says of a row that it is the best in a statistic, and of several that each may be: "is fastest" and "be the fastest". */
export function superlativeOf(statistic: Statistic): [is: string, may: string] {
  const { dimension, lessIsBetter, label } = statistic;
  if (dimension === 'rounds' || statistic.name === 'mean_ms')
    return ['is fastest', 'be the fastest'];
  const best = `the ${lessIsBetter ? 'lowest' : 'highest'} ${label}`;
  return [`has ${best}`, `have ${best}`];
}

/** Checks whether a statistic is of a time from a crash until it is noticed. */
export function isDetection({ subject, dimension }: Statistic): boolean {
  return subject === 'detection' && dimension === 'time';
}

/**
 * Returns the outcome in each run; Infinity: the run ended before it had its final value; NaN: unknown. If chance gave only
 * some runs a crash, its outcomes are those of these runs.
 */
export function valuesIn(experiments: readonly Experiment[], statistic: Statistic): number[] {
  const { read, missing, isNullable } = findSource(statistic);
  const values = experiments.flatMap((experiment) => {
    // Views can only fail to agree after a fault that ends.
    const isAwaited =
      isNullable && missing && (statistic.subject !== 'agreement' || hasEndingFault(experiment));
    return experiment.runs.map((run) => {
      const value = read(run, experiment);
      if (value === undefined) return Number.NaN;
      if (missing?.isUnfinished?.(run)) return Infinity;
      return value ?? (isAwaited && !missing.isMoot?.(run) ? Infinity : Number.NaN);
    });
  });
  const known =
    statistic.subject === 'detection' ? values.filter((value) => !Number.isNaN(value)) : values;
  return known.length > 0 ? known : values;
}

/** Returns what runs measured of an outcome, final or not. It leaves out those that have no value. */
export function measuredIn(experiments: readonly Experiment[], statistic: Statistic): number[] {
  const { read } = findSource(statistic);
  return experiments.flatMap((experiment) =>
    experiment.runs.flatMap((run) => read(run, experiment) ?? []),
  );
}

/** Returns an outcome of a run for a contrast; null: the run did not get that far, or it is unknown; undefined: it has no such outcome. */
export function outcomeIn(
  run: Pick<ComparedRun, 'converged' | 'exchanges'> & Partial<ComparedRun>,
  { name, summary, missing, implied }: RunOutcome,
): number | null | undefined {
  if (summary?.kind === 'censored' && missing?.isUnfinished?.(run)) return null;
  return run[name] === undefined && summary?.isImplied ? implied?.(run) : run[name];
}

/** Returns the lowest and the highest value that the outcome can have in a run. */
export function boundsOf(statistic: Statistic): { min: number; max: number } {
  // Rates of traffic are never negative, also those that a protocol declares.
  const lowest = statistic.subject === 'traffic rate' ? 0 : -Infinity;
  const { min = lowest, max = Infinity } = findSource(statistic);
  return { min, max };
}

/** Throws GossipError `input`, which names the flag, if no run of the samples has the outcome. */
export function checkOutcome(samples: readonly Sample[], statistic: Statistic, flag: string): void {
  if (!valuesIn(samples, statistic).every(Number.isNaN)) return;
  const isUnseen = statistic.outcome === 'reached_all' && sourcesOf(samples).has('reached_all');
  const why = isUnseen ? `${unknownReach()}; use reached` : lackText(statistic, samples);
  throw inputError(`${flag} ${statistic.name}: ${why}`);
}

/** Checks before any run whether one of the samples has the faults that the outcome of a statistic needs. */
export function hasFaultsFor({ subject }: Statistic, samples: () => readonly Sample[]): boolean {
  if (subject === 'agreement') return samples().some(hasEndingFault);
  const crashes = (sample: Sample) => hasFault(sample, 'crash', 'churn', 'restart');
  return subject !== 'detection' || samples().some(crashes);
}

/** Says what runs need to have the outcome of a statistic. */
export function lackText(statistic: Statistic, kinds: Kinds): string {
  const { outcome } = statistic;
  const hasItems = kinds.some(({ timedKind }) => !timedKind?.isWithoutItems);
  if (!sourcesOf(kinds).has(outcome)) {
    return IN_TIME.has(outcome)
      ? 'these runs are in rounds, but this outcome needs time: play them with --latency, or use an outcome such as rounds'
      : `these runs are in time, but this is an outcome of rounds: use one such as ${hasItems ? 'mean_ms, delivered or bytes_per_item' : 'false_deaths or bytes_per_s'}`;
  }
  const { exists, isAdded } = OUTCOMES_IN_TIME.find(({ name }) => name === outcome) ?? {};
  const applicable = kinds.filter(({ timedKind }) => timedKind && (exists?.(timedKind) ?? isAdded));
  if (applicable.length > 0) {
    if (!applicable.some((kind) => hasOutcome(kind, outcome)))
      return 'these runs are older than this outcome: run them again with another --results';
    if (statistic.dimension === 'hops')
      return 'hops are undefined in these runs, since nodes got items from relays that lacked them';
    return statistic.subject === 'detection'
      ? 'no node crashes in these runs: add a crash, such as --crash 1@10s'
      : 'no fault ends in these runs: add one, such as --partition 0.5@10s-40s, or a longer --duration';
  }
  const needed = OUTCOME[outcome as OutcomeName]?.existsWith?.replaceAll('`', '');
  return `these runs do not have this outcome${needed ? `, which needs ${needed}` : ''}`;
}
