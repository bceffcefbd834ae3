/**
 * When a verdict counts. One that comes down the tree applies at once. One that a repair brings may be the old view of
 * nodes that were cut off, so the member first has time to refute it. A verdict expires, and the member is then forgotten.
 */
import type { Parts } from '../parts.ts';
import type { Opened } from '../wire/seal.ts';
import { RETENTION_MS } from './member-list.ts';
import { MAX_MEMBERS, PATIENT_TURNS } from './membership.ts';
import { findSubject, findWrite, isVerdict, toVerdict } from './record.ts';
import { DEPTH, type Ring, type RingMember } from './ring.ts';
import type { Roster } from './roster.ts';

/** After this many turns, most wrong verdicts are refuted. A member whose verdict still waits is suspect. */
const REFUTE_TURNS = 8;

export interface Verdicts {
  /** Writes a verdict, and applies it. */
  convict(member: RingMember): void;
  onRequest(request: Opened): void;
  takeTurn(): void;
}

export function createVerdicts({ store, wire }: Parts, ring: Ring, roster: Roster): Verdicts {
  /** The members whose verdicts wait for a refutation, each with the turns since it came, or since they answered. */
  const accused = new Map<RingMember, number>();
  /** The records that are verdicts, in the order of their arrival. */
  const held = new Set(store.slots.values().filter(({ write }) => isVerdict(write)));

  store.subscribe((slot, replaced) => {
    const { write } = slot;
    held.delete(replaced!);
    if (isVerdict(write)) held.add(slot);
    const member = isVerdict(write) ? roster.find(findSubject(write)!) : undefined;
    if (member !== undefined && ring.has(member) && !accused.has(member)) accused.set(member, 0);
  });
  roster.onChange((member) => accused.delete(member));
  wire.onReply(({ sender }) => {
    const member = roster.find(sender.name)!;
    if (accused.has(member)) accused.set(member, 0);
  });
  return {
    convict(member) {
      const write = findWrite(store, member.name);
      store.amend(write.key, toVerdict(write), { ttlMs: RETENTION_MS });
      roster.fail(member);
    },
    onRequest({ sender, note }) {
      // The word of a member that has failed here may be from before a partition healed.
      if (note.depth === DEPTH.none || roster.hasFailed(sender.name)) return;
      for (const write of note.writes.filter(isVerdict)) {
        const member = roster.find(findSubject(write)!)!;
        if (accused.has(member) && findWrite(store, member.name).stamp === write.stamp)
          roster.fail(member);
      }
    },
    takeTurn() {
      while (held.size > MAX_MEMBERS) store.lapse(held.values().next().value!);
      for (const [member, turns] of accused) {
        accused.set(member, turns + 1);
        if (turns === PATIENT_TURNS) roster.fail(member);
        if (turns === REFUTE_TURNS) roster.suspect(member);
      }
    },
  };
}
