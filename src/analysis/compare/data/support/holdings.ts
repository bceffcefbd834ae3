/** Objections that concern what the nodes hold at the end, as opposed to what they once received. */
import { msg, setting } from '../../../../base/errors/index.ts';
import { mean } from '../../../../base/statistics/index.ts';
import { endsAtRandom } from '../../../../simulator/evidence/faults.ts';
import {
  faultWindows,
  findLastChange,
  minutesText,
  readWorkload,
  shareUninterrupted,
  timeText,
} from '../../../../simulator/evidence/timeline.ts';
import { DEFAULT_TAIL_MS } from '../../../../simulator/model/time/settings.ts';
import { hasOutcome } from '../../../../simulator/record/outcomes.ts';
import { percentText } from '../../../answer/format.ts';
import { type Claim, type Experiment, MISS_TOLERANCE, type Objection } from '../claim.ts';
import { hasTrait } from '../traits.ts';

/** Whether rows show lost items. An update is the state of its source, so it is no loss if it goes with that state. */
export function canForget(row: Pick<Experiment, 'timedKind'>): boolean {
  return hasOutcome(row, 'held_at_end') && !row.timedKind?.hasUpdates;
}

/**
 * Objects to a pass that lost items bias: that of the share delivered to survivors, if the share that they still hold
 * misses the limit, and that of catching up, which does not wait for items that all nodes have lost.
 */
export function findForgotten(experiment: Experiment, claim: Claim): Objection | null {
  const { subject, above, isPass, accepts } = claim;
  if (!isPass || accepts?.forgetting || !canForget(experiment)) return null;
  const meanOf = (name: 'held_at_end' | 'delivered_to_survivors') =>
    mean(experiment.runs.flatMap((run) => run[name] ?? []));
  const held = meanOf('held_at_end');
  const got = meanOf('delivered_to_survivors');
  const isBiased = hasTrait(claim, 'survivors')
    ? above !== undefined && held < Math.min(above, got)
    : subject === 'holdings' &&
      !hasTrait(claim, 'measures forgetting') &&
      held < got - MISS_TOLERANCE;
  if (!isBiased) return null;
  return {
    reason: 'forgotten',
    problem: `surviving nodes hold only ${percentText(held)} of the published items at the end, because they lost others with their state`,
    fix: 'say what share is enough, with a limit on held_at_end',
  };
}

/**
 * Counts the runs in which a node surely did not catch up, although it did not stop again within `withinMs`. In the
 * others, the nodes that stopped so soon can account for all that did not.
 */
export function countLeftBehind(experiment: Experiment, withinMs: number): number {
  if (endsAtRandom(experiment)) return 0;
  // Stored shares are rounded.
  const expected = shareUninterrupted(faultWindows(experiment), withinMs) - 1e-9;
  return experiment.runs.filter((run) => (run.caught_up ?? 1) < expected).length;
}

/** Objects to a failure if the last node to come back may only have needed more time than the runs left it. */
export function findUnfinishedCatchUp(experiment: Experiment, claim: Claim): Objection | null {
  const { subject, dimension, above, below } = claim;
  const isTime = dimension === 'time';
  if (subject !== 'holdings' || (isTime ? above : below) === undefined) return null;
  const { runs } = experiment;
  const unfinished = runs.filter((run) => (run.caught_up ?? 1) < 1);
  const measured = mean(runs.flatMap((run) => run.catch_up_ms ?? []));
  if (unfinished.length === 0 || (isTime && measured > above!)) return null;
  const needed = isTime ? above! : Math.max(DEFAULT_TAIL_MS, measured || 0);
  const { items, duration } = readWorkload(experiment);
  const lastChange = findLastChange(faultWindows(experiment));
  const problem = `${unfinished.length} of ${runs.length} runs ended at ${timeText(duration)} with a node that may not have had the time to catch up`;
  if (isTime && endsAtRandom(experiment))
    return {
      reason: 'cut-short',
      problem,
      fix: 'give the faults fixed times, or limit caught_up instead',
    };
  if (isTime && countLeftBehind(experiment, needed) === 0)
    return {
      reason: 'cut-short',
      problem: `in ${unfinished.length} of ${runs.length} runs, a node may have stopped again before it had ${timeText(needed)} to catch up`,
      fix: `leave ${timeText(needed)} between its return and its next stop`,
    };
  if (lastChange + needed <= duration) return null;
  const fix = msg`use ${setting({ duration: minutesText(lastChange + 2 * needed), items })}`;
  return { reason: 'cut-short', problem, fix };
}
