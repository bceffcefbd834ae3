/**
 * The members to which ephemeral entries are bound. The origin of an entry is a start of its owner, and so is that of
 * the owner's record.
 *
 * An entry can arrive before the record of its start. So only the owner's own node knows at once that a start is over,
 * and the others wait until they have been without a record for long.
 */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { isPresent, type MemberList } from '../membership/member-list.ts';
import { findSubject, isVerdict } from '../membership/record.ts';
import type { Sender } from '../wire/seal.ts';
import type { Store } from './store.ts';
import { isEntry, MEMBER_PREFIX, type Slot } from './write.ts';

/** How long entries outlast the record of their owner, in milliseconds. */
const ORPHAN_MS = 3_600_000;

interface Owner {
  /** The entries of each start. */
  readonly starts: Map<number, Set<Slot>>;
  /** The start whose entries are shown. */
  running?: number;
  /** A time of `performance.now()`. */
  recordedAt: number;
}

export interface Owners {
  /** Whether the start that has written an ephemeral entry is alive or suspect. */
  isRunning(write: Write): boolean;
  /** Adds a listener for each entry for which that changes. */
  onChange(listener: (slot: Slot) => void): void;
  /** Ends the entries whose start is over. */
  sweep(): void;
}

export function createOwners(
  store: Store,
  list: MemberList,
  self: Sender,
  stopping: AbortSignal,
): Owners {
  const owners = new Map<string, Owner>();
  /** The starts of the members whose record is a verdict, which has its observer's origin. */
  const accused = new Map<string, number>();
  const listeners: ((slot: Slot) => void)[] = [];

  function findRecord(name: string): Write | undefined {
    const record = store.slots.get(MEMBER_PREFIX + name)?.write;
    return record?.value === undefined ? undefined : record;
  }

  function findRunning(name: string): number | undefined {
    if (name === self.name) return self.origin;
    const record = findRecord(name);
    if (record === undefined || !isPresent(list.find(name))) return undefined;
    return isVerdict(record) ? accused.get(name) : record.origin;
  }

  function update(name: string): void {
    const owner = owners.get(name);
    if (owner === undefined) return;
    const before = owner.running;
    owner.running = findRunning(name);
    if (owner.running === before) return;
    for (const start of [before, owner.running])
      for (const slot of owner.starts.get(start!) ?? [])
        for (const listener of listeners) listener(slot);
  }

  function tally(slot: Slot, step: 1 | -1): void {
    const { owner: name, origin } = slot.write;
    if (name === '') return;
    if (!owners.has(name))
      owners.set(name, {
        starts: new Map(),
        running: findRunning(name),
        recordedAt: performance.now(),
      });
    const { starts } = owners.get(name)!;
    const entries = starts.get(origin) ?? new Set();
    if (step === 1) starts.set(origin, entries.add(slot));
    else if (entries.delete(slot) && entries.size === 0) starts.delete(origin);
    if (starts.size === 0) owners.delete(name);
  }

  function noteRecord(name: string, { write }: Slot, replaced?: Slot): void {
    if (!isVerdict(write)) accused.delete(name);
    else if (replaced?.write.value && !isVerdict(replaced.write))
      accused.set(name, replaced.write.origin);
    update(name);
  }

  function sweep(): void {
    const now = performance.now();
    for (const [name, owner] of owners) {
      if (findRecord(name) !== undefined) owner.recordedAt = now;
      for (const [origin, entries] of owner.starts) {
        const isOwnPast = origin !== self.origin || stopping.aborted;
        const isOver = name === self.name ? isOwnPast : now - owner.recordedAt >= ORPHAN_MS;
        if (isOver) entries.forEach(store.lapse);
      }
    }
  }

  for (const slot of store.slots.values()) if (isEntry(slot)) tally(slot, 1);
  store.subscribe((slot, replaced) => {
    const subject = findSubject(slot.write);
    if (subject !== undefined) return noteRecord(subject, slot, replaced);
    tally(slot, 1);
    if (replaced !== undefined) tally(replaced, -1);
  });
  list.watch(({ name }) => update(name));
  sweep();
  return {
    sweep,
    isRunning: ({ owner, origin }) => owners.get(owner)?.running === origin,
    onChange: (listener) => void listeners.push(listener),
  };
}
