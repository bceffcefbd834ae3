/** The writes that wait for one branch. It leaves out those that are replaced meanwhile, whose winners travel on their own. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { BROADCAST_BYTES } from '../pace.ts';
import { measureSent, type Slot, toSent } from '../store/write.ts';

export interface Backlog {
  add(slots: readonly Slot[]): void;
  takePage(): Write[];
  isEmpty(): boolean;
  clear(): void;
}

export function createBacklog(): Backlog {
  let slots: Slot[] = [];
  let taken = 0;
  /** The length after the last cleanup. */
  let cleanLength = 0;

  function keep(kept: Slot[]): void {
    slots = kept;
    taken = 0;
    cleanLength = kept.length;
  }

  return {
    add(added) {
      for (const slot of added) slots.push(slot);
      // Keys may come and go faster than a branch takes them.
      if (slots.length > 2 * cleanLength) keep(slots.slice(taken).filter(({ isHeld }) => isHeld));
    },
    takePage() {
      const page: Write[] = [];
      for (let bytes = 0; taken < slots.length; taken++) {
        const slot = slots[taken];
        if (!slot.isHeld) continue;
        bytes += measureSent(slot);
        if (bytes > BROADCAST_BYTES && page.length > 0) break;
        page.push(toSent(slot));
      }
      return page;
    },
    isEmpty: () => taken === slots.length,
    clear: () => keep([]),
  };
}
