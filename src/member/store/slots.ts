/** The slots of a store, with all that indexes them: by key, in the order of their arrival, by id and by time. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Sender } from '../wire/seal.ts';
import { createExpiry, type Expiry } from './expiry.ts';
import { createHeads, type Heads } from './heads.ts';
import { createLedger, type Ledger } from './ledger.ts';
import { createSlotLog } from './log.ts';
import { type Span, toSpan } from './spans.ts';
import { createTombstones } from './tombstones.ts';
import { createSlot, createWrite, isEntry, isLapse, measureSent, type Slot } from './write.ts';

/** The year 2219 in microseconds. Stamps above the floor still need room to count up. */
const MAX_FLOOR = 1.75 * 2 ** 52;

/** Some writes, and the position up to which the log was read for them. */
export interface Page {
  readonly writes: Write[];
  readonly through: number;
}

export interface Slots {
  readonly slots: ReadonlyMap<string, Slot>;
  readonly ledger: Ledger;
  readonly heads: Heads;
  readonly expiry: Expiry;
  /** The tombstones of users' keys, and the bytes of all values. */
  readonly counts: Readonly<Record<'tombstones' | 'bytes', number>>;
  position(): number;
  /** Whether it has got a user's write, which may be a tombstone, after a position. Default: 0. */
  hasEntries(after?: number): boolean;
  /** Returns `Note.floor`. */
  floor(): number;
  raiseFloor(stamp: number): void;
  /** Makes a write the winner of its key. It must come from `createWrite`, and then belongs to the store. */
  keep(write: Write, source?: Sender): void;
  /** Turns a value into a tombstone. That is no new write: other nodes learn of it as a gap. */
  lapse(slot: Slot): void;
  /** Returns whether any of it is new. It leaves the values in it alone. */
  addGap(gap: Span): boolean;
  /** Forgets the tombstones that are due. */
  forget(): void;
  /** Returns what `select` makes of the slots after a position, up to `maxBytes` but at least one. */
  read(after: number, maxBytes: number, select: (slot: Slot) => Write | false): Page;
  /** Adds a listener for new winners and for lapses. It must neither write nor throw. */
  subscribe(listener: (slot: Slot, replaced?: Slot) => void): void;
  onGap(listener: (gap: Span) => void): void;
}

export function createSlots(stopping: AbortSignal): Slots {
  const slots = new Map<string, Slot>();
  const log = createSlotLog();
  const ledger = createLedger();
  const heads = createHeads();
  const tombstones = createTombstones();
  const expiry = createExpiry(ledger, lapse, stopping);
  const counts = { tombstones: 0, bytes: 0 };
  const listeners: Parameters<Slots['subscribe']>[0][] = [];
  const gapListeners: Parameters<Slots['onGap']>[0][] = [];
  let position = 0;
  let latestEntry = 0;
  let floor = 0;

  /** Adds a slot to the indexes, or with -1, removes it. */
  function tally(slot: Slot, step: 1 | -1): void {
    slot.isHeld = step === 1;
    if (slot.isHeld) log.add(slot);
    else log.remove(slot);
    heads.tally(slot, step);
    if (slot.write.value === undefined) {
      tombstones.tally(slot, step);
      if (isEntry(slot)) counts.tombstones += step;
      return;
    }
    ledger.tally(slot, step);
    expiry.tally(slot, step);
    counts.bytes += step * slot.bytes;
  }

  function addGap(gap: Span): boolean {
    if (!ledger.gaps.add(gap)) return false;
    heads.see(gap);
    for (const listener of gapListeners) listener(gap);
    return true;
  }

  function place(slot: Slot): void {
    const { write } = slot;
    const replaced = slots.get(write.key);
    if (replaced !== undefined) tally(replaced, -1);
    if (replaced?.write.value !== undefined && !isLapse(slot, replaced))
      addGap(toSpan(replaced.write));
    if (write.value === undefined) addGap(toSpan(write));
    else heads.see(toSpan(write));
    tally(slot, 1);
    slots.set(write.key, slot);
    for (const listener of listeners) listener(slot, replaced);
    if (tombstones.isFull()) forget();
  }

  function lapse({ write: { key, stamp, origin, seq, pinned, replaced }, position }: Slot): void {
    place(createSlot(createWrite({ key, stamp, origin, seq, pinned, replaced }), position));
  }

  function raiseFloor(stamp: number): void {
    floor = Math.max(floor, Math.min(stamp, MAX_FLOOR));
  }

  function forget(): void {
    for (const slot of tombstones.listDue()) {
      raiseFloor(slot.write.stamp);
      tally(slot, -1);
      slots.delete(slot.write.key);
    }
  }

  const read: Slots['read'] = (after, maxBytes, select) => {
    const writes: Write[] = [];
    let bytes = 0;
    for (const slot of log.after(after)) {
      const write = select(slot);
      if (write === false) continue;
      bytes += measureSent(slot, write);
      if (bytes > maxBytes && writes.length > 0) return { writes, through: slot.position - 1 };
      writes.push(write);
    }
    return { writes, through: position };
  };

  return {
    slots,
    ledger,
    heads,
    expiry,
    counts,
    raiseFloor,
    lapse,
    addGap,
    forget,
    read,
    position: () => position,
    hasEntries: (after = 0) => latestEntry > after,
    floor: () => floor,
    keep(write, source) {
      write.pinned ||= slots.get(write.key)?.write.pinned === true;
      const slot = createSlot(write, ++position, source);
      if (isEntry(slot)) latestEntry = position;
      place(slot);
    },
    subscribe: (listener) => void listeners.push(listener),
    onGap: (listener) => void gapListeners.push(listener),
  };
}
