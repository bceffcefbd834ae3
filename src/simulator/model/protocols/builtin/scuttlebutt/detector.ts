/**
 * The phi accrual failure detector (Hayashibara, Défago, Yared and Katayama, 2004). Both systems assume exponential
 * intervals between heartbeats, so phi is proportional to a member's silence, in mean intervals. Times are in
 * milliseconds.
 */
import type { ScuttlebuttValues } from './parameters.ts';

/**
 * The sampling window of each member. The default of 1,000 intervals would take 8 kB for each pair of nodes, so a long
 * window keeps only their sum. Once it is full, it drops a mean interval instead of its oldest one.
 */
export interface Windows {
  /** The time of the last arrival, or `NEVER`. */
  arrivals: Float64Array;
  sums: Float64Array;
  counts: Int32Array;
  /** The intervals of each member, oldest first. Only short windows keep them. */
  readonly intervals: number[][];
}

/** Dropping the mean halves the variance of a window's mean, which hides false deaths if the window is short. */
export const MAX_EXACT_WINDOW = 128;
const NEVER = -Infinity;
/** chitchat adds this many intervals of `initialInterval` to every mean. */
const PRIOR_WEIGHT = 5;

/** Scratch space in which callers collect the members for `reportHeartbeats`. */
export const ARRIVALS: Int32Array = new Int32Array(2 ** 16);

/** Records an arrival for the first `count` of `members`: the node has learned of a higher heartbeat, whoever relayed it. */
export function reportHeartbeats(
  { arrivals, sums, counts, intervals }: Windows,
  members: Int32Array,
  count: number,
  now: number,
  { window, maxInterval }: ScuttlebuttValues,
): void {
  const isExact = window <= MAX_EXACT_WINDOW;
  const kept = 1 - 1 / window;
  for (let index = 0; index < count; index++) {
    const member = members[index];
    const interval = now - arrivals[member];
    arrivals[member] = now;
    if (interval > maxInterval) continue;
    if (isExact) {
      // A window that was just emptied or started has no interval, or one that equals its sum.
      if (counts[member] <= 1) intervals[member] = counts[member] === 1 ? [sums[member]] : [];
      intervals[member].push(interval);
    }
    if (counts[member] < window) counts[member]++;
    else if (isExact) sums[member] -= intervals[member].shift()!;
    else sums[member] *= kept;
    sums[member] += interval;
  }
}

/**
 * Returns the members whose phi is above the threshold. A member with an empty window has no phi.
 *
 *     phi = silence / mean interval / phiScale
 */
export function findSilent(
  { arrivals, sums, counts }: Windows,
  now: number,
  { threshold, phiScale, initialInterval, cassandraRules }: ScuttlebuttValues,
): number[] {
  const priorCount = cassandraRules ? 0 : PRIOR_WEIGHT;
  const priorSum = priorCount * initialInterval;
  const limit = threshold * phiScale;
  const silent: number[] = [];
  for (let member = 0; member < counts.length; member++) {
    const silence = now - arrivals[member];
    const isAbove = silence * (counts[member] + priorCount) > limit * (sums[member] + priorSum);
    if (isAbove && counts[member] > 0) silent.push(member);
  }
  return silent;
}

/** Starts a member's window with an arrival and one interval. */
export function startWindow(windows: Windows, member: number, now: number, interval: number): void {
  windows.arrivals[member] = now;
  windows.sums[member] = interval;
  windows.counts[member] = 1;
}

/** Empties a member's window, but keeps its last arrival. */
export function clearIntervals({ sums, counts }: Windows, member: number): void {
  sums[member] = counts[member] = 0;
}

/** Makes the next arrival a member's first one, which records no interval. */
export function clearArrival({ arrivals }: Windows, member: number): void {
  arrivals[member] = NEVER;
}
