/**
 * What the records of the other members mean on this node: who is on the ring, and what the list shows.
 *
 * A record says only that its member was once alive. If it comes from a saved state, or this node was cut off, the member
 * is *unheard*: it is on the ring, but not listed as alive until it answers, or a node without such doubts has the record.
 */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import { isName } from '../../base/schema/index.ts';
import { locate } from '../../transport/names.ts';
import type { Parts } from '../parts.ts';
import type { MemberSettings } from '../settings.ts';
import { isLapse } from '../store/write.ts';
import type { Opened } from '../wire/seal.ts';
import { isPresent, type MemberList } from './member-list.ts';
import { findSubject, findWrite, isVerdict, type MemberRecord, parseRecord } from './record.ts';
import { DEPTH, type Ring, type RingMember, toRingMember } from './ring.ts';

export interface Roster {
  readonly unheard: ReadonlyMap<RingMember, unknown>;
  /** Returns another member, also one that has failed. */
  find(name: string): RingMember | undefined;
  hasFailed(name: string): boolean;
  listFailed(): RingMember[];
  /** Notes a sign of life that cannot be a replay. */
  hear(member: RingMember): void;
  suspect(member: RingMember): void;
  /** Applies the verdict on a member. One on a listed member waits for this. */
  fail(member: RingMember): void;
  /** Takes all others for failed, but writes nothing, because the fault may be this node's. */
  isolate(): void;
  /** Puts them back on the ring. Returns whether this node was isolated. */
  rejoin(): boolean;
  /** Is called for each note, after its writes were merged. */
  read(opened: Opened, hasCaughtUp?: boolean): void;
  /** Adds a listener for each member that has a new record, or has entered or left the ring. */
  onChange(listener: (member: RingMember, hasFailed: boolean) => void): void;
}

export function createRoster({ store, list }: Parts, ring: Ring, settings: MemberSettings): Roster {
  const members = new Map<string, RingMember>();
  /** Each with what the list will show. */
  const unheard = new Map<RingMember, MemberRecord>();
  /** The unheard members whose records have come with the current note, each with the record's origin. */
  const fresh = new Map<RingMember, number>();
  /** The saved records of former members, which are listed once this node has caught up. */
  const saved = new Set<Write>();
  const listeners: Parameters<Roster['onChange']>[0][] = [];
  let isIsolated = false;

  function move(member: RingMember, to: 'ring' | 'failed' | 'away'): void {
    if (to === 'ring') ring.add(member);
    else {
      ring.remove(member);
      unheard.delete(member);
    }
    for (const listener of listeners) listener(member, to === 'failed');
  }

  function fail(member: RingMember): void {
    if (!ring.has(member)) return;
    move(member, 'failed');
    showFormer(list, findWrite(store, member.name));
    settings.log('a member has failed', { partner: member.name });
  }

  function hear(member: RingMember): void {
    if (!ring.has(member)) return;
    const record = unheard.get(member);
    unheard.delete(member);
    if (record || list.find(member.name)?.status === 'suspect')
      list.show(record ?? member, 'alive');
  }

  /** Returns the member of a record. One at another address or in another zone starts afresh. */
  function renew(name: string, record: MemberRecord | null): RingMember | undefined {
    const old = members.get(name);
    if (record && old?.zone === record.zone && locate(old) === locate(record)) return old;
    if (old !== undefined) move(old, 'away');
    if (record === null) return void members.delete(name);
    const member = toRingMember(record, record.zone);
    members.set(member.name, member);
    return member;
  }

  function apply(write: Write, onFormer: (write: Write) => void): void {
    const name = findSubject(write);
    if (name === undefined || name === settings.name || !isName(name)) return;
    const record = parseRecord(write);
    const member = renew(name, record);
    const wasPresent = isPresent(list.find(name));
    if (member === undefined || (isVerdict(write) && !wasPresent)) {
      if (member !== undefined) move(member, 'failed');
      onFormer(write);
      return;
    }
    if (isVerdict(write) && ring.has(member)) return;
    move(member, 'ring');
    if (wasPresent) list.show(record!, 'alive');
    else {
      unheard.set(member, record!);
      fresh.set(member, write.origin);
    }
  }

  /** The address of one that had failed may still be called, so the listeners hear nothing of that. */
  function forget(name?: string): void {
    const member = members.get(name!);
    if (member === undefined) return;
    if (ring.has(member) || unheard.has(member)) move(member, 'away');
    members.delete(member.name);
    list.remove(member.name);
  }

  function isolate(): void {
    settings.log('no member answers', { members: ring.members.length - 1 });
    isIsolated = true;
    for (const member of ring.successors()) {
      const write = findWrite(store, member.name);
      if (!unheard.has(member)) list.show(member, 'failed');
      move(member, 'failed');
      if (!isVerdict(write)) unheard.set(member, parseRecord(write)!);
    }
  }

  for (const { write } of store.slots.values()) apply(write, (former) => saved.add(former));
  fresh.clear();
  store.subscribe((slot, replaced) => {
    if (isLapse(slot, replaced)) forget(findSubject(slot.write));
    else apply(slot.write, (former) => showFormer(list, former));
  });
  return {
    unheard,
    hear,
    fail,
    isolate,
    find: (name) => members.get(name),
    hasFailed: (name) => members.has(name) && !ring.has(members.get(name)!),
    listFailed: () => [...members.values()].filter((member) => !ring.has(member)),
    onChange: (listener) => void listeners.push(listener),
    suspect(member) {
      if (!unheard.has(member)) list.show(member, 'suspect');
    },
    rejoin() {
      if (!isIsolated) return false;
      isIsolated = false;
      for (const member of unheard.keys()) move(member, 'ring');
      return true;
    },
    read({ sender, note }, hasCaughtUp = false) {
      const vouches = !note.unsure || note.depth !== DEPTH.none;
      for (const [member, origin] of fresh) if (vouches || origin === sender.origin) hear(member);
      fresh.clear();
      if (!hasCaughtUp) return;
      if (!note.unsure) for (const member of unheard.keys()) hear(member);
      for (const write of saved)
        if (store.slots.get(write.key)?.write === write) showFormer(list, write);
      saved.clear();
    },
  };
}

/** A failure or a leave that this node has not witnessed keeps its own time. */
function showFormer(list: MemberList, write: Write): void {
  const name = findSubject(write)!;
  const record = parseRecord(write);
  const sinceMs = isPresent(list.find(name))
    ? undefined
    : (record?.failedAtMs ?? write.stamp / 1000);
  list.show(record ?? { name }, record === null ? 'left' : 'failed', sinceMs);
}
