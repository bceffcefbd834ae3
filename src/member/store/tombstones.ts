/** When a store forgets its tombstones. Until then, they also win over writes that their node has never heard of. */
import { measureSent, type Slot } from './write.ts';

/** A store reads these when it is created, so tests may change them. */
export const RETENTION = { graceMs: 3_600_000, maxBytes: 4 * 1024 * 1024 };
/** They may exceed their limit by this share, so that they are forgotten in batches. */
const SLACK = 1 / 16;

export interface Tombstones {
  /** Adds a tombstone, or with -1, removes it. */
  tally(slot: Slot, step: 1 | -1): void;
  isFull(): boolean;
  /** Yields those that are too old or too many, the oldest first. The caller must remove each. */
  listDue(): Generator<Slot>;
}

export function createTombstones(): Tombstones {
  const { graceMs, maxBytes } = RETENTION;
  /** Each with its time of `performance.now()`. */
  const arrivals = new Map<Slot, number>();
  let bytes = 0;
  return {
    tally(slot, step) {
      if (slot.write.pinned) return;
      bytes += step * measureSent(slot);
      if (step === 1) arrivals.set(slot, Math.ceil(performance.now()));
      else arrivals.delete(slot);
    },
    isFull: () => bytes > maxBytes * (1 + SLACK),
    *listDue() {
      const oldest = performance.now() - graceMs;
      for (const [slot, arrivedAt] of arrivals) {
        if (arrivedAt > oldest && bytes <= maxBytes) return;
        yield slot;
      }
    },
  };
}
