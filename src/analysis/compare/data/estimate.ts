/**
 * The single estimator used by all analyses. Computes a statistic over runs, with its confidence interval and
 * information on missing data. This module also runs in browsers.
 */
import {
  type Interval,
  lateShareInterval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  meanInterval,
  quantile,
  quantileInterval,
  rateInterval,
  shareInterval,
} from '../../../base/statistics/index.ts';
import { hasOutcome, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import type { Cell } from '../../answer/answer.ts';
import {
  ALL_EQUAL_TEXT,
  formatValue,
  NOT_REACHED,
  numberCell,
  percentText,
  shareRangeText,
  textCell,
} from '../../answer/format.ts';
import type { Experiment } from './claim.ts';
import { isLowerBound } from './cut-short.ts';
import {
  arrivedShare,
  outlierShare,
  pooledInterval,
  pooledValue,
  poolsRuns,
  readDeliveries,
} from './pooled.ts';
import { countedRuns } from './stalled.ts';
import { isDetection, measuredIn, outcomeBounds, type Statistic, valuesIn } from './statistic.ts';
import { hasTrait, isPlainDelivery } from './traits.ts';

/** A value with its 95 % confidence interval. */
export interface Mean {
  readonly value: number;
  /**
   * Null if there are too few runs. Also null if all runs have the same value (`isAlike`), unless the statistic is a
   * share or a rate.
   */
  readonly interval: Interval | null;
  readonly runs: number;
  /** Whether there are several runs, and all have the same value. */
  readonly isAlike: boolean;
}

/** The estimated value of a statistic over a set of runs. Plain JSON. */
export interface Estimate extends Omit<Mean, 'value'> {
  /** Null if the value is unknown or infinite, because runs ended too early or lack the outcome. */
  readonly value: number | null;
  /** The number of runs that ended before the outcome could be measured, for example without converging. */
  readonly unfinished: number;
  /**
   * The mean of all values that were measured, including values from runs that ended too early. Set only if some runs
   * lack a complete value. No conclusion is based on this mean.
   */
  readonly partial?: Mean & { readonly allRuns: number };
  /** Whether the value is only a lower bound, because runs ended too early or their reads were sparse. */
  readonly isLowerBound?: true;
  /**
   * The mean share of (item, node) pairs that timed runs delivered. Set only if it is below 1 and the statistic is not
   * `delivered` itself. For a pooled statistic, it is `arrivedShare`, which covers the same deliveries.
   */
  readonly delivered?: number;
  /** The mean share of crashes that were detected. Set only for detection times, and only if it is below 1. */
  readonly detected?: number;
  /** The mean share of leaves that became known to all. Set only for the time that this takes, and only if below 1. */
  readonly known?: number;
  /** Set only for a rate: the event count and the node-hours that it is computed from. */
  readonly events?: number;
  readonly nodeHours?: number;
}

/**
 * Estimates a statistic from all runs of the given experiments. Uses Student's t interval for a mean, an exact interval
 * for a share or a quantile, a Poisson interval for a rate, and `pooledInterval` for pooled deliveries. If the runs are
 * on several graphs, the interval generalizes to further runs on those graphs, not to other graphs.
 */
export function estimate(
  experiments: readonly Experiment[],
  statistic: Statistic,
  level = 0.95,
): Estimate {
  const values = valuesIn(experiments, statistic);
  const allRuns = experiments.reduce((sum, runs) => sum + countedRuns(runs, statistic).length, 0);
  const whole = poolsRuns(statistic)
    ? summarizePooled(experiments, statistic, level)
    : summarizeValues(values, statistic, level);
  const measured =
    statistic.kind === 'mean' && (whole === null || values.length < allRuns)
      ? summarizeValues(measuredIn(experiments, statistic), statistic, level)
      : null;
  const detected = isDetection(statistic) ? detectedIn(experiments) : 1;
  const isLeaveTime = statistic.subject === 'leaves' && statistic.dimension === 'time';
  const known = isLeaveTime ? meanShare(experiments, 'leaves_known') : 1;
  const share = poolsRuns(statistic)
    ? arrivedShare(experiments, statistic)
    : deliveredIn(experiments);
  const delivered = isPlainDelivery(statistic) ? 1 : (share ?? 1);
  return {
    ...(whole ?? { value: null, interval: null, runs: values.length, isAlike: false }),
    ...(whole && boundLossless(experiments, statistic, whole, level)),
    unfinished:
      whole && poolsRuns(statistic) ? 0 : values.filter((value) => value === Infinity).length,
    ...(measured && { partial: { ...measured, allRuns } }),
    ...(isLowerBound(experiments, statistic) && { isLowerBound: true }),
    ...(delivered < 1 && { delivered }),
    ...(detected < 1 && { detected }),
    ...(known < 1 && { known }),
    ...(whole && statistic.kind === 'rate' && estimateRate(experiments, statistic, level)),
  };
}

/** Runs without any loss do not rule one out, so a delivered share of 1 gets the interval of `delivered_in_time`. */
function boundLossless(
  experiments: readonly Experiment[],
  statistic: Statistic,
  { value, runs }: Mean,
  level: number,
): Pick<Mean, 'interval'> | null {
  if (statistic.kind !== 'mean' || !hasTrait(statistic, 'delivered share')) return null;
  if (value < 1 || runs < MIN_VALUES_FOR_INTERVAL) return null;
  const { high } = lateShareInterval(
    Array(runs).fill({ late: 0, total: 1 }),
    outlierShare(experiments),
    level,
  );
  return { interval: { low: 1 - high, high: 1 } };
}

/** Returns null if the result is unknown or infinite. */
function summarizeValues(values: number[], statistic: Statistic, level: number): Mean | null {
  const { kind, probability } = statistic;
  const runs = values.length;
  if (runs === 0 || values.some(Number.isNaN)) return null;
  const value = probability === null ? mean(values) : quantile(values, probability);
  if (!Number.isFinite(value)) return null;
  const allEqual = runs > 1 && values.every((other) => other === values[0]);
  if (kind === 'share')
    return {
      value,
      interval: shareInterval(Math.round(value * runs), runs, level),
      runs,
      isAlike: allEqual,
    };
  const interval =
    probability === null
      ? meanInterval(values, level)
      : quantileInterval(values, probability, level);
  if (allEqual || interval === null || !Number.isFinite(interval.high - interval.low))
    return { value, interval: null, runs, isAlike: allEqual };
  const { min, max } = outcomeBounds(statistic);
  const low = Math.max(min, interval.low);
  const high = Math.min(max, interval.high);
  return { value, interval: { low, high }, runs, isAlike: allEqual };
}

function summarizePooled(
  experiments: readonly Experiment[],
  statistic: Statistic,
  level: number,
): Mean | null {
  const runs = readDeliveries(experiments, statistic);
  const value = pooledValue(runs, statistic);
  if (value === null) return null;
  const interval =
    statistic.kind === 'pooled' && runs.length >= MIN_VALUES_FOR_INTERVAL
      ? pooledInterval(experiments, statistic, level)
      : null;
  const width = interval === null ? Infinity : interval.high - interval.low;
  return {
    value,
    interval: width > 0 && width < Infinity ? interval : null,
    runs: runs.length,
    isAlike: width === 0,
  };
}

function estimateRate(experiments: readonly Experiment[], statistic: Statistic, level: number) {
  const { rate, low, high, events, exposure } = rateInterval(
    eventsIn(experiments, statistic),
    level,
  );
  // If no node-hours were observed, the upper bound is infinite, which JSON cannot represent.
  const interval = exposure > 0 ? { low, high } : null;
  return { value: rate, interval, events, nodeHours: exposure };
}

/** Returns each run's event count for a rate, and the node-hours during which those events could occur. */
export function eventsIn(
  experiments: readonly Experiment[],
  { outcome }: Statistic,
): { readonly events: number; readonly exposure: number }[] {
  return experiments.flatMap(({ runs }) =>
    runs.map((run) => ({
      events: Math.round(run[outcome as OutcomeName]! * run.node_hours!),
      exposure: run.node_hours!,
    })),
  );
}

/** Returns the mean share of (item, node) pairs that runs delivered. Returns 1 for round-based runs. */
export function deliveredIn(experiments: readonly Experiment[]): number {
  return meanShare(experiments, 'delivered', 1);
}

/** Returns the mean share of crashes that runs detected. Returns 1 if there were no crashes. */
export function detectedIn(experiments: readonly Experiment[]): number {
  return meanShare(experiments, 'detected');
}

/**
 * Returns the mean of the outcome `name`, which must be a share, over all runs. Returns 1 if no run has that outcome.
 *
 * @param absent the value to use for a run without the outcome (default: skip the run)
 */
function meanShare(experiments: readonly Experiment[], name: OutcomeName, absent?: number): number {
  let sum = 0;
  let count = 0;
  for (const { runs } of experiments.filter((experiment) => hasOutcome(experiment, name))) {
    for (const run of runs) {
      const share = run[name] ?? absent;
      if (share === undefined) continue;
      sum += share;
      count++;
    }
  }
  return count === 0 ? 1 : sum / count;
}

/**
 * Returns the value that tables show for an estimate: `estimate.partial` if it is set, and otherwise the estimate
 * itself.
 */
export function measuredPart(estimate: Estimate | undefined): Pick<Estimate, keyof Mean> {
  return estimate?.partial ?? (estimate?.value == null ? EMPTY_MEAN : estimate);
}

const EMPTY_MEAN = { value: null, interval: null, runs: 0, isAlike: false };

/**
 * Formats an estimate as a cell: "5.40 (5.20 to 5.61)", "7.43 s (4 of 10 runs)" or "412 ±7 ms (97 % delivered)". The
 * cell's `value` is null if any run ended too early to measure the outcome completely.
 *
 * @param unknown the text to show for a missing value
 */
export function estimateCell(estimate: Estimate, statistic: Statistic, unknown = '-'): Cell {
  const { runs, unfinished, partial, detected, known, delivered } = estimate;
  const { value, interval, isAlike } = measuredPart(estimate);
  const { policy, reason } = statistic.missing ?? {};
  if (value === null) {
    if (unfinished > 0 && poolsRuns(statistic)) {
      const remarks = delivered === undefined ? [] : [`${percentText(delivered)} delivered`];
      return textCell(NOT_REACHED, remarks, null);
    }
    if (unfinished > 0) {
      const isNone = unfinished === runs && unknown === '-' && statistic.kind === 'mean';
      return textCell(
        unknown,
        [isNone ? `0 of ${runs} runs` : `${unfinished} of ${runs} runs ${reason}`],
        null,
      );
    }
    if (statistic.subject === 'detection') return textCell('none to detect', [], null);
    return textCell(statistic.kind === 'share' ? 'unknown' : unknown, [], null);
  }
  const isCensored = partial !== undefined && policy === 'censored' && unfinished > 0;
  const share = partial === undefined ? 1 : partial.runs / partial.allRuns;
  const remarks = [
    isCensored && `${unfinished} of ${runs} ${reason}: ${shareRangeText(unfinished, runs)}`,
    share < 1 && `${partial!.runs} of ${partial!.allRuns} runs`,
    // With one crash per run, the share of detected crashes equals the share of runs that the previous remark already
    // shows. Do not show it twice.
    detected !== undefined &&
      Math.abs(detected - share) > 1e-9 &&
      `${percentText(detected)} detected`,
    known !== undefined && `${percentText(known)} of leaves known`,
    delivered !== undefined && `${percentText(delivered)} delivered`,
  ].filter((remark) => remark !== false);
  if (isCensored || estimate.isLowerBound)
    return textCell(`≥${formatValue(value, statistic)}`, remarks, null);
  if (isAlike && interval === null && runs >= MIN_VALUES_FOR_INTERVAL)
    remarks.unshift(ALL_EQUAL_TEXT);
  const cell = numberCell(value, statistic, interval, remarks);
  return estimate.value === null ? { value: null, text: cell.text, lines: cell.lines } : cell;
}

/** Formats an estimate for use in a sentence. */
export function estimateText(estimate: Estimate, statistic: Statistic): string {
  return estimateCell(estimate, statistic, 'unknown').text;
}
