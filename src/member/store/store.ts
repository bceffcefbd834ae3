/** A last-writer-wins map that forgets: which writes it makes, and which it takes. note.proto defines the terms. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { type Log, throttleLog } from '../../base/log.ts';
import { fromSavedWrite, type SavedEntries, toSavedGap, toSavedWrite } from '../saved/entries.ts';
import type { Sender } from '../wire/seal.ts';
import { createSlots, type Slots } from './slots.ts';
import { type Span, toSpan } from './spans.ts';
import { createWrite, hashValue, type Slot, toSent, winsOver } from './write.ts';

/** The year 2184 in microseconds. The stamps of a clock that is even further off still need room to count up. */
const MAX_CLOCK = 1.5 * 2 ** 52;

/** What ends a value, if anything does. */
export type Lifetime = Partial<Pick<Write, 'ttlMs' | 'owner'>>;

export interface Store extends Omit<Slots, 'keep' | 'addGap'> {
  hash(): number;
  /** Writes a value, or without one, a tombstone. */
  write(key: string, value?: string, lifetime?: Lifetime): Write;
  /** Replaces the write of a key with one that loses to any later write of that key. */
  amend(key: string, value: string, lifetime: Lifetime): void;
  merge(writes: readonly Write[], source?: Sender): void;
  /** Takes over gaps of another node. That is only right if this store has the writes that have made them. */
  adopt(gaps: readonly Span[]): void;
  snapshot(): SavedEntries;
}

/** @param origin that of its own writes */
export function createStore(
  origin: number,
  saved: SavedEntries | undefined,
  stopping: AbortSignal,
  log: Log,
): Store {
  const held = createSlots(stopping);
  const { slots, ledger, heads, expiry, keep, addGap } = held;
  const logThrottled = throttleLog(log);
  let seq = 0;

  /** A false claim on an id that this store has yet to use would swallow that write. */
  const isUnused = (span: Span) => span.origin === origin && span.last > seq;

  function adopt(gaps: readonly Span[]): void {
    const added = gaps.filter((gap) => !isUnused(gap) && addGap(gap));
    if (added.length > 0) expiry.sweep(added);
  }

  function take(write: Write, source?: Sender): void {
    if (isUnused(toSpan(write))) return;
    const twin = ledger.find(write);
    const old = slots.get(write.key)?.write;
    if (twin !== undefined) meetTwin(twin, write);
    else if (write.key === '' || ledger.gaps.has(write)) return;
    else if (old === undefined || winsOver(write, old)) keep(createWrite(write), source);
    else addGap(toSpan(write));
    if (write.replaced !== undefined) adopt([write.replaced]);
  }

  /** Meets a write with the id of a value that it holds. */
  function meetTwin(twin: Slot, write: Write): void {
    if (write.value === undefined && write.key === twin.write.key) held.lapse(twin);
    else if (write.key === '' || hashValue(write).low === twin.low) expiry.confirm(twin, write);
    else if (write.value !== undefined) rewrite(twin, write);
  }

  function rewrite(twin: Slot, write: Write): void {
    logThrottled(
      'two copies of one write differ, so a saved state was damaged: put the key again',
      {
        key: write.key,
      },
    );
    // Nobody knows which is right. With new ids, they compete like any two writes.
    for (const copy of [toSent(twin), write])
      take({ ...copy, stamp: above(copy.stamp), origin, seq: ++seq });
  }

  function write(key: string, value: string | undefined, least: number, lifetime?: Lifetime) {
    const old = slots.get(key)?.write;
    const stamp = Math.max(least, above(old?.stamp ?? 0));
    const made = createWrite({ key, value, stamp, origin, seq: ++seq, ...lifetime });
    // A node that has never seen the old value must still refuse it when this write is forgotten.
    if (old !== undefined && (value === undefined || made.ttlMs > 0 || made.owner !== '')) {
      const span = { $typeName: 'gossip.v1.Span', ...toSpan(old) } as const;
      made.replaced = (old.value === undefined && old.replaced) || span;
    }
    if (stamp < Number.MAX_SAFE_INTEGER) keep(made);
    else take(made);
    return slots.get(key)?.write ?? made;
  }

  function load(entries: SavedEntries): void {
    held.raiseFloor(entries.floor);
    // An earlier write of a key may be a tombstone that was forgotten before the later one came.
    const latest = new Map(entries.writes.map((write) => [write[0], write]));
    for (const write of latest.values()) take(fromSavedWrite(write));
    adopt(entries.gaps.map(([origin, seq, last]) => ({ origin, seq, last })));
    expiry.finishSweep();
    for (const [origin, last] of entries.heads) heads.see({ origin, seq: 1, last });
  }

  if (saved !== undefined) load(saved);
  return {
    ...held,
    adopt,
    hash: ledger.hash,
    merge(writes, source) {
      for (const write of writes) take(write, source);
    },
    write(key, value, lifetime) {
      const clock = Math.min(Date.now() * 1000, MAX_CLOCK);
      return write(key, value, Math.max(clock, held.floor() + 1), lifetime);
    },
    amend: (key, value, lifetime) => void write(key, value, 0, lifetime),
    snapshot: () => ({
      writes: held.read(0, Infinity, toSent).writes.map(toSavedWrite),
      heads: heads.list(0).map(({ origin, seq, holes }) => [origin, (holes[0] ?? seq + 1) - 1]),
      gaps: ledger.gaps.list().map(toSavedGap),
      floor: held.floor(),
    }),
  };
}

/** Peers refuse a note with a higher stamp. Only a faulty node gets a key that far, and a write may then lose. */
function above(stamp: number): number {
  return Math.min(stamp + 1, Number.MAX_SAFE_INTEGER);
}
