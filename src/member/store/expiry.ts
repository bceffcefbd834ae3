/** Ends values whose time is up, and those in a new gap. It works in slices, so that calls get through in between. */

import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { MAX_TIMER_DELAY_MS } from '../../base/runtime/max-timer-delay.ts';
import { BTree } from './btree.ts';
import type { Ledger } from './ledger.ts';
import type { Span } from './spans.ts';
import { isInDoubt, type Slot } from './write.ts';

/** The values of one slice. They take a few milliseconds. */
const SLICE = 100;
/** The pause after a slice, as a multiple of its time. A call needs several rounds of the event loop, and a free core. */
const PAUSE = 2;

export interface Expiry {
  /** Adds a value, or with -1, removes it. */
  tally(slot: Slot, step: 1 | -1): void;
  /** Ends the values in some gaps, the first slice at once. */
  sweep(gaps: readonly Span[]): void;
  isSweeping(): boolean;
  /** Ends the rest of them at once. */
  finishSweep(): void;
  /** Takes the time that a value has left from another node's copy, if only that one is sure of it. */
  confirm(slot: Slot, copy: Write): void;
  /** Returns `Note.doubt_sum`. */
  doubtSum(): number;
  /** Returns `Repair.doubted`. */
  listDoubted(): number[];
  /** Adds a listener for each value that a doubt hides, or no longer hides. */
  onHide(listener: (slot: Slot) => void): void;
}

export function createExpiry(
  ledger: Ledger,
  lapse: (slot: Slot) => void,
  stopping: AbortSignal,
): Expiry {
  const queue = new BTree<Slot>(
    undefined,
    (a, b) => dueAt(a) - dueAt(b) || a.position - b.position,
  );
  const doubted = new Set<Slot>();
  const unswept: Span[] = [];
  const listeners: ((slot: Slot) => void)[] = [];
  let doubtSum = 0;
  let timeout: ReturnType<typeof setTimeout> | undefined;
  let wakesAt = Infinity;

  const findNextTime = () => (queue.size > 0 ? dueAt(queue.minKey()!) : Infinity);
  const schedule = (earliest = 0) =>
    wakeAt(Math.max(unswept.length > 0 ? 0 : findNextTime(), earliest));

  function wakeAt(time: number): void {
    if (time >= wakesAt || stopping.aborted) return;
    wakesAt = time;
    clearTimeout(timeout);
    timeout = setTimeout(wake, Math.min(Math.max(time - performance.now(), 0), MAX_TIMER_DELAY_MS));
    // An entry must not keep a process alive.
    timeout.unref?.();
  }

  function tally(slot: Slot, step: 1 | -1): void {
    if (slot.timer === undefined) return;
    if (isInDoubt(slot)) {
      doubtSum ^= slot.low;
      if (step === 1) doubted.add(slot);
      else doubted.delete(slot);
    }
    if (step === -1) queue.delete(slot);
    else if (queue.set(slot, undefined)) wakeAt(dueAt(slot));
  }

  function setTimer(slot: Slot, timer: Partial<Slot['timer']>): void {
    tally(slot, -1);
    Object.assign(slot.timer!, timer);
    tally(slot, 1);
    for (const listener of listeners) listener(slot);
  }

  function sweepSlice(): void {
    for (let room = SLICE; room > 0 && unswept.length > 0; ) {
      const gap = unswept.at(-1)!;
      const values = ledger.listValues(gap, { origin: gap.origin, seq: gap.last + 1 }, room);
      values.forEach(lapse);
      room -= values.length;
      if (room > 0) unswept.pop();
    }
  }

  function wake(): void {
    // A timer that is set during the slice would run right after it, before any call.
    wakesAt = -Infinity;
    const now = performance.now();
    sweepSlice();
    for (let count = 0; count < SLICE && findNextTime() <= now; count++) {
      const slot = queue.minKey()!;
      if (slot.timer!.endsAt <= now) lapse(slot);
      else setTimer(slot, { isHidden: true });
    }
    wakesAt = Infinity;
    schedule(now + (performance.now() - now) * (1 + PAUSE));
  }

  stopping.addEventListener('abort', () => clearTimeout(timeout));
  return {
    tally,
    sweep(gaps) {
      for (const gap of gaps) unswept.push(gap);
      sweepSlice();
      // While it works through a backlog, it keeps its pauses.
      if (findNextTime() > performance.now()) schedule();
    },
    isSweeping: () => unswept.length > 0,
    finishSweep() {
      while (unswept.length > 0) sweepSlice();
    },
    confirm(slot, { ttlMs, doubtMs }) {
      if (!isInDoubt(slot) || ttlMs === 0 || doubtMs > 0) return;
      const endsAt = Math.min(slot.timer!.endsAt, performance.now() + ttlMs);
      setTimer(slot, { endsAt, hidesAt: endsAt, isHidden: false });
    },
    doubtSum: () => doubtSum >>> 0,
    listDoubted: () => [...new Set(doubted.values().map(({ write }) => write.origin))],
    onHide: (listener) => void listeners.push(listener),
  };
}

function dueAt({ timer }: Slot): number {
  return timer!.isHidden ? timer!.endsAt : timer!.hidesAt;
}
