/**
 * Tells the faults of a timed run that end from those that never do. Times are in microseconds since the nodes started.
 */
import type { Outage } from '../faults/settings.ts';
import type { Stops } from './stops.ts';

/** Whether the nodes of an outage stop again after they have come back, as under churn. */
function isRecurring({ up }: Outage): boolean {
  return up.kind !== 'fixed' || up.rounds < Infinity;
}

/**
 * Returns when a temporary outage is over, which may be after the run. Returns -Infinity if the outage never ends, or
 * has not begun. A permanent leave is over with its grace period.
 *
 * @param begin the end of the warm-up
 */
export function findOutageEnd(outage: Outage, { times, grace }: Stops, begin: number): number {
  if (times.length === 0) return -Infinity;
  if (isRecurring(outage)) return begin + (outage.until ?? -Infinity);
  const { nodes, rollout } = outage;
  const selected = nodes.kind === 'random' ? nodes.count : new Set(nodes.nodes).size;
  // Batches after the end of the run are not drawn.
  if (rollout && times.length < 2 * selected) return Infinity;
  let end = -Infinity;
  for (let at = 0; at < times.length; at += 2) {
    const back = times[at + 1];
    end = Math.max(end, back < Infinity ? back : times[at] + (grace ?? -Infinity));
  }
  return end;
}

/** Yields the nodes that an outage without an end has kept down after `since`. */
export function* listStillHit(
  outage: Outage,
  { nodes, times }: Stops,
  since: number,
): Iterable<number> {
  const isEndless = isRecurring(outage) && outage.until === undefined;
  for (let stop = 0; stop < nodes.length; stop++) {
    const back = times[2 * stop + 1];
    if (back === Infinity || (isEndless && back > since)) yield nodes[stop];
  }
}
