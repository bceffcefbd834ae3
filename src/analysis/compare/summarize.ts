import { type Interval, mean, meanInterval, median } from '../../base/statistics/index.ts';
import type { PartialRunRow } from '../../simulation/storage/index.ts';

/** The fields of a run that a summary needs. */
export type SummarizedRun = Pick<
  PartialRunRow,
  | 'num_rounds'
  | 'converged'
  | 't99'
  | 'max_load'
  | 'exchanges'
  | 'messages'
  | 'residue'
  | 'traffic'
  | 't_last'
  | 'time100'
  | 'reached'
>;

/** Summary statistics of several runs. */
export interface RunsSummary {
  readonly runs: number;
  /** Number of runs that converged. */
  readonly converged: number;
  /** Mean rounds; null if a run did not converge. */
  readonly meanRounds: number | null;
  /** 95 % confidence interval of the mean (Student's t); null with fewer than 5 runs. */
  readonly interval: Interval | null;
  /** Median rounds. Runs that did not converge count as infinite; null if the median is infinite. */
  readonly medianRounds: number | null;
  /** Lower bound of the mean: a run that did not converge counts with its last round. */
  readonly lowerBound: number;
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
}

/** Means over runs with a rumor in which nodes lose interest. */
export interface RumorSummary {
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
  const rounds = runs.map(roundsOf);
  const all = rounds.every(Number.isFinite);
  const middle = median(rounds);
  const t99 = runs.map((run) => run.t99 ?? Number.POSITIVE_INFINITY);
  const loads = runs.flatMap((run) => run.max_load ?? []);
  const messages = runs.flatMap((run) => messagesOf(run) ?? []);
  const reached = runs.flatMap((run) => run.reached ?? []);
  const times = runs.flatMap(({ time100 }) => (time100 === undefined ? [] : [time100]));
  return {
    runs: runs.length,
    converged: runs.filter((run) => run.converged).length,
    meanRounds: all ? mean(rounds) : null,
    interval: all ? meanInterval(rounds) : null,
    medianRounds: Number.isFinite(middle) ? middle : null,
    lowerBound: mean(runs.map((run) => run.num_rounds)),
    t99: t99.every(Number.isFinite) ? mean(t99) : null,
    maxLoad: loads.length === runs.length ? mean(loads) : null,
    messages: messages.length === runs.length ? mean(messages) : null,
    ...rumorOf(runs),
    ...(reached.length === runs.length && { reached: mean(reached) }),
    ...(times.length === runs.length && {
      time: times.includes(null) ? null : mean(times.map(Number)),
    }),
  };
}

/** Returns the messages of a run. Without the column, each exchange had a request and a reply. */
function messagesOf({ messages, exchanges }: SummarizedRun): number | null {
  return messages ?? (exchanges === null ? null : 2 * exchanges);
}

function rumorOf(runs: readonly SummarizedRun[]): { readonly rumor?: RumorSummary } {
  const residues = runs.flatMap(({ residue }) => residue ?? []);
  if (residues.length < runs.length) return {};
  const interval = meanInterval(residues);
  return {
    rumor: {
      residue: mean(residues),
      interval: interval && {
        low: Math.max(0, interval.low),
        high: Math.min(1, interval.high),
      },
      traffic: mean(runs.map(({ traffic }) => traffic ?? 0)),
      tLast: mean(runs.map(({ t_last }) => t_last ?? 0)),
    },
  };
}

/** Returns only the fields of a run that a summary needs, to save memory. */
export function summarizedRun(run: SummarizedRun): SummarizedRun {
  const { num_rounds, converged, t99, max_load, exchanges } = run;
  const { messages, residue, traffic, t_last, time100, reached } = run;
  return {
    ...{ num_rounds, converged, t99, max_load, exchanges },
    ...{ messages, residue, traffic, t_last, time100, reached },
  };
}

/** Returns a run's rounds, or Infinity if it did not converge. */
export function roundsOf(run: Pick<SummarizedRun, 'num_rounds' | 'converged'>): number {
  return run.converged ? run.num_rounds : Number.POSITIVE_INFINITY;
}
