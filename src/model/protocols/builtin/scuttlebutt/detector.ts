/**
 * The phi accrual failure detector (Hayashibara, Défago, Yared and Katayama, 2004). Both systems assume exponential
 * intervals between heartbeats, so phi is proportional to a member's silence, in mean intervals. Times are in
 * milliseconds.
 */
import type { ScuttlebuttValues } from './parameters.ts';

/**
 * The sampling window of each member. The intervals themselves would take 8 kB for each pair of nodes, so a full window
 * drops a mean interval instead of its oldest one.
 */
export interface Windows {
  /** The time of the last arrival, or `NEVER`. */
  arrivals: Float64Array;
  sums: Float64Array;
  counts: Int32Array;
}

const NEVER = -Infinity;
/** chitchat adds this many intervals of `initialInterval` to every mean. */
const PRIOR_WEIGHT = 5;

/** Records an arrival: the node has learned of a higher heartbeat, whoever relayed it. */
export function reportHeartbeat(
  { arrivals, sums, counts }: Windows,
  member: number,
  now: number,
  { window, maxInterval }: ScuttlebuttValues,
): void {
  const interval = now - arrivals[member];
  arrivals[member] = now;
  if (interval > maxInterval) return;
  if (counts[member] < window) counts[member]++;
  else sums[member] -= sums[member] / window;
  sums[member] += interval;
}

/** Returns the level of suspicion against a member. It is infinite while the window is empty. */
export function phi(
  { arrivals, sums, counts }: Windows,
  member: number,
  now: number,
  { initialInterval, phiScale, cassandraRules }: ScuttlebuttValues,
): number {
  if (counts[member] === 0) return Infinity;
  const prior = cassandraRules ? 0 : PRIOR_WEIGHT;
  const mean = (sums[member] + prior * initialInterval) / (counts[member] + prior);
  return (now - arrivals[member]) / (mean * phiScale);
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
