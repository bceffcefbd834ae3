/** The outcomes that questions show, summarized and written as `gossip run` does. */

import type { Experiment, Objection } from '../../../../../analysis/compare/support/claim.ts';
import { exceedsUplink } from '../../../../../analysis/compare/support/scope.ts';
import { findObjection } from '../../../../../analysis/compare/support/support.ts';
import {
  measuredText,
  notationOf,
  rateDigits,
  rateText,
} from '../../../../../analysis/compare/texts/amounts.ts';
import {
  type Interval,
  mean,
  meanInterval,
  rateInterval,
} from '../../../../../base/statistics/index.ts';
import type { TimedRow } from '../../../../library/simulation.ts';

/** An outcome of runs in time. */
export interface Measure {
  /** The column of rows. */
  readonly name: string;
  readonly unit: 'ms' | 'bytes' | 'bytes per second' | 'per node and hour';
}

/** The outcomes that answers name. */
export const MEASURES = {
  reach: { name: 'p99_ms', unit: 'ms' },
  perItem: { name: 'bytes_per_item', unit: 'bytes' },
  suspected: { name: 'first_suspect_ms', unit: 'ms' },
  firstDead: { name: 'first_dead_ms', unit: 'ms' },
  allDead: { name: 'all_dead_ms', unit: 'ms' },
  suspicions: { name: 'false_suspicions', unit: 'per node and hour' },
  deaths: { name: 'false_deaths', unit: 'per node and hour' },
  perSecond: { name: 'bytes_per_s', unit: 'bytes per second' },
} as const satisfies Record<string, Measure>;

/** Bars on one axis: an outcome of each side, or several outcomes, with labels, of a single side. */
export interface Chart {
  readonly title: string;
  readonly measures: readonly (Measure & { readonly label?: string })[];
}

/** How long an item takes, and what it costs. */
export const BROADCAST_CHARTS: readonly Chart[] = [
  { title: 'Time until 99 % have an item', measures: [MEASURES.reach] },
  { title: 'What a node sends per item', measures: [MEASURES.perItem] },
];

/** How one cluster notices a crash, and how often it is wrong. */
export const CRASH_CHARTS: readonly Chart[] = [
  {
    title: 'Time from the crash until',
    measures: [
      { ...MEASURES.suspected, label: 'one suspects it' },
      { ...MEASURES.firstDead, label: 'one marks it failed' },
      { ...MEASURES.allDead, label: 'all know' },
    ],
  },
  {
    title: 'False alarms per node and hour',
    measures: [
      { ...MEASURES.suspicions, label: 'suspected' },
      { ...MEASURES.deaths, label: 'marked failed' },
    ],
  },
];

/** The same for two clusters. */
export const CRASH_COMPARED: readonly Chart[] = [
  { title: 'Time until all know of a crash', measures: [MEASURES.allDead] },
  { title: 'Wrongly marked failed, per node and hour', measures: [MEASURES.deaths] },
  { title: 'What a node sends', measures: [MEASURES.perSecond] },
  { title: 'Wrongly suspected, per node and hour', measures: [MEASURES.suspicions] },
];

/** The mean of an outcome over the runs that have it. */
export interface Estimate {
  readonly mean: number;
  /** The 95 % confidence interval; null if there are too few runs. */
  readonly interval: Interval | null;
  readonly runs: number;
}

/** Returns the values of a column in the runs that have one. */
export function known(rows: readonly TimedRow[], name: string): number[] {
  return rows.map((row) => row[name]).filter((value) => typeof value === 'number');
}

/** Returns null if no run has the outcome. False alarms are all events over all hours. */
export function estimate(rows: readonly TimedRow[], { name, unit }: Measure): Estimate | null {
  const values = known(rows, name);
  const runs = values.length;
  if (runs === 0) return null;
  if (unit === 'per node and hour') {
    const hours = known(rows, 'node_hours');
    const { rate, low, high } = rateInterval(
      values.map((value, run) => ({
        events: Math.round(value * hours[run]),
        exposure: hours[run],
      })),
    );
    return { mean: rate, interval: { low, high }, runs };
  }
  return { mean: mean(values), interval: meanInterval(values), runs };
}

/** Returns "13.3 s". */
export function amount(value: number, { unit }: Measure): string {
  return unit === 'per node and hour' ? rateDigits(value) : measuredText(value, null, unit);
}

/** Returns "13.3 ±0.8 s", or of false alarms "1.4 (1.2 to 1.7)". */
export function estimateText({ mean, interval }: Estimate, { unit }: Measure): string {
  if (unit === 'per node and hour') return rateText(mean, interval);
  const { digits, symbol } = notationOf(mean, unit)!;
  return `${digits(mean)}${interval === null ? '' : ` ±${digits(interval.high - mean)}`}${symbol}`;
}

/** Returns why the runs of a broadcast question do not support a claim about an outcome; null if they do. */
export function objectionTo(
  rows: readonly TimedRow[],
  { name, unit }: { readonly name: string; readonly unit: string },
): Objection | null {
  const experiment = experimentOf(rows);
  return experiment && findObjection([experiment], { outcome: name, unit });
}

/** Checks whether the items of a broadcast question came faster than some uplink could send them. */
export function isUnsustainable(rows: readonly TimedRow[]): boolean {
  const experiment = experimentOf(rows);
  return experiment !== null && exceedsUplink(experiment);
}

/** Returns the runs of a broadcast question as one experiment; null for other runs. */
function experimentOf(rows: readonly TimedRow[]): Experiment | null {
  const [first] = rows;
  if (first?.backlog_bytes === undefined) return null;
  return {
    // The library's rows have their settings as columns.
    settings: first as Experiment['settings'],
    conditions: { nodes: Number(first.nodes) },
    timedKind: { isBroadcast: first.items !== undefined, hasBacklog: true },
    runs: rows,
  };
}

/** Returns the share of the deliveries, or of the crashes, that the times of these runs are about. */
export function completeShare(rows: readonly TimedRow[]): number {
  const shares = [...known(rows, 'delivered'), ...known(rows, 'detected')];
  return shares.length === 0 ? 0 : mean(shares);
}

/**
 * Returns the mean of `rows` over that of `base`, if their runs tell the two apart; otherwise null. Runs with the same
 * number are pairs, since they have the same seed.
 *
 * @param comparisons how many such claims share the risk of 5 % that one is wrong
 */
export function clearRatio(
  rows: readonly TimedRow[],
  base: readonly TimedRow[],
  { name }: Measure,
  comparisons = 1,
): number | null {
  const [one, other] = [known(rows, name), known(base, name)];
  if (one.length < rows.length || other.length < base.length) return null;
  const differences = one.map((value, run) => value - other[run]);
  const interval = meanInterval(differences, 1 - 0.05 / comparisons);
  if (interval === null || (interval.low <= 0 && interval.high >= 0)) return null;
  return mean(one) / mean(other);
}
