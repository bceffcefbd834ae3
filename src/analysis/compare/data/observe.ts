/** Reads from stored rows what their runs have tested. */

import { readEnding } from '../../../simulator/evidence/ending.ts';
import { STOPS } from '../../../simulator/evidence/faults.ts';
import type { Observation, ObservedRun } from '../../../simulator/evidence/observation.ts';
import { faultWindows, readWorkload } from '../../../simulator/evidence/timeline.ts';
import { hasOutcome } from '../../../simulator/record/outcomes.ts';
import { type Claim, type Experiment, ITEM_SUBJECTS } from './claim.ts';
import { countExpected, findFastest } from './pooled.ts';
import type { ComparedRun } from './samples.ts';
import { hasTrait } from './traits.ts';

/** Returns what the runs of an experiment have tested of a claim. */
export function observe(experiment: Experiment, claim: Claim): Observation {
  const { runs, timedKind, planned, lateRuns = 0 } = experiment;
  const { isBroadcast, isWithoutItems, views } = timedKind ?? {};
  // A membership protocol sends messages and updates its views even without items.
  const { subject, accepts = {} } = claim;
  const isAboutItems =
    timedKind &&
    !isWithoutItems &&
    (!views || ITEM_SUBJECTS.includes(subject) || subject === 'holdings');
  // What a node holds depends on its return, whether or not an item was on its way.
  const observeItems =
    isAboutItems && isBroadcast && subject !== 'holdings'
      ? createItemObserver(experiment, claim)
      : undefined;
  // In a timed run, a minimum or maximum is the item, so a limit on its delivery says how often it may be lost.
  const isWrong = accepts.wrongValue || (timedKind && !timedKind.isMean && accepts.misses);
  return {
    ...experiment,
    isAboutEnd: hasTrait(claim, 'end state'),
    accepts: { isSplit: accepts.split, isWrong },
    unfinished: (planned ?? 0) - runs.length - lateRuns,
    runs: runs.map((run) => ({
      end: run.duration_ms ?? run.num_rounds!,
      ending: readEnding(experiment, run),
      deliveries:
        isAboutItems && claim.isPass ? countDeliveries(experiment, run, claim) : undefined,
      spreadsUntil: observeItems?.(run),
    })),
  };
}

/** Whether a run's delivered share is 1 only because no delivery was expected. */
export function isVacuous({ delivered, mean_ms }: ComparedRun): boolean {
  return delivered === 1 && mean_ms === null;
}

function countDeliveries(
  experiment: Experiment,
  run: ComparedRun,
  claim: Claim,
): number | undefined {
  const isOwed = hasTrait(claim, 'survivors') || claim.subject === 'holdings';
  if (isOwed && hasOutcome(experiment, 'owed_deliveries')) return run.owed_deliveries;
  return isVacuous(run) ? 0 : countExpected(experiment, run)?.total;
}

/**
 * A row has no times of single items, so each is taken to spread for the run's `max_ms`. But one fault can raise that mean
 * until it hides that another was missed, so a pass through several faults relies only on the fastest delivery.
 */
function createItemObserver(
  experiment: Experiment,
  claim: Claim,
): (run: ComparedRun) => ObservedRun['spreadsUntil'] {
  const { subject, isPass } = claim;
  const { items, interval } = readWorkload(experiment);
  const countBefore = (time: number) => Math.min(items, Math.ceil(time / interval) || 0);
  const windows = faultWindows(experiment);
  const isMeanSafe = !isPass || windows.length < 2 || items === 1;
  const stops = windows
    .filter(({ kind }) => STOPS.includes(kind))
    .map(({ kind, from, until }) => (kind === 'join' ? [0, from] : [from, until]).map(countBefore));
  // A share that counts an item that was never published reflects the fault that prevented it.
  const skipsUnpublished =
    isPass &&
    hasOutcome(experiment, 'published') &&
    !(subject === 'delivery share' && hasTrait(claim, 'counts unpublished'));
  return (run) => {
    // A row says only how many items were never published. They are ascribed to a stop that lasts for just as many.
    const unpublished = skipsUnpublished ? Math.round((1 - run.published!) * items) : 0;
    const [first, end] = stops.find(([from, until]) => until - from === unpublished) ?? [0, 0];
    const spread = isMeanSafe ? run.max_ms : findFastest(experiment, run);
    // A node that fetches the items from before its start adds to what survivors get, and to what that costs.
    const hasFetched = hasOutcome(experiment, 'catch_up_ms') && run.catch_up_ms !== null;
    const isOwed = hasTrait(claim, 'survivors');
    const feelsFetching = hasFetched && (isOwed || subject === 'item cost');
    return (time, { kind, losesState }) => {
      if (kind === 'join' ? isOwed || feelsFetching : losesState && feelsFetching)
        return run.duration_ms!;
      const due = countBefore(time);
      const count = due <= end ? Math.min(due, first) : due;
      return count === 0 ? -Infinity : (count - 1) * interval + (spread ?? 0);
    };
  };
}
