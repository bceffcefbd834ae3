import {
  type Interval,
  mean,
  meanInterval,
  median,
  rateInterval,
} from '../../base/statistics/index.ts';
import {
  hasOutcome,
  namedOutcomes,
  OUTCOME,
  OUTCOMES,
  OUTCOMES_IN_TIME,
  type OutcomeName,
  type RunOutcome,
} from '../../simulation/record/outcomes.ts';
import { outcomesOfProtocol } from '../../simulation/record/timed-outcomes.ts';
import type { PartialRunRow } from '../../simulation/storage/index.ts';
import type { ComparedRun, Sample } from './samples.ts';
import { isLowerBound } from './support/cut-short.ts';

/** The fields of a run that a summary needs. */
export type SummarizedRun = Pick<PartialRunRow, 'num_rounds' | 'converged' | 'exchanges'> &
  Partial<Pick<PartialRunRow, OutcomeName>>;

/** The outcomes that summaries have, in the order of their table. */
export const SUMMARIZED = OUTCOMES.filter(({ summary }) => summary !== undefined);

/** The summary of one outcome over several runs, in its unit. */
export interface OutcomeMean {
  /** Null if a run has no value. Of a rate of events, all events / all node-hours. */
  readonly mean: number | null;
  /**
   * 95 % confidence interval (Student's t), within the outcome's bounds; null with fewer than 5 runs, or none is declared.
   * A rate of events always has that of `rateInterval`.
   */
  readonly interval: Interval | null;
  /** Only of a rate of events: their number in all runs, and the node-hours of these. */
  readonly events?: number;
  readonly nodeHours?: number;
  /** Whether runs ended too early for the outcome to have its final value. */
  readonly isLowerBound?: true;
  /** Only in time, if some runs have a value and others none: the number of those that have one, and their summary. */
  readonly partial?: { readonly runs: number } & Pick<OutcomeMean, 'mean' | 'interval'>;
}

/**
 * Summary statistics of several runs, as JSON output has them. Some outcomes have keys of their own, and all others are
 * in `outcomes`. `outcomeMean` reads both kinds. Runs in time have all their outcomes there, and null for those of rounds.
 */
export interface RunsSummary {
  readonly runs: number;
  /** Number of runs that converged. */
  readonly converged: number;
  /** Number of runs that ended without converging because they were cut off; absent: none. Their rounds count like others. */
  readonly cutOff?: number;
  /** Only in tables in which nodes can lose interest: number of runs in which all nodes got the rumor; null: unknown. */
  readonly reachedAll?: number | null;
  /** Mean rounds; null if a run stopped at its limit of rounds. */
  readonly meanRounds: number | null;
  /** 95 % confidence interval of the mean (Student's t); null with fewer than 5 runs. */
  readonly interval: Interval | null;
  /** Median rounds. Runs that stopped at their limit count as infinite; null if the median is infinite. */
  readonly medianRounds: number | null;
  /** Lower bound of the mean: a run that did not converge counts with its last round. Null in time. */
  readonly lowerBound: number | null;
  /** Mean of the first round in which 99 % of the nodes hold the final value; null if a run has no such round. */
  readonly t99: number | null;
  /** Mean exchanges per round of the busiest node; null if unknown for a run. */
  readonly maxLoad: number | null;
  /** Mean number of messages; null if unknown for a run. */
  readonly messages: number | null;
  /** What a rumor reached; absent if nodes cannot lose interest. */
  readonly rumor?: RumorSummary;
  /** With clocks, mean time until all nodes hold the final value, in rounds; null if a run never reached this. */
  readonly time?: number | null;
  /** With simulated faults or an earlier end, mean share of all nodes that hold the final value at the end. */
  readonly reached?: number;
  /** The further outcomes that all runs have; absent: none. */
  readonly outcomes?: Means;
}

type Means = Partial<Record<OutcomeName, OutcomeMean>>;

/** Means over runs with a rumor in which nodes lose interest. */
interface RumorSummary {
  /** Share of the nodes that never got the rumor. */
  readonly residue: number;
  /** 95 % confidence interval of the residue (Student's t), within 0 and 1; null with fewer than 5 runs. */
  readonly interval: Interval | null;
  /** Messages with the rumor, per node. */
  readonly traffic: number;
  /** The last round in which a node got the rumor. */
  readonly tLast: number;
}

/** Summarizes at least one run. */
export function summarize(runs: readonly SummarizedRun[]): RunsSummary {
  const means: Means = {};
  for (const outcome of SUMMARIZED) {
    if (runs.some((run) => outcomeIn(run, outcome) === undefined)) continue;
    means[outcome.name] = meanOver(runs, outcome);
  }
  const {
    num_rounds,
    t99,
    max_load,
    messages,
    residue,
    traffic,
    t_last,
    reached,
    time100,
    ...outcomes
  } = means;
  const cutOff = runs.filter((run) => run.cut_off).length;
  const middle = median(runs.map(roundsOf));
  return {
    runs: runs.length,
    converged: runs.filter((run) => run.converged).length,
    ...(cutOff > 0 && { cutOff }),
    meanRounds: num_rounds!.mean,
    interval: num_rounds!.interval,
    medianRounds: Number.isFinite(middle) ? middle : null,
    lowerBound: mean(runs.map((run) => run.num_rounds!)),
    t99: t99?.mean ?? null,
    maxLoad: max_load?.mean ?? null,
    messages: messages?.mean ?? null,
    ...(residue && {
      rumor: {
        residue: residue.mean!,
        interval: residue.interval,
        traffic: traffic?.mean ?? 0,
        tLast: t_last?.mean ?? 0,
      },
    }),
    ...(reached && { reached: reached.mean! }),
    ...(time100 && { time: time100.mean }),
    ...(Object.keys(outcomes).length > 0 && { outcomes }),
  };
}

/**
 * Summarizes the runs of samples, with what only their settings and graphs tell.
 *
 * @param table the samples that they are shown with
 */
export function summarizeSamples(samples: readonly Sample[], table = samples): RunsSummary {
  if (samples[0].conditions.isTimed) return summarizeInTime(samples);
  const summary = summarize(samples.flatMap(({ runs }) => runs));
  if (table.every(({ runs }) => runs[0].residue === undefined)) return summary;
  const all = samples.flatMap((sample) => sample.runs.map((run) => reachesAll(run, sample)));
  const reachedAll = all.includes(null) ? null : all.filter(Boolean).length;
  const { rumor, runs } = summary;
  // Residues that are only rounded to 0 are not all alike.
  const isRounded = rumor?.residue === 0 && reachedAll !== runs;
  return { ...summary, reachedAll, ...(isRounded && { rumor: { ...rumor, interval: null } }) };
}

function summarizeInTime(samples: readonly Sample[]): RunsSummary {
  const runs = samples.flatMap((sample) => sample.runs);
  const had = [
    ...OUTCOMES_IN_TIME.filter(({ name }) => hasOutcome(samples[0], name)),
    ...ownOutcomes(samples),
  ].filter(({ name }) => runs.every((run) => run[name] !== undefined));
  return {
    runs: runs.length,
    converged: runs.filter((run) => run.converged).length,
    ...{ meanRounds: null, interval: null, medianRounds: null, lowerBound: null },
    ...{ t99: null, maxLoad: null, messages: null },
    outcomes: Object.fromEntries(
      had.map((outcome) => [
        outcome.name,
        {
          ...meanInTime(runs, outcome),
          ...(isLowerBound(samples, { outcome: outcome.name, unit: outcome.unit }) && {
            isLowerBound: true,
          }),
        },
      ]),
    ),
  };
}

function meanInTime(runs: readonly ComparedRun[], outcome: RunOutcome): OutcomeMean {
  if (outcome.summary?.kind === 'rate') {
    const { rate, low, high, events, exposure } = rateOver(runs, outcome);
    // JSON has no infinity.
    const interval = exposure > 0 ? { low, high } : null;
    return { mean: rate, interval, events, nodeHours: exposure };
  }
  const known = runs.filter((run) => run[outcome.name] !== null);
  const isPartial = known.length > 0 && known.length < runs.length;
  return {
    ...meanOver(runs, outcome),
    ...(isPartial && { partial: { runs: known.length, ...meanOver(known, outcome) } }),
  };
}

/**
 * Returns an outcome of the kind `rate` over runs, per node and hour, with its confidence interval.
 *
 * @param level each end is a one-sided bound at (1 + level) / 2
 */
export function rateOver(runs: readonly ComparedRun[], { name }: RunOutcome, level?: number) {
  return rateInterval(
    runs.map((run) => ({
      events: Math.round(run[name]! * run.node_hours!),
      exposure: run.node_hours!,
    })),
    level,
  );
}

/** Returns the outcomes that the timed protocols of samples or plans declare. */
export function ownOutcomes(samples: readonly Pick<Sample, 'timedKind'>[]): RunOutcome[] {
  const tables = samples.map(({ timedKind: kind }) =>
    outcomesOfProtocol(kind?.kinds, kind?.counters, kind?.description?.outcomes),
  );
  return namedOutcomes(Object.fromEntries(tables.flatMap((table) => Object.entries(table))));
}

/** Returns the mean share of pairs that runs in time delivered; 1 for runs in rounds. */
export function deliveredOf({ outcomes }: Pick<RunsSummary, 'outcomes'>): number {
  return outcomes?.delivered?.mean ?? 1;
}

/** From this number of nodes on, the share of one node is rounded to 0 in rows. */
export const UNSEEN_NODE = 2 * 10 ** OUTCOME.reached.storedDecimals!;

/** Checks whether all nodes hold the final value at the end of a run; null: its row does not tell. */
export function reachesAll(run: ComparedRun, { conditions, settings }: Sample): boolean | null {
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

/** Reads the mean of an outcome from a summary. */
export function outcomeMean(summary: RunsSummary, { name }: RunOutcome): OutcomeMean {
  const { meanRounds, interval, t99, maxLoad, messages, rumor, reached, time, outcomes } = summary;
  const own: Partial<Record<OutcomeName, [mean?: number | null, interval?: Interval | null]>> = {
    num_rounds: [meanRounds, interval],
    t99: [t99],
    max_load: [maxLoad],
    messages: [messages],
    residue: [rumor?.residue, rumor?.interval],
    traffic: [rumor?.traffic],
    t_last: [rumor?.tLast],
    reached: [reached],
    time100: [time],
  };
  return outcomes?.[name] ?? { mean: own[name]?.[0] ?? null, interval: own[name]?.[1] ?? null };
}

/** Returns the mean of an outcome in time over the runs that have a value, and their number, which may be 0. */
export function knownMean(
  row: Pick<RunsSummary, 'outcomes' | 'runs'> & Pick<Sample, 'timedKind'>,
  name: OutcomeName,
): NonNullable<OutcomeMean['partial']> {
  const { outcomes, runs } = row;
  const {
    mean = null,
    interval = null,
    partial,
  } = (hasOutcome(row, name) && outcomes?.[name]) || {};
  return partial ?? { mean, interval, runs: mean === null ? 0 : runs };
}

/** Returns an outcome of a run; null: the run did not get that far, or it is unknown; undefined: it has no such outcome. */
export function outcomeIn(
  run: SummarizedRun,
  { name, summary, implied }: RunOutcome,
): number | null | undefined {
  if (summary?.kind === 'censored' && !run.converged && !run.cut_off) return null;
  return run[name] === undefined && summary?.isImplied ? implied?.(run) : run[name];
}

function meanOver(runs: readonly SummarizedRun[], outcome: RunOutcome): OutcomeMean {
  const values = runs.map((run) => outcomeIn(run, outcome));
  const { summary, min = -Infinity, max = Infinity } = outcome;
  if (!values.every((value) => typeof value === 'number')) return { mean: null, interval: null };
  const interval = summary?.kind === 'mean' ? null : meanInterval(values);
  return {
    mean: mean(values),
    interval:
      interval === null || summary?.kind === 'censored'
        ? interval
        : { low: Math.max(min, interval.low), high: Math.min(max, interval.high) },
  };
}

/** Returns only the fields of a run that a summary needs, to save memory. */
export function summarizedRun(run: SummarizedRun): SummarizedRun {
  const { num_rounds, converged, exchanges, cut_off } = run;
  const outcomes: Record<string, number | null | undefined> = {};
  for (const { name } of SUMMARIZED) outcomes[name] = run[name];
  return { num_rounds, converged, exchanges, cut_off, ...outcomes };
}

/** Returns the number of runs that stopped at their limit of rounds. */
export function stoppedOf(row: Pick<RunsSummary, 'runs' | 'converged' | 'cutOff'>): number {
  return row.runs - row.converged - (row.cutOff ?? 0);
}

/** Returns a run's rounds, or Infinity if it stopped at its limit. */
export function roundsOf(run: SummarizedRun): number {
  return outcomeIn(run, OUTCOME.num_rounds) ?? Number.POSITIVE_INFINITY;
}

/** Checks whether nodes lose interest in some runs of a table, so that its rows are compared by what they reach. */
export function hasRumors({
  rows,
}: {
  readonly rows: readonly Pick<RunsSummary, 'rumor'>[];
}): boolean {
  return rows.some(({ rumor }) => rumor !== undefined);
}

/**
 * Returns the mean share of nodes that never got the value: 0 if all runs ended with all nodes agreeing; null: unknown.
 */
export function residueOf({
  rumor,
  runs,
  converged,
  reached,
}: Pick<RunsSummary, 'rumor' | 'runs' | 'converged' | 'reached'>): number | null {
  if (rumor !== undefined) return rumor.residue;
  // With faults, runs can converge although some nodes never got the value.
  return reached === undefined ? (converged === runs ? 0 : null) : 1 - reached;
}

/** Orders rows by the share of nodes that they reach, and then by their messages. */
export function byReach(one: RunsSummary, other: RunsSummary): number {
  const missed = (row: RunsSummary) => residueOf(row) ?? 1;
  return missed(one) - missed(other) || (one.messages ?? 0) - (other.messages ?? 0);
}
