/** What is true of a single write, and how a store holds it. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { word } from '../../base/random/index.ts';
import { countBytes } from '../../base/text/index.ts';
import type { Sender } from '../wire/seal.ts';
import { compareIds, type Span, type WriteId } from './spans.ts';

/** Begins the keys that hold members instead of users' values. */
export const MEMBER_PREFIX = '\0';
/** What a write counts beside its key and its value, in bytes. It covers its other fields in a message. */
const WRITE_OVERHEAD = 40;
/** The sizes in a message of a span, and of the two times of a write. */
export const SPAN_BYTES = 30;
const TIMES_BYTES = 18;

/** Two independent halves of 32 bits. */
export interface Hash {
  readonly high: number;
  readonly low: number;
}

/** Its times are those of `performance.now()`, which no change of the machine's clock moves. */
export interface Timer {
  /** By then, the value has expired for certain. */
  endsAt: number;
  /** From then on, it is not shown. That is sooner only if a node was down, and its clock had to tell for how long. */
  hidesAt: number;
  isHidden: boolean;
}

/** The winning write of a key. */
export interface Slot extends Hash {
  readonly write: Write;
  /** The node that sent it. Absent for this node's own writes, and for saved ones. */
  readonly source?: Sender;
  /** What it counts toward the limit of a store. */
  readonly bytes: number;
  /** When this store got it, as a time of `Date.now()`. */
  readonly arrivedAt: number;
  readonly position: number;
  readonly timer?: Timer;
  /** False once it is replaced or forgotten. */
  isHeld: boolean;
  /** The depth of the widest arc to which this node has passed it on, or 0. */
  passedDepth: number;
}

/** Whether a key is a user's, and not about a member. */
export function isEntryKey(key: string): boolean {
  return !key.startsWith(MEMBER_PREFIX);
}

export function isEntry({ write }: Slot): boolean {
  return isEntryKey(write.key);
}

/** Whether a change is the end of a value, which has left a tombstone with its id and its position. */
export function isLapse(slot: Slot, replaced?: Slot): boolean {
  return slot.position === replaced?.position;
}

/** Returns what a write counts toward the limit of a store, in bytes. */
export function measureWrite(key: string, value?: string): number {
  return WRITE_OVERHEAD + countBytes(key) + countBytes(value);
}

/**
 * Returns about the size of a write in a message.
 *
 * @param write what is sent for the slot
 */
export function measureSent(slot: Slot, write = slot.write): number {
  const { key, ttlMs, owner, replaced } = write;
  const lifetime = (ttlMs > 0 ? TIMES_BYTES : 0) + owner.length + (replaced ? SPAN_BYTES : 0);
  return (key === '' ? WRITE_OVERHEAD : slot.bytes) + lifetime;
}

/** All that it returns have one shape, which keeps the indexes fast. */
export function createWrite(fields: WriteId & Partial<Write>): Write {
  const { key = '', value, stamp = 0, origin, seq, replaced } = fields;
  const { ttlMs = 0, doubtMs = 0, owner = '', pinned = false } = fields;
  const $typeName = 'gossip.v1.Write';
  return { $typeName, key, value, stamp, origin, seq, ttlMs, doubtMs, owner, pinned, replaced };
}

export function createSlot(write: Write, position: number, source?: Sender): Slot {
  const { key, value, ttlMs } = write;
  const { high, low } = value === undefined ? { high: 0, low: 0 } : hashValue(write);
  const timer = value !== undefined && ttlMs > 0 ? startTimer(write) : undefined;
  const bytes = measureWrite(key, value);
  const arrivedAt = Date.now();
  return {
    write,
    source,
    bytes,
    arrivedAt,
    position,
    timer,
    high,
    low,
    isHeld: false,
    passedDepth: 0,
  };
}

function startTimer({ key, ttlMs, doubtMs }: Write): Timer {
  const endsAt = performance.now() + ttlMs;
  return { endsAt, hidesAt: endsAt - (isEntryKey(key) ? doubtMs : 0), isHidden: false };
}

export function isInDoubt({ timer }: Slot): boolean {
  return timer !== undefined && timer.hidesAt < timer.endsAt;
}

/** Returns a write with the time that it has left. */
export function toSent({ write, timer }: Slot): Write {
  if (timer === undefined) return write;
  const ttlMs = Math.max(Math.ceil(timer.endsAt - performance.now()), 1);
  return { ...write, ttlMs, doubtMs: Math.round(timer.endsAt - timer.hidesAt) };
}

export function winsOver(a: Write, b: Write): boolean {
  return (a.stamp - b.stamp || compareIds(a, b)) > 0;
}

export function hashSpan({ origin, seq, last }: Span): Hash {
  return hashNumbers(origin, seq, last);
}

export function hashValue({ key, value = '', stamp, origin, seq, owner }: Write): Hash {
  let { high, low } = hashNumbers(origin, seq, stamp);
  for (const text of [key, value, owner]) {
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      high = Math.imul(high ^ unit, 0x9e3779b1);
      high ^= high >>> 15;
      low = Math.imul(low ^ unit, 0x85ebca6b);
      low ^= low >>> 13;
    }
    high = word(high, low, text.length, 0) | 0;
    low = word(low, high, text.length, 1) | 0;
  }
  return { high, low };
}

function hashNumbers(...numbers: number[]): Hash {
  let high = 0;
  let low = 1;
  for (const number of numbers) {
    const upper = (number / 2 ** 32) | 0;
    high = word(high, upper, number | 0, 0) | 0;
    low = word(low, upper, number | 0, 1) | 0;
  }
  return { high, low };
}
