/** Says what runs have failed to test, and which settings would test it. */
import { type Message, msg, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { DEFAULT_TAIL_MS, MAX_ITEMS, MAX_TIME_MICROS } from '../model/time/settings.ts';
import { endsAtRandom, STOPS } from './faults.ts';
import type { Observation } from './observation.ts';
import {
  type FaultWindow,
  fallsBetweenItems,
  faultWindows,
  findLastChange,
  findUnfinishedWindow,
  isStaggered,
  listOccurrences,
  minutesText,
  readWorkload,
  startEarlyText,
  timeText,
  unfinishedText,
  windowName,
} from './timeline.ts';
import type { Problem } from './verdict.ts';

/** A suggested run continues for this many milliseconds after its last fault, or for this many items. */
const AFTER_FAULT_MS = 60_000;
const ITEMS_AFTER_FAULT = 20;

/** Describes runs that had nothing to check. */
export function describeNothingOwed(observation: Observation): Problem {
  if (observation.runs[0]?.views !== undefined)
    return {
      problem: 'no view was checked, because fewer than two nodes were up at the end',
      fix: 'let at least two nodes stay up',
    };
  if (!observation.timedKind?.isBroadcast) {
    return {
      problem: 'nothing was owed, because no surviving node lacked a value that another could send',
      fix: 'start with different values, on nodes that stay up',
    };
  }
  const { lastItem } = readWorkload(observation);
  const lastChange = findLastChange(faultWindows(observation));
  if (observation.isAfterFaults && lastItem < lastChange) {
    return {
      problem: `nothing was owed, because publishing stopped at ${timeText(lastItem)}, and the faults last until ${timeText(lastChange)}`,
      fix: outlastFaults(observation),
    };
  }
  if (observation.isAfterFaults && endsAtRandom(observation)) {
    return {
      problem:
        'nothing was owed, because no surviving node published an item after the random faults were over',
      fix: msg`give the faults fixed times, or use ${setting({ check: 'delivery' })}`,
    };
  }
  return {
    problem: `nothing was owed, because no item${observation.isAfterFaults ? ' after the faults' : ''} had both a source and a receiver that survived`,
    fix: msg`choose a ${setting('source')} that stays up, and let another node survive`,
  };
}

/** Describes a fault that `missed` of the runs did not apply. */
export function describeMiss(
  observation: Observation,
  window: FaultWindow,
  missed: number,
): Problem {
  const { runs, timedKind } = observation;
  const occurrences = listOccurrences(window);
  const { from, until } = occurrences.at(-1)!;
  const isStaged = occurrences.length > 1;
  const stage = window.rollout ? 'last batch of the ' : 'last ';
  const latest = isStaggered(window) ? 'latest start of the ' : '';
  const fault = `the ${latest}${isStaged ? stage : ''}${windowName(window)} ${timedKind ? `at ${timeText(from)}` : `in round ${from}`}`;
  if (runs[0].spreadsUntil === undefined) {
    const which = missed === runs.length ? 'the runs' : `${missed} of ${runs.length} runs`;
    const problem = `${which} ended before ${fault}`;
    if (timedKind?.isBroadcast || window.kind === 'join')
      return { problem, fix: outlastFaults(observation) };
    const early = startEarlyText(observation, window);
    return { problem, fix: isStaged ? msg`restart all nodes in one batch, and ${early}` : early };
  }
  const { items, interval, lastItem } = readWorkload(observation);
  if (lastItem < from) {
    return {
      problem: `publishing stopped at ${timeText(lastItem)}, before ${fault}`,
      // More items would end the comparison with an exchange protocol, which always spreads one.
      fix:
        items === 1 && !isStaged ? meetOnlyItem(observation, window) : outlastFaults(observation),
    };
  }
  if (!fallsBetweenItems(window, interval))
    return {
      problem: `no item could have felt ${fault}, because the source of the items at that time was down, or lost them`,
      fix: msg`add a node that stays up to ${setting('source')}`,
    };
  return {
    problem: `the ${windowName(window)} from ${timeText(from)} to ${timeText(until)} began and ended between two consecutive items`,
    fix: outlastFaults(observation),
  };
}

/**
 * Describes a fault whose draws never made it strike.
 *
 * @param expected if the draws are unknown: how often it is expected, and by what factor that is too rare
 */
export function describeRarity(
  { runs, timedKind }: Observation,
  window: FaultWindow,
  expected?: Readonly<Record<'strikes' | 'factor', number>>,
): Problem {
  const isAboutItems = runs[0]?.spreadsUntil !== undefined;
  const never = `the ${windowName(window)} never stopped a running node${isAboutItems ? ' while an item could feel it' : ''}`;
  if (window.meanWait === undefined)
    return {
      problem: never,
      fix: 'select nodes that no earlier fault removes, and keep them down for longer',
    };
  const longer = timedKind?.isBroadcast
    ? msg`${setting(isAboutItems ? 'items' : 'duration')} or `
    : '';
  // Runs that end when their nodes agree vary in length, so further ones may be shorter.
  const margin = timedKind?.isBroadcast ? 1 : 2;
  const factor = expected?.strikes
    ? ` by a factor of at least ${Math.ceil(margin * expected.factor)}`
    : '';
  return {
    problem: expected
      ? `the expected number of times that the ${window.kind} occurs is only ${Number(expected.strikes.toPrecision(2))}, in all runs together`
      : never,
    fix: msg`make the fault more frequent, or raise ${longer}${setting('repetitions')}${factor}`,
  };
}

/** Describes a fault whose nodes are gone before it begins. */
export function describeIdleFault(window: FaultWindow): Problem {
  return {
    problem: `the ${windowName(window)} at ${timeText(window.from)} selects only nodes that have stopped permanently by then`,
    fix: 'select other nodes, or remove that fault',
  };
}

/** Describes a fault whose nodes would only come back after the runs. */
export function describeUnreturned(observation: Observation, window: FaultWindow): Problem {
  return {
    problem: unfinishedText(observation, window),
    fix: outlastFaults(observation),
  };
}

/** Describes a temporary fault that was not over at the end of `count` runs. */
export function describeUnfinishedFault(observation: Observation, count: number): Problem {
  const window = findUnfinishedWindow(observation);
  if (window) return describeUnreturned(observation, window);
  // All but one in 20,000 nodes are back after ten times the mean.
  const ends = faultWindows(observation).map(({ from, meanDown = 0 }) => from + 10 * meanDown);
  const { duration } = readWorkload(observation);
  return {
    problem: `${count} of ${formatCount(observation.runs.length, 'run')} ended at ${timeText(duration)}, before all crashed nodes had recovered`,
    fix: msg`use ${setting({ duration: minutesText(Math.max(duration, ...ends) + AFTER_FAULT_MS) })}`,
  };
}

/** A source that is down from the start would never publish its item. */
function meetOnlyItem(observation: Observation, window: FaultWindow): Message {
  return STOPS.includes(window.kind) && observation.settings.source !== 'random'
    ? msg`let the fault begin while the item spreads, by changing its start in ${setting(window.path)} to 1ms`
    : startEarlyText(observation, window);
}

/** Suggests runs that outlast all faults and, if the question is about items, publish during each and after the last. */
export function outlastFaults(observation: Observation): Message {
  const { runs, isAfterFaults } = observation;
  const lastChange = findLastChange(faultWindows(observation));
  if (lastChange + 2 * AFTER_FAULT_MS > MAX_TIME_MICROS / 1000)
    return 'let the faults happen sooner';
  if (!runs[0].spreadsUntil && !isAfterFaults)
    return msg`use ${setting({ duration: minutesText(lastChange + AFTER_FAULT_MS) })}`;
  const { interval: given, duration } = readWorkload(observation);
  const windows = isAfterFaults
    ? []
    : faultWindows(observation).filter((window) => !window.losesState);
  const interval = windows.some((window) => fallsBetweenItems(window, given))
    ? Math.max(
        0.001,
        Math.floor(500 * Math.min(...windows.map(({ from, until }) => until - from))) / 1000,
      )
    : given;
  const items = Math.ceil(lastChange / interval) + ITEMS_AFTER_FAULT;
  if (!(items <= MAX_ITEMS))
    return interval < given
      ? 'let each brief fault begin when an item is published'
      : msg`raise ${setting('itemInterval')}`;
  const end = items * interval + DEFAULT_TAIL_MS;
  return msg`use ${setting({
    ...(interval < given && { itemInterval: timeText(interval) }),
    items,
    ...(end > duration && { duration: minutesText(end) }),
  })}`;
}
