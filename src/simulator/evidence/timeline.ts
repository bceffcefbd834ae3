/**
 * The timeline of a scenario's items and faults. In timed runs, times are milliseconds since the end of the warm-up.
 * In round-based runs, they are 1-based round numbers.
 */

import { type Message, msg, setting } from '../../base/errors/index.ts';
import { durationText } from '../../base/schema/units.ts';
import { faultName } from '../model/faults/fault-names.ts';
import { type RolloutTimes, timeRollout } from '../model/faults/rollout.ts';
import { DEFAULT_GRACE } from '../model/faults/settings.ts';
import type { SettingValues } from '../model/setting-values.ts';
import { CORRECTIONS } from '../plan/rules.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';
import {
  countSelected,
  type Fault,
  isRemoval,
  listNames,
  readFaults,
  SCHEDULE,
  STOPS,
  toTime,
  type WithFaults,
} from './faults.ts';

/** What all runs of an execution have in common. Both a plan and stored results provide it. */
export interface Scenario extends WithFaults {
  readonly settings: SettingValues;
  readonly timedKind?: Partial<TimedKind>;
  readonly conditions: { readonly nodes: number | null };
}

/** The items of a timed run. An exchange protocol has a single item, at time 0. */
export interface Workload {
  readonly items: number;
  readonly interval: number;
  readonly lastItem: number;
  /** In milliseconds. Only an upper limit for an exchange protocol, whose runs end when the nodes agree. */
  readonly duration: number;
}

/** The time span during which a fault is active. Steady loss has no such span, because it applies throughout a run. */
export interface FaultWindow extends Fault {
  /** How many nodes it selects. */
  readonly nodes: number;
  /** When its last nodes are back, at the latest. Infinity if the fault specifies no end. */
  readonly until: number;
  /** Set for a rolling restart. */
  readonly times?: RolloutTimes;
  /** Set only for a fault that occurs at random: the mean time until it first affects any node. */
  readonly meanWait?: number;
}

/** Returns the workload of a timed scenario. */
export function readWorkload({ settings }: Pick<Scenario, 'settings'>): Workload {
  const items = Number(settings.items ?? 1);
  const interval = Number(settings.item_interval_ms ?? 0);
  const duration = Number(settings.max_duration_ms);
  return { items, interval, lastItem: (items - 1) * interval, duration };
}

/** Returns the faults of a scenario. */
export function faultWindows(scenario: Scenario): FaultWindow[] {
  const { timedKind, conditions, settings } = scenario;
  const hasExactStart = Number(settings.rules ?? 1) < CORRECTIONS.firstBatch.revision;
  return readFaults(scenario).map((fault) => {
    const { fields, rollout } = fault;
    const nodes =
      countSelected(fault) ??
      Math.max(1, Math.round((fields.share ?? 1) * (conditions.nodes ?? 1)));
    const meanUp = fields.rate ? (timedKind ? 1000 : 1) / fields.rate : fault.meanUp;
    const times = rollout && timeRollout({ ...rollout, count: nodes, hasExactStart }, nodes);
    return {
      ...fault,
      nodes,
      times,
      until: times ? times.end / 1000 : fault.until,
      meanWait: meanUp && meanUp / nodes,
    };
  });
}

/** Returns when a fault is over, which for a permanent leave is after its grace period. Infinity if it has no such time. */
function findEnd({ kind, from, until, fields }: FaultWindow): number {
  if (kind !== 'leave' || until < Infinity) return until;
  return from + toTime(fields.grace ?? DEFAULT_GRACE);
}

/** Returns a fault that has begun when timed runs end, and whose fixed end, as `until`, they do not outlast. */
export function findUnfinishedWindow(scenario: Scenario): FaultWindow | undefined {
  const { duration } = readWorkload(scenario);
  return faultWindows(scenario)
    .map((window) => ({ ...window, until: findEnd(window) }))
    .find(({ from, until }) => from < duration && duration <= until && until < Infinity);
}

/** One time that a fault strikes. */
export interface Occurrence extends Pick<FaultWindow, 'from' | 'until'> {
  /** How many nodes it stops or starts; 1 for any other fault. */
  readonly count: number;
}

/**
 * Returns when a fault with fixed times strikes: once, or once for each batch of a rollout and each node that joins.
 * Staggered batches have their latest times, so that a run which outlasts them has had them all.
 */
export function listOccurrences(window: FaultWindow): Occurrence[] {
  const { kind, from, until, nodes, fields, times } = window;
  const over = toTime(fields.over ?? 0);
  if (!times && !over)
    return [{ from, until, count: kind === 'pause' || STOPS.includes(kind) ? nodes : 1 }];
  const batch = times?.batch ?? 1;
  const step = times ? (times.interval + times.stagger) / 1000 : over / Math.max(1, nodes - 1);
  const length = Math.ceil(nodes / batch);
  const first = times ? times.latestStart / 1000 : from;
  const firstEnd = until - (length - 1) * step;
  return Array.from({ length }, (_, index) => ({
    from: first + index * step,
    until: firstEnd + index * step,
    count: Math.min(batch, nodes - index * batch),
  }));
}

/** Whether the batches of a rollout come at random times, so that its `until` is only an upper bound. */
export function isStaggered({ times }: FaultWindow): boolean {
  return times !== undefined && times.earliestEnd < times.end;
}

/** Whether no item is due while a fault lasts, and it leaves nothing behind that a later item could feel. */
export function fallsBetweenItems(window: FaultWindow, interval: number): boolean {
  return !window.losesState && Math.ceil(window.from / interval) * interval >= window.until;
}

/**
 * Returns the share of the joins and returns after which a node lacks its state, and is sure to stay up for `within`
 * ms. It is 1 unless a later fault may stop a node sooner.
 */
export function shareUninterrupted(windows: readonly FaultWindow[], within: number): number {
  const stops = windows.filter(({ kind }) => kind !== 'join' && STOPS.includes(kind));
  const counts = { sure: 0, interrupted: 0 };
  for (const first of windows.filter(({ kind, isRecovering }) => kind === 'join' || isRecovering)) {
    const names = listNames(first);
    const mayHit = (next: Fault) =>
      !names || (listNames(next)?.some((name) => names.includes(name)) ?? true);
    const others = stops.filter((next) => next !== first && mayHit(next));
    const later = others.flatMap(listOccurrences);
    const isRandom = others.some(({ meanWait }) => meanWait);
    for (const { from, until, count } of listOccurrences(first)) {
      const back = first.kind === 'join' ? from : until;
      const soon = later.filter((stop) => back <= stop.from && stop.from < back + within);
      const hit = isRandom
        ? count
        : Math.min(
            count,
            soon.reduce((sum, stop) => sum + stop.count, 0),
          );
      counts.interrupted += hit;
      if (first.kind === 'join' || first.losesState) counts.sure += count - hit;
    }
  }
  return counts.interrupted === 0 ? 1 : counts.sure / (counts.sure + counts.interrupted);
}

/** Returns a function that tells how many of a fault's nodes earlier faults have stopped permanently. */
export function trackRemovals(
  windows: readonly FaultWindow[],
): (window: FaultWindow) => 'none' | 'unknown' | 'all' {
  const removedAt = new Map<string, number>();
  let first = Infinity;
  let firstUnnamed = Infinity;
  for (const window of windows) {
    if (!isRemoval(window)) continue;
    const names = window.meanWait === undefined ? listNames(window) : undefined;
    for (const name of names ?? [])
      removedAt.set(name, Math.min(window.from, removedAt.get(name) ?? Infinity));
    first = Math.min(first, window.from);
    if (!names) firstUnnamed = Math.min(firstUnnamed, window.from);
  }
  return (window) => {
    const names = listNames(window);
    if (names?.every((name) => removedAt.get(name)! < window.from)) return 'all';
    const { from } = listOccurrences(window).at(-1)!;
    const mayOverlap = names
      ? firstUnnamed < from || names.some((name) => removedAt.get(name)! < from)
      : first < from;
    return mayOverlap ? 'unknown' : 'none';
  };
}

/** Returns the last fixed time at which one of these faults begins or ends; 0 without faults. */
export function findLastChange(windows: readonly FaultWindow[]): number {
  const changes = windows.map((window) => {
    const end = findEnd(window);
    return end < Infinity ? end : listOccurrences(window).at(-1)!.from;
  });
  return Math.max(0, ...changes);
}

/** Formats milliseconds as the value of a setting: "57s". */
export function timeText(ms: number): string {
  return durationText(1000 * ms);
}

/** Rounds milliseconds up to whole minutes, as the value of a setting: "2min". */
export function minutesText(ms: number): string {
  return `${Math.ceil(ms / 60_000)}min`;
}

/** Returns the name of a window's fault. */
export function windowName({ kind, rollout }: FaultWindow): string {
  return faultName(rollout ? 'rollingRestart' : kind);
}

/** Returns advice on how to move a fault to the start of the runs. */
export function startEarlyText(
  { timedKind }: Scenario,
  { path, rollout, from, until }: FaultWindow,
): Message {
  const moments = (until < Infinity && !rollout ? [0, until - from] : [0]).map((time) =>
    timedKind ? (time === 0 ? '0s' : timeText(time)) : time + 1,
  );
  return msg`start the fault at the beginning of the run, by changing ${path === SCHEDULE ? 'its' : 'the'} time in ${setting(path)} to ${moments.join('-')}${toTime(rollout?.stagger ?? 0) > 0 ? ', with stagger=0s' : ''}`;
}

/** Says that a fault outlasts the runs. */
export function unfinishedText(scenario: Scenario, window: FaultWindow): string {
  return `runs ended at ${timeText(readWorkload(scenario).duration)}, but the ${windowName(window)} ${isStaggered(window) ? 'may last' : 'lasts'} until ${timeText(window.until)}`;
}
