/** Reads the delivery times of runs from their histograms, for the statistics that pool the deliveries of all runs. */
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import {
  countDelays,
  countIn,
  type Delays,
  delayQuantile,
  delayQuantileInterval,
  type Interval,
  type LateCount,
  lateShareInterval,
  parseDelays,
  poolDelays,
  surroundingEdges,
} from '../../../base/statistics/index.ts';
import { readFaults } from '../../../simulator/evidence/faults.ts';
import { readWorkload } from '../../../simulator/evidence/timeline.ts';
import { hasOutcome } from '../../../simulator/record/outcomes.ts';
import { settingAmount } from '../../answer/format.ts';
import type { Claim, Experiment } from './claim.ts';
import type { ComparedRun, Sample } from './samples.ts';

/** The fields of a `Statistic` that pooling needs. */
type Pooled = Claim & { readonly probability: number | null };

/** The deliveries of a run in which at least one was expected. */
export interface RunDeliveries {
  readonly run: ComparedRun;
  readonly delays: Delays;
  /** In milliseconds; NaN if the run has no deadline. */
  readonly deadline: number;
}

/** A run's deliveries, judged by a time limit. `late` includes `pending`. */
export interface LateDeliveries extends LateCount {
  /** The missing deliveries that the run did not watch until the limit, so that they might still have met it. */
  readonly pending: number;
}

const parsed = new WeakMap<ComparedRun, Delays>();

function delaysOf(run: ComparedRun): Delays {
  if (!parsed.has(run)) parsed.set(run, parseDelays(run.delivery_histogram!)!);
  return parsed.get(run)!;
}

/** Checks whether a statistic is computed from the deliveries of all runs together, and not from a value per run. */
export function poolsRuns({ kind }: Partial<Pick<Claim, 'kind'>>): boolean {
  return kind === 'pooled' || kind === 'maximum';
}

/** Checks whether an outcome measures when nodes get items, which sparse reads blur. */
export function isDeliveryTime({
  subject,
  dimension,
}: Partial<Pick<Claim, 'subject' | 'dimension'>> = {}): boolean {
  return subject === 'delivery time' || (subject === 'holdings' && dimension === 'time');
}

/** Returns the runs in which a delivery was expected. The list is empty unless all runs record the outcome. */
export function readDeliveries(
  experiments: readonly Experiment[],
  { outcome, countsLeftOut }: Pick<Claim, 'outcome' | 'countsLeftOut'>,
): RunDeliveries[] {
  if (!experiments.every((experiment) => hasOutcome(experiment, outcome))) return [];
  return experiments.flatMap((experiment) =>
    experiment.runs
      .filter((run) => run.delivery_histogram)
      .map((run) => ({
        run,
        delays: addNeverDelivered(
          delaysOf(run),
          countsLeftOut ? countLeftOutDeliveries(experiment, run) : 0,
        ),
        deadline: Number(experiment.settings.deadline_ms),
      })),
  );
}

function addNeverDelivered(delays: Delays, count: number): Delays {
  return count === 0 ? delays : { ...delays, missing: [...delays.missing, [Infinity, count]] };
}

/** Counts the deliveries of a run's published items that the nodes outside the simulated component would need. */
export function countLeftOutDeliveries(experiment: Experiment, run: ComparedRun): number {
  const published = Math.round((run.published ?? 1) * readWorkload(experiment).items);
  return published * (experiment.conditions.connection?.leftOutNodes ?? 0);
}

/**
 * Returns the share of a run's deliveries that one stroke of bad luck may delay. Tests allow for an unseen run with
 * that many more late deliveries. A slow source or a badly timed fault delays one item. But if the publishers are fixed
 * and a fault may hit them, it can delay all items.
 */
export function outlierShare(
  experiments: readonly Pick<Experiment, 'settings' | 'faultSpec'>[],
): number {
  const shares = experiments.map((experiment) => {
    const isExposed =
      (experiment.settings.source ?? 'random') !== 'random' && readFaults(experiment).length > 0;
    return isExposed ? 1 : 1 / readWorkload(experiment).items;
  });
  return Math.max(...shares);
}

/** Returns by how many milliseconds a delivery time may be off, because the nodes of a program were read sparsely. */
export function readResolution({ settings }: Pick<Experiment, 'settings'>): number {
  if (lacksTimes({ settings })) return Number(settings.max_duration_ms);
  return Number(settings.read_interval_ms ?? 0);
}

/** Whether a program got only final reads, so that its delivery times are no more than guesses. */
export function lacksTimes({ settings }: Pick<Experiment, 'settings'>): boolean {
  return settings.read_interval === 'end';
}

/** Counts the deliveries that took longer than `limit` ms or, if `isStrict`, at least that long. */
export function countLate(
  { delays }: RunDeliveries,
  limit: number,
  isStrict = false,
): LateDeliveries {
  const total = countDelays(delays);
  const inTime = countIn(delays.arrived, (time) => (isStrict ? time < limit : time <= limit));
  return { total, late: total - inTime, pending: countIn(delays.missing, (time) => time < limit) };
}

/** Counts the deliveries that missed the run's deadline. The run's own count is exact, unlike its histogram. */
export function countMissedDeadline(deliveries: RunDeliveries): LateDeliveries {
  const { run, deadline } = deliveries;
  const { total, pending } = countLate(deliveries, deadline);
  const inTime = Math.round(countDelays(delaysOf(run)) * run.delivered_in_time!);
  return { total, pending, late: total - inTime };
}

/** Counts a run's expected deliveries, and as `late` those that never happened. Undefined without a histogram. */
export function countExpected(experiment: Experiment, run: ComparedRun): LateCount | undefined {
  if (!hasOutcome(experiment, 'delivery_max_ms')) return undefined;
  if (!run.delivery_histogram) return { total: 0, late: 0 };
  return countLate({ run, delays: delaysOf(run), deadline: Infinity }, Infinity);
}

/** Returns the time of a run's fastest delivery, in milliseconds. Undefined if none is recorded. */
export function findFastest(experiment: Experiment, run: ComparedRun): number | undefined {
  const isRecorded = hasOutcome(experiment, 'delivery_max_ms') && run.delivery_histogram;
  return isRecorded ? delaysOf(run).arrived[0]?.[0] : undefined;
}

/** Returns the share of all these deliveries that were not late. */
export function shareInTime(counts: readonly LateCount[]): number {
  const sum = (field: keyof LateCount) => counts.reduce((all, count) => all + count[field], 0);
  return (sum('total') - sum('late')) / sum('total');
}

/** Returns the value of a pooled statistic. Null if there are no runs, or if it falls on a missing delivery. */
export function pooledValue(
  runs: readonly RunDeliveries[],
  { probability }: Pooled,
): number | null {
  if (runs.length === 0) return null;
  if (probability !== null)
    return delayQuantile(poolDelays(runs.map(({ delays }) => delays)), probability);
  return shareInTime(runs.map(countMissedDeadline));
}

/** Returns the confidence interval of a pooled quantile or share. An end of a quantile's interval can be infinite. */
export function pooledInterval(
  experiments: readonly Experiment[],
  statistic: Pooled,
  level: number,
): Interval {
  const runs = readDeliveries(experiments, statistic);
  const jump = outlierShare(experiments);
  const { probability } = statistic;
  if (probability !== null)
    return delayQuantileInterval(
      runs.map(({ delays }) => delays),
      probability,
      jump,
      level,
    );
  const { low, high } = lateShareInterval(runs.map(countMissedDeadline), jump, level);
  return { low: 1 - high, high: 1 - low };
}

/** Returns the share of the published items' expected deliveries that happened or were superseded. Null if there are none. */
export function arrivedShare(
  experiments: readonly Experiment[],
  { countsLeftOut }: Pick<Claim, 'countsLeftOut'> = {},
): number | null {
  const runs = readDeliveries(experiments, { outcome: 'delivery_max_ms', countsLeftOut });
  return runs.length === 0 ? null : shareInTime(runs.map((run) => countLate(run, Infinity)));
}

/** The items of a set of runs that were never published. */
export interface Unpublished {
  /** The number of such items, and of the runs that have any. */
  readonly items: number;
  readonly runs: number;
  /** See `arrivedShare`. */
  readonly delivered: number | null;
}

/** Returns the items that were never published. Null if there are none, or if the runs do not record them. */
export function countUnpublished(experiments: readonly Experiment[]): Unpublished | null {
  const counts = experiments
    .filter((experiment) => hasOutcome(experiment, 'published'))
    .flatMap((experiment) =>
      experiment.runs.map((run) =>
        Math.round((1 - run.published!) * readWorkload(experiment).items),
      ),
    )
    .filter((count) => count > 0);
  if (counts.length === 0) return null;
  return {
    items: counts.reduce((sum, count) => sum + count),
    runs: counts.length,
    delivered: arrivedShare(experiments),
  };
}

/**
 * Gives stored samples a deadline in milliseconds, and computes `delivered_in_time` from their histograms. Samples
 * without histograms get only the deadline.
 *
 * @throws GossipError `input` if the deadline lies between two edges of the histograms
 */
export function withDeadline(samples: readonly Sample[], deadline: number): Sample[] {
  const edges = surroundingEdges(deadline);
  return samples.map((sample) => {
    const { timedKind, settings, conditions } = sample;
    if (timedKind === undefined || timedKind.isWithoutItems || settings.deadline_ms === deadline)
      return sample;
    if (edges[0] !== edges[1]) {
      const [below, above] = edges.map((edge) => settingAmount(edge, 'ms'));
      throw inputError(
        msg`${setting({ deadline: settingAmount(deadline, 'ms') })}: stored delivery times are accurate to 1 %: use ${below} or ${above}, or simulate again with this deadline`,
      );
    }
    const { addedOutcomes = [] } = timedKind;
    const hasHistograms = hasOutcome(sample, 'delivery_max_ms');
    const judge = (run: ComparedRun): ComparedRun => {
      const limit = deadline - readResolution(sample);
      const { late, total } = countLate({ run, delays: delaysOf(run), deadline }, limit);
      return { ...run, delivered_in_time: total === 0 ? null : (total - late) / total };
    };
    return {
      ...sample,
      settings: { ...settings, deadline_ms: deadline },
      conditions: {
        ...conditions,
        fields: { ...conditions.fields, deadline: settingAmount(deadline, 'ms') },
      },
      timedKind: {
        ...timedKind,
        hasDeadline: true,
        addedOutcomes: hasHistograms ? [...addedOutcomes, 'delivered_in_time'] : addedOutcomes,
      },
      runs: hasHistograms ? sample.runs.map(judge) : sample.runs,
    };
  });
}
