/**
 * The outcomes that the Questions view displays. They are summarized and formatted in the same way as in the output of
 * the command `gossip run`.
 */

import {
  bonferroniLevel,
  differenceProbability,
} from '../../../../../analysis/compare/contrast.ts';
import {
  estimate as estimateRuns,
  measuredPart,
} from '../../../../../analysis/compare/estimate.ts';
import { defaultStatistic, type Statistic } from '../../../../../analysis/compare/statistic.ts';
import type { Experiment, Objection } from '../../../../../analysis/compare/support/claim.ts';
import { exceedsUplink } from '../../../../../analysis/compare/support/scope.ts';
import { findObjection } from '../../../../../analysis/compare/support/support.ts';
import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  pairedMeans,
} from '../../../../../base/statistics/index.ts';
import { OUTCOME } from '../../../../../simulation/record/outcomes.ts';
import type { TimedRow } from '../../../../library/simulation.ts';

/** An outcome of timed runs, together with the statistic that summarizes it. */
export type Measure = Statistic;

/** The outcomes that answers refer to. */
export const MEASURES = {
  time: defaultStatistic(OUTCOME.mean_ms),
  p99: defaultStatistic(OUTCOME.delivery_p99_ms),
  perItem: defaultStatistic(OUTCOME.bytes_per_item),
  suspected: defaultStatistic(OUTCOME.first_suspect_ms),
  firstDead: defaultStatistic(OUTCOME.first_dead_ms),
  allDead: defaultStatistic(OUTCOME.all_dead_ms),
  suspicions: defaultStatistic(OUTCOME.false_suspicions),
  deaths: defaultStatistic(OUTCOME.false_deaths),
  perSecond: defaultStatistic(OUTCOME.load_bytes_per_s),
} as const;

/**
 * A bar chart with a single axis. It either compares one outcome across several simulations (sides), or shows several
 * outcomes of a single simulation, each with a caption.
 */
export interface Chart {
  readonly title: string;
  readonly measures: readonly (Measure & { readonly caption?: string })[];
}

/** The charts for broadcasts: how long an item takes to spread, and how many bytes it costs. */
export const BROADCAST_CHARTS: readonly Chart[] = [
  { title: 'Mean time until a node has an item', measures: [MEASURES.time] },
  { title: 'Time within which 99 % of all deliveries happen', measures: [MEASURES.p99] },
  { title: 'What a node sends per item', measures: [MEASURES.perItem] },
];

/** The charts for a single cluster: how fast it detects a crash, and how often it raises false alarms. */
export const CRASH_CHARTS: readonly Chart[] = [
  {
    title: 'Time from the crash until',
    measures: [
      { ...MEASURES.suspected, caption: 'a node suspects it' },
      { ...MEASURES.firstDead, caption: 'a node marks it failed' },
      { ...MEASURES.allDead, caption: 'all nodes know' },
    ],
  },
  {
    title: 'False alarms per node and hour',
    measures: [
      { ...MEASURES.suspicions, caption: 'suspected' },
      { ...MEASURES.deaths, caption: 'marked failed' },
    ],
  },
];

/** The crash detection charts for comparing two clusters. */
export const CRASH_COMPARED: readonly Chart[] = [
  { title: 'Time until all nodes know of a crash', measures: [MEASURES.allDead] },
  { title: 'Wrongly marked failed, per node and hour', measures: [MEASURES.deaths] },
  { title: 'What a node sends', measures: [MEASURES.perSecond] },
  { title: 'Wrongly suspected, per node and hour', measures: [MEASURES.suspicions] },
];

/** The mean of an outcome over the runs that have a value for it, or its value in the pooled runs. */
export interface Estimate {
  readonly value: number;
  /** The 95 % confidence interval, or null if there are too few runs. */
  readonly interval: Interval | null;
  readonly runs: number;
}

/** Returns the numeric values of a column, skipping the runs that have no value in it. */
export function columnValues(rows: readonly TimedRow[], name: string): number[] {
  return rows.map((row) => row[name]).filter((value) => typeof value === 'number');
}

/** Estimates an outcome from the runs. Returns null if no run has it, or if it falls on a missing delivery. */
export function estimate(rows: readonly TimedRow[], measure: Measure): Estimate | null {
  if (rows.length === 0) return null;
  const { value, interval, runs } = measuredPart(estimateRuns([toExperiment(rows)], measure));
  return value === null ? null : { value, interval, runs };
}

const isBroadcastRun = ([first]: readonly TimedRow[]) => first?.backlog_bytes !== undefined;

/**
 * Returns an objection if the runs of a broadcast simulation yield no trustworthy value for an outcome, for example
 * because they ended too early. Returns null otherwise, and for runs that are not broadcast runs.
 */
export function findClaimProblem(rows: readonly TimedRow[], measure: Measure): Objection | null {
  return isBroadcastRun(rows) ? findObjection([toExperiment(rows)], measure) : null;
}

/**
 * Checks whether a broadcast simulation overloads the network: items were published faster than the uplink of at least
 * one node could send them.
 */
export function isUnsustainable(rows: readonly TimedRow[]): boolean {
  return isBroadcastRun(rows) && exceedsUplink(toExperiment(rows));
}

/** Wraps the runs of one simulation in an `Experiment`, which is the input type of the analysis functions. */
function toExperiment(rows: readonly TimedRow[]): Experiment {
  const [first] = rows;
  return {
    // Rows returned by the library include their settings as columns.
    settings: first as Experiment['settings'],
    conditions: { nodes: Number(first.nodes) },
    timedKind: {
      isBroadcast: first.items !== undefined,
      addedOutcomes: Object.keys(first),
      ...(isBroadcastRun(rows) && { hasBacklog: true }),
      ...(first.false_deaths !== undefined && { views: 'full' }),
    },
    runs: rows,
  };
}

/**
 * Returns the fraction of expected deliveries that were made, or the fraction of crashes that were detected, averaged
 * over the runs. The measured times do not include the missing deliveries or the undetected crashes.
 */
export function completeShare(rows: readonly TimedRow[]): number {
  const shares = [...columnValues(rows, 'delivered'), ...columnValues(rows, 'detected')];
  return shares.length === 0 ? 0 : mean(shares);
}

/**
 * Compares a mean between two sets of runs. If the difference is statistically significant, returns the mean of
 * `rows` divided by the mean of `base`. Otherwise returns null. The test is that of `gossip compare`.
 * It is paired, because runs with the same number have the same seed.
 *
 * @param comparisons the total number of comparisons. The 5 % significance level is divided by this number (Bonferroni
 * correction).
 */
export function significantRatio(
  rows: readonly TimedRow[],
  base: readonly TimedRow[],
  { name }: Measure,
  comparisons = 1,
): number | null {
  const [values, baseValues] = [columnValues(rows, name), columnValues(base, name)];
  if (values.length < rows.length || baseValues.length < base.length) return null;
  if (values.length < MIN_VALUES_FOR_INTERVAL) return null;
  if (differenceProbability(pairedMeans(values, baseValues)) >= bonferroniLevel(comparisons))
    return null;
  return mean(values) / mean(baseValues);
}
