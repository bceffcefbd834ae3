/**
 * The timeline of a scenario's items and faults. In timed runs, times are milliseconds since the end of the warm-up.
 * In round-based runs, they are 1-based round numbers.
 */

import { type Message, msg, setting } from '../../base/errors/index.ts';
import { durationText } from '../../base/schema/units.ts';
import { faultName } from '../../model/faults/fault-names.ts';
import type { SettingValues } from '../../model/setting-values.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';
import {
  countSelected,
  endOf,
  type Fault,
  isRecovering,
  losesState,
  readFaults,
  readRolloutTimes,
  SCHEDULE,
  STOPS,
} from './faults.ts';

/** What all runs of an execution have in common. Both a plan and stored results provide it. */
export interface Scenario {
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
  readonly from: number;
  /** Infinity if the fault specifies no end. */
  readonly until: number;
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
  const { timedKind, conditions } = scenario;
  return readFaults(scenario).map((fault) => {
    const { values } = fault;
    const field = (name: string): number | undefined => {
      const value = values[name] ?? values[`${name}_ms`];
      return typeof value === 'number' ? value : undefined;
    };
    const nodes =
      countSelected(fault) ??
      Math.max(1, Math.round((field('share') ?? 1) * (conditions.nodes ?? 1)));
    const rate = field('rate');
    const upTime = rate ? (timedKind ? 1000 : 1) / rate : (field('session_mean') ?? field('every'));
    return {
      ...fault,
      nodes,
      from: field('at') ?? field('from') ?? 0,
      until: field('until') ?? endOf(fault, nodes),
      meanWait: upTime && upTime / nodes,
    };
  });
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
  const { kind, from, until, nodes, values, isRolling } = window;
  if (!isRolling && !values.over_ms)
    return [{ from, until, count: kind === 'pause' || STOPS.includes(kind) ? nodes : 1 }];
  const rollout = isRolling ? readRolloutTimes(window, nodes) : null;
  const batch = rollout?.batch ?? 1;
  const firstEnd = endOf(window);
  const step = rollout
    ? (rollout.interval + rollout.stagger) / 1000
    : Number(values.over_ms) / Math.max(1, nodes - 1);
  return Array.from({ length: Math.ceil(nodes / batch) }, (_, index) => ({
    from: from + index * step,
    until: firstEnd + index * step,
    count: Math.min(batch, nodes - index * batch),
  }));
}

/** Whether the later batches of a rollout come at random times, so that its `until` is only an upper bound. */
export function isStaggered(window: FaultWindow): boolean {
  return Number(window.values.stagger_ms) > 0 && window.until > endOf(window);
}

/** Whether no item is due while a fault lasts, and it leaves nothing behind that a later item could feel. */
export function fallsBetweenItems(window: FaultWindow, interval: number): boolean {
  return !losesState(window) && Math.ceil(window.from / interval) * interval >= window.until;
}

/** Returns a function that tells how many of a fault's nodes earlier faults have stopped permanently. */
export function trackRemovals(
  windows: readonly FaultWindow[],
): (window: FaultWindow) => 'none' | 'unknown' | 'all' {
  const listNames = ({ values: { nodes, where } }: Fault) =>
    nodes?.toString().split(' ') ?? /^name=([^=:,]+)$/.exec(`${where}`)?.[1].split('+');
  const removedAt = new Map<string, number>();
  let [first, firstUnnamed] = [Infinity, Infinity];
  for (const window of windows) {
    if (!['crash', 'leave'].includes(window.kind) || isRecovering(window)) continue;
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
  const lasts = windows.map((window) => listOccurrences(window).at(-1)!);
  return Math.max(0, ...lasts.map(({ from, until }) => (until < Infinity ? until : from)));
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
export function windowName({ kind, isRolling }: FaultWindow): string {
  return faultName(isRolling ? 'rollingRestart' : kind);
}

/** Returns advice on how to move a fault to the start of the runs. */
export function startEarlyText(
  { timedKind }: Scenario,
  { path, isRolling, from, until }: FaultWindow,
): Message {
  const moments = (until < Infinity && !isRolling ? [0, until - from] : [0]).map((time) =>
    timedKind ? (time === 0 ? '0s' : timeText(time)) : time + 1,
  );
  return msg`start the fault at the beginning of the run, by changing ${path === SCHEDULE ? 'its' : 'the'} time in ${setting(path)} to ${moments.join('-')}`;
}

/** Says that a fault outlasts the runs. */
export function unfinishedText(scenario: Scenario, window: FaultWindow): string {
  return `runs ended at ${timeText(readWorkload(scenario).duration)}, but the ${windowName(window)} ${isStaggered(window) ? 'may last' : 'lasts'} until ${timeText(window.until)}`;
}
