/** Whether a mean over a timed run is mostly about time in which nothing of interest happened. */

import { mean } from '../../../base/statistics/index.ts';
import { DEFAULT_TAIL_MS } from '../../../model/time/settings.ts';
import type { OutcomeName } from '../../../simulation/record/outcomes.ts';
import { hasReturns } from '../../results/faults.ts';
import type { Claim, Experiment, Objection } from './claim.ts';
import {
  type FaultWindow,
  faultName,
  faultWindows,
  readWorkload,
  startEarlyText,
  timeText,
} from './timeline.ts';

/** A run that publishes for a smaller share of its time has a long idle tail. The default workload has 6/7. */
const MIN_ACTIVE_SHARE = 0.75;
/** A fault that can affect a smaller share of the items, or of a run, is diluted. */
const MIN_AFFECTED_SHARE = 0.6;
/** False alarms within this many milliseconds after a fault still count as its effect. */
const AFTERMATH_MS = 60_000;

/** Returns the share of a run in which faults cause false alarms, if a claim is about these, or else in which items are published. */
export function activeShare(experiment: Experiment, claim: Claim): number | null {
  if (claim.subject === 'alarms') return mostDiluted(experiment, true)?.share ?? null;
  const { items, interval, duration } = readWorkload(experiment);
  return items * interval > 0 ? Math.min(1, (items * interval) / duration) : null;
}

function meanValue({ runs }: Experiment, { outcome }: Claim): number {
  return mean(runs.map((run) => run[outcome as OutcomeName] ?? 0));
}

/** Time without items lowers the traffic per second, and adds the upkeep of an overlay to the bytes per item. */
export function findIdleTail(experiment: Experiment, claim: Claim): Objection | null {
  const { outcome, below = Infinity, above = 0, standard } = claim;
  const isRate = claim.subject === 'traffic rate';
  const hasUpkeep = outcome === 'bytes_per_item' && experiment.timedKind?.views !== undefined;
  const active = isRate || hasUpkeep ? activeShare(experiment, claim) : null;
  if (active === null || active >= MIN_ACTIVE_SHARE * (standard?.activeShare ?? 1)) return null;
  const value = meanValue(experiment, claim);
  const couldFlip = isRate ? value / active > below : value * active < above;
  if (!standard && !couldFlip) return null;
  const { items, interval, duration } = readWorkload(experiment);
  return {
    reason: 'idle',
    problem: `items were published for only ${timeText(items * interval)} of ${timeText(duration)}, which ${isRate ? 'lowers the traffic per second' : 'raises the bytes per item'}`,
    fix: `publish throughout, with --items ${Math.ceil(Math.max(60_000, duration - DEFAULT_TAIL_MS) / interval)}${duration < 70_000 ? ' --duration 70s' : ''}`,
  };
}

/** Returns the fault that can affect the smallest share of the items, or of the time in which false alarms count. */
function mostDiluted(
  experiment: Experiment,
  isOfAlarms: boolean,
): (FaultWindow & { share: number }) | undefined {
  const { items, interval, duration } = readWorkload(experiment);
  const shareOf = ({ from, until }: FaultWindow) =>
    isOfAlarms
      ? (Math.min(duration, until + AFTERMATH_MS) - from) / duration
      : Math.max(1, items - Math.ceil(from / interval)) / items;
  return (
    faultWindows(experiment)
      // A permanent crash causes no false alarms.
      .filter(({ fault }) => !isOfAlarms || fault !== 'crash' || hasReturns(experiment))
      .map((window) => ({ ...window, share: shareOf(window) }))
      .sort((a, b) => a.share - b.share)[0]
  );
}

/** Any limit on a mean is met if enough healthy time precedes the fault. Objects if it might not be met without that. */
export function findDilutedFault(experiment: Experiment, claim: Claim): Objection | null {
  const { outcome, below = Infinity, above = -Infinity, standard } = claim;
  const { subject } = claim;
  const isOfAlarms = subject === 'alarms';
  const isMeanOverRun = isOfAlarms || subject === 'delivery time' || outcome === 'delivered';
  const window =
    experiment.timedKind?.isBroadcast && isMeanOverRun && mostDiluted(experiment, isOfAlarms);
  if (!window) return null;
  const { share, from, until } = window;
  const value = meanValue(experiment, claim);
  const couldFlip =
    outcome === 'delivered' ? 1 - (1 - value) / share < above : value / share > below;
  const isUnequal =
    isOfAlarms && value > 0 && share < MIN_ACTIVE_SHARE * (standard?.activeShare ?? 0);
  if (!isUnequal && !(share < MIN_AFFECTED_SHARE && couldFlip)) return null;
  const { items, duration } = readWorkload(experiment);
  const name = faultName(window);
  const fixes = [
    from > 0 && startEarlyText(experiment, window),
    isOfAlarms && until < Infinity && `use --duration ${timeText(until - from + AFTERMATH_MS)}`,
  ];
  return {
    reason: 'diluted',
    problem: isOfAlarms
      ? `the ${name} lasted for only ${timeText(Math.min(duration, until) - from)} of ${timeText(duration)}, which lowers the rate`
      : `${Math.round((1 - share) * items)} of the ${items} items came before the ${name}, which dilutes its effect on the mean`,
    fix: fixes.filter(Boolean).join(', and '),
  };
}
