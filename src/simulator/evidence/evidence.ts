/**
 * Decides whether runs have tested enough for a pass. Limits, checks and the search for faults all ask here, and differ
 * only in how they observe a run: from its stored row, or from its trace. Times are as in timeline.ts.
 */
import { msg, setting } from '../../base/errors/index.ts';
import { gamma } from '../../base/random/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { findEndInFault } from './bad-ends.ts';
import { OUTAGES, SCHEDULE } from './faults.ts';
import type { Observation, ObservedRun } from './observation.ts';
import {
  describeIdleFault,
  describeMiss,
  describeNothingOwed,
  describeRarity,
  describeUnreturned,
} from './problems.ts';
import {
  type FaultWindow,
  fallsBetweenItems,
  faultWindows,
  listOccurrences,
  type Occurrence,
  readWorkload,
  type Scenario,
  trackRemovals,
} from './timeline.ts';
import {
  type Evidence,
  type FaultCount,
  type Objection,
  type Problem,
  sumEvidence,
} from './verdict.ts';

/** A random fault that is expected this many times in total occurs at least once with a probability of 95 %. */
const MIN_EXPECTED_STRIKES = 3;

/** Whether a run had anything to check. */
function isOwedAnything({ deliveries, views }: ObservedRun): boolean {
  return (deliveries ?? views) !== 0;
}

/** Returns why runs in which nothing failed are still no pass, or null if they are one. */
export function findMissingEvidence(observation: Observation): Objection | null {
  const { unfinished = 0, runs: finished } = observation;
  if (unfinished > 0) {
    return {
      reason: 'unfinished',
      problem: `${unfinished} of ${formatCount(finished.length + unfinished, 'run')} did not finish`,
      fix: msg`repeat the command that started them, with ${setting('resume')}`,
    };
  }
  if (finished.some(({ lacksReply }) => lacksReply)) {
    return {
      reason: 'sparse-reads',
      problem: 'a node had not answered its last read when the run ended, so its items are unknown',
      fix: msg`read after every event with ${setting({ readInterval: '0ms' })}`,
    };
  }
  const runs = finished.filter(isOwedAnything);
  if (runs.length === 0) return { reason: 'nothing-owed', ...describeNothingOwed(observation) };
  return (
    findMissedFault({ ...observation, runs }, true) ??
    findIdleFault(observation) ??
    findEndInFault(observation) ??
    findUnreturned(observation)
  );
}

/**
 * Objects if most runs missed a fault, or if a random fault is too rare. Steady loss is never missed.
 *
 * @param isForPass if false, as for a rank, brief faults of a schedule may fall between items, as long as items meet others
 */
export function findMissedFault(observation: Observation, isForPass = false): Objection | null {
  const windows = faultWindows(observation);
  const misses = windows.map((window) => findMisses(observation, window));
  const isScheduleMet =
    !isForPass && windows.some(({ path }, index) => path === SCHEDULE && misses[index] === 0);
  const { lastItem } = readWorkload(observation);
  for (const [index, window] of windows.entries()) {
    const isExcused = isScheduleMet && window.path === SCHEDULE && window.until <= lastItem;
    const problem =
      misses[index] > 0 && !isExcused
        ? describeMiss(observation, window, misses[index])
        : findRarity(observation, window, index);
    if (problem !== null) return { reason: 'missed-fault', ...problem };
  }
  return null;
}

/** Counts what runs have tested. */
export function countEvidence(observation: Observation): Evidence {
  const runs = observation.runs.filter(
    (run) => isOwedAnything(run) && !(observation.isAboutEnd && run.ending.isInFault),
  );
  const uncounted = observation.faultSpec.loss ? ['loss'] : [];
  const faults: FaultCount[] = [];
  const windows = faultWindows(observation);
  const countRemoved = trackRemovals(windows);
  for (const [index, window] of windows.entries()) {
    const fixed = window.meanWait === undefined ? listOccurrences(window) : undefined;
    const dependsOnDraws =
      !fixed || (OUTAGES.includes(window.kind) && countRemoved(window) !== 'none');
    if (dependsOnDraws && !runs[0]?.stops) {
      uncounted.push(window.kind);
      continue;
    }
    const counted = { kind: window.kind, scheduled: 0, applied: 0 };
    for (const run of runs) {
      for (const { count } of fixed ?? run.stops![index]!) counted.scheduled += count;
      for (const occurrence of run.stops?.[index] ?? fixed!)
        if (isApplied(observation, run, window, occurrence)) counted.applied += occurrence.count;
    }
    faults.push(counted);
  }
  return sumEvidence([...runs, { runs: runs.length, faults, uncounted }]);
}

/** Whether a fault began during a run and, if the question is about items, whether one of them could have felt it. */
function isApplied(
  { timedKind, settings }: Scenario,
  run: ObservedRun,
  window: FaultWindow,
  { from, until }: Occurrence,
): boolean {
  if (!timedKind) return from <= Math.max(1, run.end);
  if (from >= Number(settings.max_duration_ms)) return false;
  // A node that has lost its state affects later items too.
  return from <= (run.spreadsUntil?.(window.losesState ? Infinity : until, window) ?? run.end);
}

/** Returns how many runs did not apply a fault or its last batch; 0 if enough others did. */
function findMisses(observation: Observation, window: FaultWindow): number {
  const { runs } = observation;
  const { interval, lastItem } = readWorkload(observation);
  const last = listOccurrences(window).at(-1)!;
  const missed = runs.filter((run) => !isApplied(observation, run, window, last)).length;
  // It is part of a fault's effect if it stops the source in some runs, or if only the fastest runs end before it.
  const areItemsDue =
    runs[0]?.spreadsUntil && last.from <= lastItem && !fallsBetweenItems(window, interval);
  return missed > (areItemsDue ? runs.length - 1 : runs.length / 2) ? missed : 0;
}

/** Objects if a fault that depends on draws never struck or, where the draws are unknown, may well not have. */
function findRarity(observation: Observation, window: FaultWindow, index: number): Problem | null {
  const { runs } = observation;
  if (runs[0]?.stops?.[index]) {
    const hasStruck = runs.some((run) =>
      run.stops![index]!.some((stop) => isApplied(observation, run, window, stop)),
    );
    return hasStruck ? null : describeRarity(observation, window);
  }
  if (window.meanWait === undefined) return null;
  let strikes = 0;
  for (const run of runs) {
    const end = Math.min(window.until, run.spreadsUntil?.(Infinity, window) ?? run.end);
    strikes += cumulativeHazard(window, Math.max(0, end - window.from));
  }
  if (strikes >= MIN_EXPECTED_STRIKES) return null;
  return describeRarity(observation, window, { strikes, factor: MIN_EXPECTED_STRIKES / strikes });
}

/** Returns H, such that a random fault spares all its nodes for `time` with the probability exp(-H). */
function cumulativeHazard({ meanWait, nodes, fields }: FaultWindow, time: number): number {
  const shape = fields.session?.shape ?? 1;
  const sessions = time / (meanWait! * nodes);
  return fields.session?.distribution === 'pareto'
    ? nodes * shape * Math.log(Math.max(1, (sessions * shape) / (shape - 1)))
    : nodes * (shape === 1 ? sessions : (sessions * gamma(1 + 1 / shape)) ** shape);
}

/** Objects to a fault whose nodes have all stopped permanently before it begins. */
function findIdleFault(observation: Observation): Objection | null {
  const windows = observation.timedKind ? faultWindows(observation) : [];
  const countRemoved = trackRemovals(windows);
  const idle = windows.find((window) => countRemoved(window) === 'all');
  return idle ? { reason: 'missed-fault', ...describeIdleFault(idle) } : null;
}

/** A node that is still down is owed nothing, so a run that ends before its return has not tested that return. */
function findUnreturned(observation: Observation): Objection | null {
  const [{ deliveries }] = observation.runs;
  const { timedKind, isAboutEnd } = observation;
  if (!timedKind?.isBroadcast || isAboutEnd || deliveries === undefined) return null;
  const { duration } = readWorkload(observation);
  const window = faultWindows(observation).find(
    (fault) => fault.isRecovering && fault.until >= duration && fault.until < Infinity,
  );
  return window ? { reason: 'cut-short', ...describeUnreturned(observation, window) } : null;
}
