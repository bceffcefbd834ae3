/** Detects means over timed runs that are misleading because much of each run had no items or no fault. */

import { joinMessages, msg, setting } from '../../../../base/errors/index.ts';
import { mean } from '../../../../base/statistics/index.ts';
import { isRemoval, toTime } from '../../../../simulator/evidence/faults.ts';
import {
  type FaultWindow,
  faultWindows,
  findLastChange,
  listOccurrences,
  readWorkload,
  startEarlyText,
  timeText,
  windowName,
} from '../../../../simulator/evidence/timeline.ts';
import { DEFAULT_TAIL_MS } from '../../../../simulator/model/time/settings.ts';
import { OUTCOME, type OutcomeName } from '../../../../simulator/record/outcomes.ts';
import type { Claim, Experiment, Objection } from '../claim.ts';
import { poolsRuns } from '../pooled.ts';
import { hasTrait } from '../traits.ts';

/**
 * A run that publishes items for less than this share of its duration has a long idle tail. The default workload
 * publishes for 6/7 of the run.
 */
const MIN_ACTIVE_SHARE = 0.75;
/**
 * If a fault can affect less than this share of the items or of the run's duration, its effect on a mean counts as
 * diluted.
 */
const MIN_AFFECTED_SHARE = 0.6;
/** False alarms that occur within this many milliseconds after a fault ends are still attributed to that fault. */
const AFTERMATH_MS = 60_000;

/**
 * Returns the share of a run's duration that is relevant to a claim. For a claim about false alarms, this is the time
 * in which faults can cause them. Otherwise, it is the time in which items are published.
 */
export function activeShare(experiment: Experiment, claim: Claim): number | null {
  if (claim.subject === 'alarms') return findMostDilutedFault(experiment, true)?.share ?? null;
  const { items, interval, duration } = readWorkload(experiment);
  return items * interval > 0 ? Math.min(1, (items * interval) / duration) : null;
}

function meanValue({ runs }: Experiment, { outcome }: Claim): number {
  return mean(runs.map((run) => run[outcome as OutcomeName] ?? 0));
}

/**
 * Objects if a long period without items distorts the traffic. Idle time lowers the bytes per second, and adds overlay
 * maintenance traffic to the bytes per item.
 */
export function findIdleTail(experiment: Experiment, claim: Claim): Objection | null {
  const { outcome, below = Infinity, above = 0, reference } = claim;
  // The load leaves out the idle time, and `checkCounterpart` holds a limit on the rate that it replaces against it.
  const hasCounterpart = OUTCOME[outcome as OutcomeName]?.replacedBy !== undefined;
  if (hasTrait(claim, 'while publishing') || (hasCounterpart && !reference)) return null;
  const isRate = claim.subject === 'traffic rate';
  const hasUpkeep = hasTrait(claim, 'includes upkeep') && experiment.timedKind?.views !== undefined;
  const active = isRate || hasUpkeep ? activeShare(experiment, claim) : null;
  if (active === null || active >= MIN_ACTIVE_SHARE * (reference?.activeShare ?? 1)) return null;
  const value = meanValue(experiment, claim);
  const couldChangeVerdict = isRate ? value / active > below : value * active < above;
  if (!reference && !couldChangeVerdict) return null;
  const { items, interval, duration } = readWorkload(experiment);
  const workload = {
    items: Math.ceil(Math.max(60_000, duration - DEFAULT_TAIL_MS) / interval),
    ...(duration < 70_000 && { duration: '70s' }),
  };
  return {
    reason: 'idle',
    problem: `items were published for only ${timeText(items * interval)} of ${timeText(duration)}, which ${isRate ? 'lowers the traffic per second' : 'raises the bytes per item'}`,
    fix: msg`publish throughout, with ${setting(workload)}`,
  };
}

/** A single fault, or a whole schedule, with the share of the items or of the run's duration that it can affect. */
interface Exposure {
  /** Sorted by their starts. */
  readonly windows: readonly FaultWindow[];
  readonly share: number;
}

/**
 * Returns the fault that can affect the smallest share of the items or, if `isAboutAlarms`, the smallest share of the
 * run's duration. The entries of a schedule count as one fault.
 */
function findMostDilutedFault(
  experiment: Experiment,
  isAboutAlarms: boolean,
): Exposure | undefined {
  const { items, interval, duration } = readWorkload(experiment);
  const affectedShare = (windows: readonly FaultWindow[]) =>
    isAboutAlarms
      ? measureUnion(windows, AFTERMATH_MS, duration) / duration
      : Math.max(1, items - Math.ceil(windows[0].from / interval)) / items;
  const all = faultWindows(experiment)
    // A node that is gone permanently causes no false alarms.
    .filter((window) => !isAboutAlarms || !isRemoval(window));
  return Array.from(Map.groupBy(all, ({ path }) => path).values(), (windows) => ({
    windows,
    share: affectedShare(windows),
  })).sort((a, b) => a.share - b.share)[0];
}

/** Returns how many of a run's milliseconds lie in a strike of one of the faults, or up to `aftermath` after one. */
function measureUnion(
  windows: readonly FaultWindow[],
  aftermath: number,
  duration: number,
): number {
  let total = 0;
  let covered = 0;
  for (const { from, until } of windows.flatMap(listOccurrences).sort((a, b) => a.from - b.from)) {
    const end = Math.min(duration, until + aftermath);
    total += Math.max(0, end - Math.max(from, covered));
    covered = Math.max(covered, end);
  }
  return total;
}

/**
 * Objects if a mean might meet its limit only because much of each run was free of faults. A long enough period before
 * the fault would make the mean meet any limit.
 */
export function findDilutedFault(experiment: Experiment, claim: Claim): Objection | null {
  const { below = Infinity, above = -Infinity, reference } = claim;
  const { subject, dimension } = claim;
  const isAboutAlarms = subject === 'alarms' && dimension === 'event rate';
  const isShare = hasTrait(claim, 'delivered share', 'deadline');
  const isMeanOverRun =
    isAboutAlarms || isShare || (subject === 'delivery time' && !poolsRuns(claim));
  const exposure =
    experiment.timedKind?.isBroadcast &&
    isMeanOverRun &&
    findMostDilutedFault(experiment, isAboutAlarms);
  if (!exposure) return null;
  const { share, windows } = exposure;
  const [{ path, from, until }] = windows;
  const value = meanValue(experiment, claim);
  const couldChangeVerdict = isShare ? 1 - (1 - value) / share < above : value / share > below;
  const isUnequal =
    isAboutAlarms && value > 0 && share < MIN_ACTIVE_SHARE * (reference?.activeShare ?? 0);
  if (!isUnequal && !(share < MIN_AFFECTED_SHARE && couldChangeVerdict)) return null;
  const { items, duration } = readWorkload(experiment);
  const waiting = windows.find(({ rollout }) => rollout && toTime(rollout.wait) > AFTERMATH_MS);
  if (isAboutAlarms && waiting && listOccurrences(waiting).length > 1) {
    return {
      reason: 'diluted',
      problem: `the waits of ${timeText(toTime(waiting.rollout!.wait))} between the batches dilute the rate, which is per hour of the whole run`,
      fix: reference
        ? 'compare by false_deaths_per_restart'
        : 'limit false_deaths_per_restart instead',
    };
  }
  const isSingle = windows.length === 1;
  const name = isSingle ? windowName(windows[0]) : 'faults of the schedule';
  const shortened = isAboutAlarms && isSingle ? until - from + AFTERMATH_MS : Infinity;
  const others = faultWindows(experiment).filter((window) => window.path !== path);
  const fixes = [
    from > 0 &&
      (isSingle
        ? startEarlyText(experiment, windows[0])
        : `start all of them ${timeText(from)} earlier`),
    isAboutAlarms && !isSingle && 'shorten the gaps between them',
    shortened < Infinity && msg`use ${setting({ duration: timeText(shortened) })}`,
    findLastChange(others) >= shortened && 'test the other faults in separate runs',
  ].filter((fix) => fix !== false);
  return {
    reason: 'diluted',
    problem: isAboutAlarms
      ? `the ${name} lasted for only ${timeText(measureUnion(windows, 0, duration))} of ${timeText(duration)}, which lowers the rate`
      : `the ${name} began after ${Math.round((1 - share) * items)} of the ${items} items had been published, which dilutes its effect on the mean`,
    fix: joinMessages(fixes, ', and '),
  };
}
