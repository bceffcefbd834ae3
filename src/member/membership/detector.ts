/**
 * Finds out that members have failed. A member probes its successor in each turn, and keeps connections to the next few.
 * If one refuses connections or falls silent, it asks witnesses to probe it (Das, Gupta and Motivala, "SWIM", 2002).
 *
 * A request may be a replay, so only a reply ends a doubt, or a report with the doubt's id. Waits count turns, so a node
 * that was paused itself blames nobody.
 */
import { isClosed, type PeerReply } from '../../transport/transport.ts';
import type { Parts } from '../parts.ts';
import { drawPeers } from '../peer.ts';
import type { NoteInit, Opened } from '../wire/seal.ts';
import { createDoubt, type Doubt, isOverdue, isPortClosed, judgeSilence } from './doubt.ts';
import type { Ring, RingMember } from './ring.ts';
import type { Roster } from './roster.ts';
import type { Verdicts } from './verdicts.ts';
import { MAX_CHECKS } from './witness.ts';

/** How many witnesses a turn draws. */
const WITNESSES = 3;
/** Nobody else observes the members behind a row of silent ones, so a turn probes so many for each in the row. */
const LOOK_AHEAD = 4;

export interface Detector {
  /** Begins to wait for a member's answer to a call. */
  expect(member: RingMember): void;
  /** Calls a member, and waits for its answer. */
  probe(member: RingMember): Promise<PeerReply<unknown>>;
  /** Returns the turns since any member has answered. */
  silentTurns(): number;
  /** Resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  respond(request: Opened): NoteInit;
}

export function createDetector(
  { calls, wire }: Parts,
  ring: Ring,
  roster: Roster,
  { convict }: Verdicts,
): Detector {
  const doubts = new Map<RingMember, Doubt>();
  let silentTurns = 0;
  let lastHeard: RingMember | undefined;

  const listOverdue = () => [...doubts.keys()].filter((member) => isOverdue(doubts.get(member)));
  const toChecks = (members: RingMember[]) =>
    members.map((member) => ({ name: member.name, id: doubts.get(member)!.id }));

  function hear(member: RingMember): void {
    silentTurns = 0;
    lastHeard = member;
    doubts.delete(member);
    roster.hear(member);
  }

  function expect(member: RingMember): void {
    if (!doubts.has(member) && doubts.size < MAX_CHECKS) doubts.set(member, createDoubt());
  }

  function probe(member: RingMember): Promise<PeerReply<unknown>> {
    expect(member);
    return calls.probe(member);
  }

  function lookAhead(): Promise<unknown>[] {
    const row = ring.successors(MAX_CHECKS).findIndex((member) => !isOverdue(doubts.get(member)));
    // A node that hears nobody would end up calling all.
    const silent = Math.min(Math.max(row, 0), silentTurns > 1 ? 1 : Infinity);
    const ahead =
      silent === 0 ? [] : ring.successors(Math.min(1 + LOOK_AHEAD * silent, MAX_CHECKS));
    return ahead.filter((member) => !doubts.has(member)).map(probe);
  }

  /** Witnesses come from all zones, because the way between two of them may be broken. */
  function ask(members: RingMember[]): Promise<unknown>[] {
    if (members.length === 0) return [];
    const isFree = (other: RingMember) =>
      ring.has(other) && members.some((member) => member !== other);
    // Without the one that it has heard last, a small minority would take itself for isolated.
    const known = lastHeard && isFree(lastHeard) && silentTurns > 1 ? [lastHeard] : [];
    const witnesses = new Set([
      ...drawPeers(ring.successors().filter(isFree), WITNESSES),
      ...known,
    ]);
    return [...witnesses].map(async (witness) => {
      const asked = members
        .filter((member) => member !== witness)
        .map((member) => doubts.get(member)!);
      for (const doubt of asked) doubt.asked.add(witness.name);
      const outcome = await calls.probe(witness, { checks: toChecks(members) });
      if (outcome.kind !== 'reply' || outcome.message.note.leaving) return;
      for (const doubt of asked) doubt.answered.add(witness.name);
    });
  }

  function judge(doubt: Doubt, member: RingMember): void {
    // With a period below the round trip, each answer would be late.
    if (performance.now() - doubt.since < calls.patience(member)) return;
    const finding = judgeSilence(doubt, silentTurns);
    if (finding === 'suspect') roster.suspect(member);
    if (finding === 'failed') convict(member);
    if (finding === 'isolated') roster.isolate();
  }

  function readReport({ sender, note: { report } }: Opened): void {
    const member = roster.find(report?.name ?? '')!;
    const doubt = doubts.get(member);
    if (doubt === undefined || doubt.id !== report!.id) return;
    if (!report!.closed) {
      hear(member);
      return;
    }
    doubt.refused?.add(sender.name);
    if (isPortClosed(doubt, ring.members.length)) convict(member);
  }

  roster.onChange((member) => doubts.delete(member));
  wire.onReply(({ sender }) => {
    const member = roster.find(sender.name);
    if (member !== undefined) hear(member);
  });
  calls.onEnd((peer, outcome) => {
    const member = peer as RingMember;
    const doubt = doubts.get(member);
    if (doubt === undefined || doubt.refused !== undefined || !isClosed(outcome)) return;
    doubt.refused = new Set();
    if (isPortClosed(doubt, ring.members.length)) return convict(member);
    ask([member]);
    lookAhead();
  });
  return {
    expect,
    probe,
    silentTurns: () => silentTurns,
    takeTurn() {
      silentTurns++;
      doubts.forEach(judge);
      const overdue = listOverdue();
      return Promise.all([...overdue.map(probe), ...ask(overdue), ...lookAhead()]);
    },
    respond(request) {
      readReport(request);
      // Whoever calls in a turn is a witness too. That reaches a member whose link works only this way.
      return request.note.compares ? { checks: toChecks(listOverdue()) } : {};
    },
  };
}
