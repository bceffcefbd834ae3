/**
 * Measures whether items pile up in queues while they are published, by comparing two moments: the publication of the
 * middle item, and that of the last. Times are microseconds since the nodes started.
 */
import type { Broadcast, TimeSettings } from '../../model/time/settings.ts';
import type { QueuedItems } from './measurements.ts';

/** Counts the items that are on their way at the two moments. An item counts by the share of its deliveries to come. */
export interface PendingItems {
  /** Adds an item, given the delays of its deliveries in ascending order. */
  add(published: number, delays: readonly number[]): void;
  readonly counts: QueuedItems;
}

/** Returns the items whose publications are the two moments. */
export function findMarkedItems({ items }: Pick<Broadcast, 'items'>): QueuedItems {
  return { midway: (items - 1) >> 1, atLast: items - 1 };
}

/** Creates the counts of a run. */
export function createPendingItems({ workload: given, warmUp }: TimeSettings): PendingItems {
  const workload = given.kind === 'broadcast' ? given : { items: 1, interval: 0 };
  const { midway, atLast } = findMarkedItems(workload);
  const counts = { midway: 0, atLast: 0 };

  function findShareAt(item: number, published: number, delays: readonly number[]): number {
    const age = warmUp + item * workload.interval - published;
    if (age <= 0) return 0;
    let arrived = delays.length;
    while (arrived > 0 && delays[arrived - 1] > age) arrived--;
    return 1 - arrived / delays.length;
  }

  return {
    counts,
    add(published, delays) {
      counts.midway += findShareAt(midway, published, delays);
      counts.atLast += findShareAt(atLast, published, delays);
    },
  };
}
