/** The entries that a member has lately broadcast, or got by broadcast. A leaky bucket tells whether they are a storm. */
import type { Write } from '../base/gen/gossip/v1/note_pb.ts';
import { CALL_MS } from './pace.ts';
import { isEntryKey } from './store/write.ts';

/** A storm has so many more entries than the pace has calls. */
const STORM_BACKLOG = 20;
/** For at most so long after its last entry, a storm lasts, and a member counts as a writer. */
const MEMORY_MS = 3000;

export interface Traffic {
  add(writes: readonly Write[]): void;
  countWriters(): number;
  isStorm(): boolean;
}

export function createTraffic(): Traffic {
  /** The time of each origin's latest entry. */
  const writers = new Map<number, number>();
  let drainedAt = 0;
  return {
    add(writes) {
      const now = performance.now();
      for (const { key, origin } of writes) {
        if (!isEntryKey(key)) continue;
        writers.set(origin, now);
        drainedAt = Math.min(Math.max(drainedAt, now) + CALL_MS, now + MEMORY_MS);
      }
    },
    countWriters() {
      const oldest = performance.now() - MEMORY_MS;
      for (const [origin, time] of writers) if (time < oldest) writers.delete(origin);
      return writers.size;
    },
    isStorm: () => drainedAt > performance.now() + STORM_BACKLOG * CALL_MS,
  };
}
