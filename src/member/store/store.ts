/** A last-writer-wins map, with a log of its writes in the order of their arrival. note.proto defines the terms. */
import type { Head, Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { word } from '../../base/random/index.ts';
import { countBytes } from '../../base/text/index.ts';
import { type SavedEntries, toSavedWrites } from '../saved/format.ts';
import type { Sender } from '../wire/seal.ts';

/** Begins the keys that hold members instead of users' values. */
export const MEMBER_PREFIX = '\0';
/** What a write counts beside its key and its value, in bytes. It covers its other fields in a message. */
const WRITE_OVERHEAD = 40;
/** Heads only save bytes, so a message may leave out those of the origins with the fewest writes. */
const MAX_HEADS = 4096;
/** The year 2184 in microseconds. The stamps of a clock that is even further off still need room to count up. */
const MAX_CLOCK = 1.5 * 2 ** 52;

/** The winning write of a key. */
export interface Slot {
  readonly write: Write;
  /** The node that sent it. Absent for this node's own writes, and for saved ones. */
  readonly source?: Sender;
  /** What it counts toward limits and pages. */
  readonly bytes: number;
  /** When this store got it, as a time of `Date.now()`. */
  readonly arrivedAt: number;
}

/** Some writes, and the position up to which the log was read for them. */
export interface Page {
  readonly writes: Write[];
  readonly through: number;
}

export interface Store {
  readonly slots: ReadonlyMap<string, Slot>;
  position(): number;
  hash(): number;
  /** Whether it has got a user's write, which may be a tombstone, after a position. Default: 0. */
  hasEntries(after?: number): boolean;
  /** Returns the origins of its writes. */
  origins(): number[];
  /** Writes a value, or without one, a tombstone. */
  write(key: string, value?: string): void;
  /** Replaces the write of a key with one that loses to any later write of that key. */
  amend(key: string, value: string): void;
  merge(writes: readonly Write[], source?: Sender): void;
  /** Returns the heads of the origins that have a write after a position. Default: 0. */
  heads(after?: number): Head[];
  /** Takes over the heads of another node. That is only right if this store has all that the other one had. */
  adopt(heads: readonly Head[]): void;
  /** Returns the wanted writes after a position, up to `maxBytes` but at least one. */
  read(after: number, maxBytes: number, isWanted: (slot: Slot) => boolean): Page;
  /** Adds a listener for changes. It must neither write nor throw. */
  subscribe(listener: (slot: Slot, replaced?: Slot) => void): void;
  snapshot(): SavedEntries;
}

/** A place in the log. It loses its slot when that is replaced, because a value can be large. */
interface Place {
  slot: Slot | null;
  readonly position: number;
}

/** What a store knows of the writes of one origin. */
interface Origin {
  head: number;
  /** The number of its winning writes. */
  count: number;
  /** Where its latest write entered the log. */
  position: number;
}

/** Whether a key is a user's, and not about a member. */
export function isEntryKey(key: string): boolean {
  return !key.startsWith(MEMBER_PREFIX);
}

/** Returns what a write counts toward limits and pages, in bytes. */
export function measureWrite(key: string, value?: string): number {
  return WRITE_OVERHEAD + countBytes(key) + countBytes(value);
}

/** @param origin that of its own writes */
export function createStore(origin: number, saved?: SavedEntries): Store {
  const slots = new Map<string, Slot>();
  const places = new Map<string, Place>();
  /** Only origins that have a winning write are kept, so restarts do not add up. */
  const origins = new Map<number, Origin>();
  const listeners: Parameters<Store['subscribe']>[0][] = [];
  let log: Place[] = [];
  let position = 0;
  let seq = 0;
  let high = 0;
  let low = 0;
  let latestEntry = 0;

  /** Adds a write to the hash and to the count of its origin, or with -1, removes it. */
  function tally(write: Write, step: 1 | -1): void {
    const upper = (write.origin / 2 ** 32) | 0;
    high ^= word(upper, write.origin | 0, write.seq, 0);
    low ^= word(write.origin | 0, upper, write.seq, 1);
    const known = origins.get(write.origin) ?? { head: 0, count: 0, position };
    known.count += step;
    if (step === 1) known.position = position;
    if (known.count === 0) origins.delete(write.origin);
    else origins.set(write.origin, known);
  }

  function keep(write: Write, source?: Sender): void {
    const { key, value } = write;
    const replaced = slots.get(key);
    const slot = { write, source, bytes: measureWrite(key, value), arrivedAt: Date.now() };
    const place = { slot, position: ++position };
    tally(write, 1);
    if (replaced !== undefined) {
      tally(replaced.write, -1);
      places.get(key)!.slot = null;
    }
    if (isEntryKey(key)) latestEntry = position;
    slots.set(key, slot);
    places.set(key, place);
    log.push(place);
    if (log.length > 2 * slots.size + 64) log = log.filter(({ slot }) => slot !== null);
    for (const listener of listeners) listener(slot, replaced);
  }

  function merge(writes: readonly Write[], source?: Sender): void {
    for (const write of writes) {
      const old = slots.get(write.key)?.write;
      if (old === undefined || winsOver(write, old)) keep(write, source);
      // After a gap, only `adopt` may advance the head: a page lacks replaced writes, and what replaced them.
      const known = origins.get(write.origin);
      if (known?.head === write.seq - 1) known.head = write.seq;
    }
  }

  function adopt(heads: readonly Pick<Head, 'origin' | 'seq'>[]): void {
    for (const { origin, seq } of heads) {
      const known = origins.get(origin);
      if (known !== undefined) known.head = Math.max(known.head, seq);
    }
  }

  function heads(after = 0): Head[] {
    return [...origins]
      .filter(([, known]) => known.position > after)
      .sort(([, a], [, b]) => b.count - a.count)
      .slice(0, MAX_HEADS)
      .map(([origin, { head }]) => ({ $typeName: 'gossip.v1.Head', origin, seq: head }));
  }

  function read(after: number, maxBytes: number, isWanted: (slot: Slot) => boolean): Page {
    const writes: Write[] = [];
    let bytes = 0;
    for (let index = findFirstAfter(log, after); index < log.length; index++) {
      const { slot } = log[index];
      if (slot === null || !isWanted(slot)) continue;
      bytes += slot.bytes;
      if (bytes > maxBytes && writes.length > 0)
        return { writes, through: log[index].position - 1 };
      writes.push(slot.write);
    }
    return { writes, through: position };
  }

  function write(key: string, value: string | undefined, clock: number): void {
    // Peers refuse a note with a higher stamp. Only a faulty node gets a key that far, and the write may then lose.
    const above = Math.min((slots.get(key)?.write.stamp ?? 0) + 1, Number.MAX_SAFE_INTEGER);
    merge([toWrite(key, value, Math.max(clock, above), origin, ++seq)]);
    adopt([{ origin, seq }]);
  }

  merge(
    saved?.writes.map(([key, value, ...rest]) => toWrite(key, value ?? undefined, ...rest)) ?? [],
  );
  adopt(saved?.heads.map(([origin, seq]) => ({ origin, seq })) ?? []);
  return {
    slots,
    merge,
    adopt,
    heads,
    read,
    position: () => position,
    hash: () => (high >>> 11) * 2 ** 32 + (low >>> 0),
    hasEntries: (after = 0) => latestEntry > after,
    origins: () => [...origins.keys()],
    subscribe: (listener) => void listeners.push(listener),
    write: (key, value) => write(key, value, Math.min(Date.now() * 1000, MAX_CLOCK)),
    amend: (key, value) => write(key, value, 0),
    snapshot: () => ({
      writes: toSavedWrites(read(0, Infinity, () => true).writes),
      heads: heads().map(({ origin, seq }) => [origin, seq]),
    }),
  };
}

function toWrite(
  key: string,
  value: string | undefined,
  stamp: number,
  origin: number,
  seq: number,
): Write {
  return { $typeName: 'gossip.v1.Write', key, value, stamp, origin, seq };
}

function winsOver(a: Write, b: Write): boolean {
  return a.stamp === b.stamp ? a.origin > b.origin : a.stamp > b.stamp;
}

function findFirstAfter(log: readonly Place[], position: number): number {
  let begin = 0;
  let end = log.length;
  while (begin < end) {
    const middle = (begin + end) >>> 1;
    if (log[middle].position > position) end = middle;
    else begin = middle + 1;
  }
  return begin;
}
