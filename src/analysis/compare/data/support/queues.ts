/** Detects timed runs whose delivery times look good only because the items stopped before the queues got long. */
import { msg, setting } from '../../../../base/errors/index.ts';
import { mean } from '../../../../base/statistics/index.ts';
import { readWorkload, timeText } from '../../../../simulator/evidence/timeline.ts';
import { hasOutcome, type OutcomeName } from '../../../../simulator/record/outcomes.ts';
import type { Claim, Experiment, Objection } from '../claim.ts';
import { uplinkRate } from '../cut-short.ts';
import { hasTrait } from '../traits.ts';

/**
 * Under overload, the queues at the last item are twice as long as midway, and in a steady state just as long. They
 * count as growing if they have gained over this share of their length, and over one item. Any growth counts if the
 * items exceed an uplink.
 */
const MIN_GROWTH = 0.25;

/** Objects to a pass of a limit on delivery times if queues were still growing at the last item. */
export function findGrowingQueues(experiment: Experiment, claim: Claim): Objection | null {
  const { subject, below, above, isPass } = claim;
  const isFastEnough = hasTrait(claim, 'deadline')
    ? above !== undefined
    : subject === 'delivery time' && below !== undefined;
  const { items, interval } = readWorkload(experiment);
  // Items that are all published at once have no rate that queues would have to keep up with.
  if (!isPass || !isFastEnough || interval === 0 || !areQueuesGrowing(experiment)) return null;
  return {
    reason: 'growing-queues',
    problem: `queues were still growing at the last of ${items} items, after ${timeText((items - 1) * interval)}, so later items may take longer`,
    fix: msg`raise ${setting('items')} to see whether they level off, or else raise ${setting('itemInterval')}, or set it to 0ms for a single burst`,
  };
}

function areQueuesGrowing(experiment: Experiment): boolean {
  const { runs, timedKind } = experiment;
  const meanOf = (name: string) => mean(runs.map((run) => run[name as OutcomeName] ?? 0));
  if (hasOutcome(experiment, 'queued_at_last')) {
    const length = meanOf('queued_at_last');
    const growth = length - meanOf('queued_midway');
    return growth > (exceedsUplink(experiment) ? 0 : Math.max(1, MIN_GROWTH * length));
  }
  // Older rows have only the traffic, and the peak of a protocol's queue.
  const { items } = readWorkload(experiment);
  const holdsMostItems = (counter: string) =>
    timedKind?.description?.outcomes?.[counter]?.proviso && meanOf(counter) > 1 + items / 2;
  return exceedsUplink(experiment) || (timedKind?.peakCounters ?? []).some(holdsMostItems);
}

/** The proviso for delivery times if `exceedsUplink` is true. */
export const EXCESS_LOAD = msg`items were published faster than the busiest uplink could send them, so delivery may be slower if you raise ${setting('items')}`;

/**
 * Checks whether items were published faster than the busiest uplink could send them. Its queue then grew with each
 * item, even if it drained before the run ended.
 */
export function exceedsUplink(experiment: Experiment): boolean {
  const { items, interval, duration } = readWorkload(experiment);
  const bytesPerSecond = mean(experiment.runs.map((run) => run.busiest_bytes_per_s!));
  return items > 1 && (bytesPerSecond * duration) / (items * interval) > uplinkRate(experiment);
}
