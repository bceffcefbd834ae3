/** Estimates all outcomes of a set of runs, and maps the estimates to the fields of the JSON output. */

import { type Interval, MIN_VALUES_FOR_INTERVAL, median } from '../../../base/statistics/index.ts';
import { readEnding } from '../../../simulator/evidence/ending.ts';
import type { Aggregate } from '../../../simulator/model/index.ts';
import { rumorValue } from '../../../simulator/model/node/start.ts';
import {
  hasOutcome,
  isPooled,
  OUTCOME,
  type OutcomeName,
  type RunOutcome,
} from '../../../simulator/record/outcomes.ts';
import type { PartialRunRow } from '../../../simulator/results/index.ts';
import type { Experiment } from '../data/claim.ts';
import { type Estimate, estimate, measuredPart } from '../data/estimate.ts';
import { kindOf } from '../data/kinds/index.ts';
import {
  findOutbreaks,
  findSourceDown,
  type Outbreaks,
  type SourceDown,
} from '../data/kinds/outbreaks.ts';
import { parseStatistic } from '../data/parse-statistic.ts';
import { countUnpublished, type Unpublished } from '../data/pooled.ts';
import type { ComparedRun, Sample } from '../data/samples.ts';
import { withoutStalled } from '../data/stalled.ts';
import { defaultStatistic, statisticName, valuesIn } from '../data/statistic.ts';

/** The fields of a run that a summary needs. */
type SummarizedRun = Pick<PartialRunRow, 'num_rounds' | 'converged' | 'exchanges'> &
  Partial<Pick<PartialRunRow, OutcomeName>>;

const SUMMARIZED = kindOf().summarized([]);

/** The summary of one outcome over several runs, in its unit. */
export interface OutcomeMean {
  /** Null if a run has no value. For an event rate, the total number of events divided by the total node-hours. */
  readonly mean: number | null;
  /** Set if `mean` is no mean over runs, but the outcome's value for the deliveries of all runs together. */
  readonly isPooled?: true;
  /**
   * The 95 % confidence interval (Student's t), clamped to the outcome's bounds. Null if there are fewer than 5 runs,
   * or if the outcome is declared without an interval. For an event rate, this is instead the Poisson interval from
   * `rateInterval`.
   */
  readonly interval: Interval | null;
  /** Set only for an event rate: the total number of events and the total node-hours of all runs. */
  readonly events?: number;
  readonly nodeHours?: number;
  /** Whether the mean is only a lower bound, because runs ended too early. */
  readonly isLowerBound?: true;
  /**
   * The summary of only those runs that have a value, and the number of those runs. Set only for timed runs, and only
   * if some runs lack a value.
   */
  readonly partial?: { readonly runs: number } & Pick<OutcomeMean, 'mean' | 'interval'>;
}

/** The estimates for a set of runs, keyed by statistic name. */
export type Estimates = Readonly<Partial<Record<string, Estimate>>>;

/**
 * The summary of several runs. All fields except `estimates` appear in the JSON output and are derived from
 * `estimates`. Some outcomes have dedicated fields, and the rest are in `outcomes`. For timed runs, the round-based
 * fields are null.
 */
export interface RunsSummary {
  /** The mean of each outcome that declares a summary and exists in all runs. Omitted from the JSON output. */
  readonly estimates: Estimates;
  readonly runs: number;
  /** Number of runs that converged. */
  readonly converged: number;
  /**
   * The number of runs that ended without converging because nodes were permanently unreachable. Absent if there are
   * none. These runs are included in the statistics of rounds, unless they have stalled.
   */
  readonly cutOff?: number;
  /**
   * The runs in which the rumor could not spread, and how many of them are among `cutOff`. The statistics of rounds
   * and the mean delivery times leave them out. Absent if there are none.
   */
  readonly stalled?: { readonly runs: number; readonly cutOff: number };
  /**
   * The number of runs in which all nodes received the rumor, or null if unknown. Set only if nodes can lose interest
   * in at least one row of the table.
   */
  readonly reachedAll?: number | null;
  /** Mean rounds. Null if a run stopped at the round limit. */
  readonly meanRounds: number | null;
  /** 95 % confidence interval of the mean (Student's t); null with fewer than 5 runs. */
  readonly interval: Interval | null;
  /** Median rounds. Runs that stopped at the round limit count as infinite. Null if the median is infinite. */
  readonly medianRounds: number | null;
  /**
   * A lower bound on the mean rounds. A run that did not converge is counted as if it had converged in its last round.
   * Null for timed runs.
   */
  readonly lowerBound: number | null;
  /** The mean number of rounds until 99 % of the nodes hold the final value. Null if a run never reached 99 %. */
  readonly t99: number | null;
  /** Mean exchanges per round of the busiest node; null if unknown for a run. */
  readonly maxLoad: number | null;
  /** Mean number of messages; null if unknown for a run. */
  readonly messages: number | null;
  /** The reach and traffic of a rumor. Absent if nodes cannot lose interest. */
  readonly rumor?: RumorSummary;
  /** Set only if the runs of an epidemic fall into two groups. */
  readonly outbreaks?: Outbreaks;
  /** Set only if the sources of an epidemic went down in some runs. */
  readonly sourceDown?: SourceDown;
  /**
   * The mean time, in rounds, until all nodes hold the final value. Set only if nodes have their own clocks. Null if a
   * run never reached that state.
   */
  readonly time?: number | null;
  /**
   * The mean share of all nodes that hold the final value at the end. Set only if there are simulated faults, or if the
   * end rule can stop runs early.
   */
  readonly reached?: number;
  /** Set only if some items of timed runs were never published, because their source was down. */
  readonly unpublished?: Unpublished;
  /** The number of runs that ended split, although their faults were over. Absent if there are none. */
  readonly split?: number;
  /** The remaining outcomes that all runs have. Absent if there are none. */
  readonly outcomes?: Means;
}

type Means = Partial<Record<OutcomeName, OutcomeMean>>;

/** The mean results of rumor runs in which nodes can lose interest and stop spreading the rumor. */
interface RumorSummary {
  /** Share of the nodes that never got the rumor. */
  readonly residue: number;
  /**
   * The 95 % confidence interval of the residue (Student's t), clamped to the range 0 to 1. Null if there are fewer
   * than 5 runs.
   */
  readonly interval: Interval | null;
  /** Messages with the rumor, per node. */
  readonly traffic: number;
  /** The last round in which a node got the rumor. */
  readonly tLast: number;
}

/** Summarizes one or more round-based runs. Omits the results that would require knowing the settings or the graph. */
export function summarize(runs: readonly SummarizedRun[]): RunsSummary {
  const experiment = {
    runs: runs as ComparedRun[],
    settings: {},
    faultSpec: {},
    conditions: { nodes: null },
  };
  return summarizeOutcomes([experiment], SUMMARIZED);
}

/**
 * Summarizes the runs of samples.
 *
 * @param table all samples of the table in which the summary is shown
 */
export function summarizeSamples(samples: readonly Sample[], table = samples): RunsSummary {
  const summary = summarizeOutcomes(samples, kindOf(samples[0]).summarized(samples));
  // Check round-based runs only (for which `lowerBound` is not null), because a timed protocol may have a counter with
  // the same name as the outcome.
  const has = (name: OutcomeName) =>
    summary.lowerBound !== null && table.some(({ runs }) => runs[0][name] !== undefined);
  // If nodes lose interest in any row of the table, compute the residue for the other rows too, so that the rows can be
  // compared.
  const implied = has('residue') ? ['residue', 'reached_all'] : has('reached') ? ['reached'] : [];
  const quantiles = has('final_size') ? ['final_size:p10', 'final_size:p90'] : [];
  const further = [...implied, ...quantiles].map((name) => [
    name,
    estimate(samples, parseStatistic(name)),
  ]);
  const estimates: Estimates = { ...Object.fromEntries(further), ...summary.estimates };
  if (!has('residue')) return { ...summary, estimates };
  const { rumor, runs } = summary;
  const share = estimates.reached_all!.value;
  const reachedAll = share === null ? null : Math.round(share * runs);
  // Rounding can make every stored residue 0 although some runs missed a node. In that case, do not report that all
  // runs had the same residue.
  if (rumor?.residue !== 0 || reachedAll === runs) return { ...summary, estimates, reachedAll };
  return {
    ...summary,
    estimates: { ...estimates, residue: { ...estimates.residue!, isAlike: false } },
    reachedAll,
    rumor: { ...rumor, interval: null },
  };
}

function summarizeOutcomes(
  experiments: readonly Experiment[],
  candidates: readonly RunOutcome[],
): RunsSummary {
  const runs = experiments.flatMap((experiment) => experiment.runs);
  const available = candidates.filter(
    ({ name, summary }) => summary?.isImplied || runs.every((run) => run[name] !== undefined),
  );
  const estimates: Record<string, Estimate> = {};
  const roundMeans: Means = {};
  const outcomes: Means = {};
  for (const outcome of available) {
    const statistic = defaultStatistic(outcome);
    estimates[statistic.name] = estimate(experiments, statistic);
    const hasKey = outcome.subject !== 'counter' && DEDICATED_FIELD_OUTCOMES.includes(outcome.name);
    (hasKey ? roundMeans : outcomes)[outcome.name] = {
      ...toOutcomeMean(estimates[statistic.name], outcome),
      ...(isPooled(outcome) && { isPooled: true }),
    };
  }
  const { num_rounds, t99, max_load, messages, residue, traffic, t_last, reached, time100 } =
    roundMeans;
  if (traffic && !residue) outcomes.traffic = traffic;
  // Runs on several graphs could form groups just because the graphs differ.
  const isOneGraph = num_rounds && experiments.length === 1;
  const outbreaks = isOneGraph && findOutbreaks(runs);
  const sourceDown =
    isOneGraph &&
    findSourceDown(runs, rumorValue((experiments[0].settings.aggregate ?? 'minimum') as Aggregate));
  const unpublished = countUnpublished(experiments);
  const cutOff = num_rounds ? runs.filter((run) => run.cut_off).length : 0;
  const speed = num_rounds ? OUTCOME.num_rounds : OUTCOME.mean_ms;
  const counted = experiments.flatMap((experiment) => withoutStalled(experiment, speed).runs);
  const stalled = estimates[statisticName(speed)] ? runs.length - counted.length : 0;
  const split = experiments
    .filter(({ timedKind }) => timedKind?.views)
    .flatMap((experiment) => experiment.runs.map((run) => readEnding(experiment, run)))
    .filter(({ isSplit, isInFault }) => isSplit && !isInFault).length;
  const middle = num_rounds ? median(listRounds(experiments)) : Number.NaN;
  return {
    estimates,
    runs: runs.length,
    converged: runs.filter((run) => run.converged).length,
    ...(cutOff > 0 && { cutOff }),
    ...(stalled > 0 && {
      stalled: { runs: stalled, cutOff: cutOff - counted.filter((run) => run.cut_off).length },
    }),
    meanRounds: num_rounds?.mean ?? null,
    interval: num_rounds?.interval ?? null,
    medianRounds: Number.isFinite(middle) ? middle : null,
    lowerBound: num_rounds ? measuredPart(estimates.rounds).value : null,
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
    ...(outbreaks && { outbreaks }),
    ...(sourceDown && { sourceDown }),
    ...(reached && { reached: reached.mean! }),
    ...(time100 && { time: time100.mean }),
    ...(unpublished && { unpublished }),
    ...(split > 0 && { split }),
    ...(Object.keys(outcomes).length > 0 && { outcomes }),
  };
}

/** The outcomes that have dedicated fields in `RunsSummary`. */
const DEDICATED_FIELD_OUTCOMES: readonly OutcomeName[] = [
  'num_rounds',
  't99',
  'max_load',
  'messages',
  'residue',
  'traffic',
  't_last',
  'reached',
  'time100',
];

/**
 * Converts an estimate to the form used in the JSON output. In that form, the interval has zero width if all runs have
 * the same value.
 */
function toOutcomeMean(estimate: Estimate, { summary }: RunOutcome): OutcomeMean {
  const { partial, events, nodeHours, isLowerBound } = estimate;
  const { value, interval, runs, isAlike } = measuredPart(estimate);
  const bound = isLowerBound && { isLowerBound };
  if (events !== undefined) return { mean: value, interval, events, nodeHours, ...bound };
  if (value === null || (summary?.kind === 'censored' && partial))
    return { mean: null, interval: null, ...bound };
  const ends = isAlike && runs >= MIN_VALUES_FOR_INTERVAL ? { low: value, high: value } : interval;
  const measured = {
    mean: value,
    interval:
      ends === null || summary?.kind === 'mean'
        ? null
        : summary?.kind === 'censored'
          ? { mean: value, low: 2 * value - ends.high, high: ends.high }
          : ends,
  };
  return partial && partial.runs < partial.allRuns
    ? { mean: null, interval: null, partial: { runs, ...measured }, ...bound }
    : { ...measured, ...bound };
}

/**
 * Returns a summary's estimate of a built-in outcome. Returns undefined if the runs lack the outcome, even if they have
 * a protocol counter with the same name.
 */
export function estimateIn(
  row: Pick<RunsSummary, 'estimates'> & Pick<Sample, 'timedKind'>,
  name: OutcomeName,
): Estimate | undefined {
  return hasOutcome(row, name) ? row.estimates[statisticName({ name })] : undefined;
}

/** Returns the mean of an outcome over the runs that have a value, and the number of those runs, which may be 0. */
export function knownMean(...[row, name]: Parameters<typeof estimateIn>) {
  return measuredPart(estimateIn(row, name));
}

/** Returns the mean share of (item, node) pairs that timed runs delivered. Returns 1 for round-based runs. */
export function deliveredShare({ estimates }: Pick<RunsSummary, 'estimates'>): number {
  return estimates.delivered?.value ?? 1;
}

/** Returns the rounds that the statistics rest on, with Infinity for a run that did not get to its end. */
export function listRounds(experiments: readonly Experiment[]): number[] {
  return valuesIn(experiments, defaultStatistic(OUTCOME.num_rounds));
}

/**
 * Checks whether nodes lose interest in any run of a table. If so, the table's rows are compared by how many nodes they
 * reach.
 */
export function hasRumors({
  rows,
}: {
  readonly rows: readonly Pick<RunsSummary, 'rumor'>[];
}): boolean {
  return rows.some(({ rumor }) => rumor !== undefined);
}

/**
 * Returns the mean share of nodes that never received the value: 0 if all runs ended with all nodes agreeing, and null
 * if unknown.
 */
export function computeResidue({
  rumor,
  runs,
  converged,
  reached,
}: Pick<RunsSummary, 'rumor' | 'runs' | 'converged' | 'reached'>): number | null {
  if (rumor !== undefined) return rumor.residue;
  // With faults, runs can converge although some nodes never got the value.
  return reached === undefined ? (converged === runs ? 0 : null) : 1 - reached;
}

/** Orders rows by the share of nodes that they reach, highest first, and then by their number of messages. */
export function byReach(first: RunsSummary, other: RunsSummary): number {
  const missed = (row: RunsSummary) => computeResidue(row) ?? 1;
  return missed(first) - missed(other) || (first.messages ?? 0) - (other.messages ?? 0);
}
