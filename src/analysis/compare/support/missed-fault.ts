/** Detects runs that never encountered the faults configured in their simulation. */
import { msg, setting } from '../../../base/errors/index.ts';
import { DEFAULT_TAIL_MS } from '../../../model/time/settings.ts';
import { SCHEDULE } from '../../../simulation/evidence/faults.ts';
import {
  type FaultWindow,
  faultName,
  faultWindows,
  minutesText,
  readWorkload,
  startEarlyText,
  timeText,
} from '../../../simulation/evidence/timeline.ts';
import {
  type Claim,
  type Experiment,
  ITEM_SUBJECTS,
  type Objection,
  type Problem,
} from './claim.ts';

/** A random fault that is expected this many times in total occurs at least once with a probability of 95 %. */
const MIN_EXPECTED_STRIKES = 3;
/**
 * Used to suggest settings: a run should continue for `AFTER_FAULT_MS` milliseconds after a fault, and should publish
 * `ITEMS_AFTER_FAULT` more items.
 */
const AFTER_FAULT_MS = 60_000;
const ITEMS_AFTER_FAULT = 20;

/**
 * Returns an objection if most runs missed a fault, or if a random fault is too rare. A run misses a fault by ending
 * before the fault begins or, for a claim about items, by having no item in transit during the fault.
 */
export function findMissedFault(experiment: Experiment, claim: Claim): Objection | null {
  const { isBroadcast, isWithoutItems, views } = experiment.timedKind ?? {};
  // A membership protocol sends messages and updates its views even without items. For such a protocol, items have to
  // overlap with the fault only if the claim is about items.
  const isAboutItems =
    isBroadcast && !isWithoutItems && (!views || ITEM_SUBJECTS.includes(claim.subject));
  const findMiss = (window: FaultWindow) =>
    (isAboutItems ? missedByItems : missedByRuns)(experiment, window);
  const windows = faultWindows(experiment);
  // An incident has brief faults too. They may fall between items, as long as items meet some of its schedule.
  const isScheduleMet =
    isAboutItems && windows.some((window) => window.path === SCHEDULE && !findMiss(window));
  const { lastItem } = readWorkload(experiment);
  for (const window of windows) {
    const isExcused = isScheduleMet && window.path === SCHEDULE && window.from <= lastItem;
    const miss = isExcused ? null : findMiss(window);
    const found = miss ?? tooRare(experiment, window, isAboutItems === true);
    if (found !== null) return { reason: 'missed-fault', ...found };
  }
  return null;
}

function missedByRuns(experiment: Experiment, window: FaultWindow): Problem | null {
  const { runs, timedKind } = experiment;
  const { kind, from, until } = window;
  const { duration } = readWorkload(experiment);
  const missed = runs.filter((run) =>
    timedKind ? from >= duration || run.duration_ms! < from : from > 1 && run.num_rounds! < from,
  );
  // If only the fastest runs finish before the fault begins, that is part of the fault's effect, so do not object.
  if (2 * missed.length <= runs.length) return null;
  const which =
    missed.length === runs.length ? 'the runs' : `${missed.length} of ${runs.length} runs`;
  const problem = `${which} ended before the ${faultName(window)} ${timedKind ? `at ${timeText(from)}` : `in round ${from}`}`;
  if (timedKind?.isBroadcast || kind === 'join') {
    return {
      problem,
      fix: msg`use ${setting({ duration: minutesText((until < Infinity ? until : from) + AFTER_FAULT_MS) })}`,
    };
  }
  return { problem, fix: startEarlyText(experiment, window) };
}

function missedByItems(experiment: Experiment, window: FaultWindow): Problem | null {
  const { runs } = experiment;
  const { items, interval, lastItem, duration } = readWorkload(experiment);
  const { from, until } = window;
  // A restart also affects later items, because the node has lost its state.
  const effectEnd = window.kind === 'restart' || window.kind === 'leave' ? Infinity : until;
  const latest = Math.min(items - 1, Math.ceil(effectEnd / interval) - 1) * interval;
  const missed = runs.filter((run) => latest + (run.max_ms ?? 0) < from);
  if (2 * missed.length <= runs.length) return null;
  if (lastItem >= from) {
    return {
      problem: `the ${faultName(window)} from ${timeText(from)} to ${timeText(until)} began and ended between two consecutive items`,
      fix: msg`use ${setting({ itemInterval: timeText((until - from) / 2) })}`,
    };
  }
  const problem = `publishing stopped at ${timeText(lastItem)}, before the ${faultName(window)} at ${timeText(from)}`;
  // More items would end the comparison with an exchange protocol, which always spreads one.
  if (items === 1) return { problem, fix: startEarlyText(experiment, window) };
  const needed = Math.ceil((until < Infinity ? until : from) / interval) + ITEMS_AFTER_FAULT;
  const end = needed * interval + DEFAULT_TAIL_MS;
  const longer = end > duration && { duration: minutesText(end) };
  return { problem, fix: msg`use ${setting({ items: needed, ...longer })}` };
}

function tooRare(
  experiment: Experiment,
  window: FaultWindow,
  isAboutItems: boolean,
): Problem | null {
  const { runs, timedKind } = experiment;
  const { kind, from, until, meanWait } = window;
  if (meanWait === undefined) return null;
  const { lastItem } = readWorkload(experiment);
  let exposure = 0;
  for (const run of runs) {
    const end = isAboutItems ? lastItem + (run.max_ms ?? 0) : (run.duration_ms ?? run.num_rounds!);
    exposure += Math.max(0, Math.min(end, until) - from);
  }
  const strikes = exposure / meanWait;
  if (strikes >= MIN_EXPECTED_STRIKES) return null;
  const longer = timedKind?.isBroadcast
    ? msg`${setting(isAboutItems ? 'items' : 'duration')} or `
    : '';
  return {
    problem: `the expected number of times that the ${kind} occurs is only ${Number(strikes.toPrecision(2))}, in all runs together`,
    fix: msg`make the fault more frequent, or raise ${longer}${setting('repetitions')}${strikes > 0 ? ` by a factor of at least ${Math.ceil(MIN_EXPECTED_STRIKES / strikes)}` : ''}`,
  };
}
