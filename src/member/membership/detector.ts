/**
 * Finds out that members have failed. A member probes its successor in each turn, and keeps connections to the next few.
 * If one refuses connections or falls silent, it asks witnesses to probe it (Das, Gupta and Motivala, "SWIM", 2002).
 *
 * A request may be a replay, so only a reply ends a doubt, or a report with the doubt's id. Waits count turns, so a node
 * that was paused itself blames nobody.
 */
import { isClosed, type PeerReply } from '../../transport/transport.ts';
import type { Parts } from '../parts.ts';
import type { NoteInit, Opened } from '../wire/seal.ts';
import {
  createDoubt,
  type Doubt,
  type Finding,
  isOverdue,
  judgePort,
  judgeSilence,
} from './doubt.ts';
import { createInquiry, toChecks } from './inquiry.ts';
import type { Ring, RingMember } from './ring.ts';
import type { Roster } from './roster.ts';
import type { Verdicts } from './verdicts.ts';
import { MAX_CHECKS } from './witness.ts';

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
  /** Those that it has convicted of a closed port without a witness, and that have not answered since. */
  const unconfirmed = new WeakSet<RingMember>();
  const ask = createInquiry(calls, ring, checkPort);
  let silentTurns = 0;
  let lastHeard: RingMember | undefined;

  const listOverdue = () => [...doubts.values()].filter(isOverdue);

  function hear(member: RingMember): void {
    silentTurns = 0;
    lastHeard = member;
    doubts.delete(member);
    roster.hear(member);
  }

  function expect(member: RingMember): void {
    if (!doubts.has(member) && doubts.size < MAX_CHECKS) doubts.set(member, createDoubt(member));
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

  function act(finding: Finding, member: RingMember): void {
    if (finding === 'suspect') roster.suspect(member);
    if (finding === 'failed') convict(member);
    if (finding === 'isolated') roster.isolate();
  }

  function checkPort(doubt: Doubt): void {
    const { member } = doubt;
    // If it has returned although its port still refuses this node, a firewall does that.
    if (doubts.get(member) !== doubt || unconfirmed.has(member)) return;
    if (ring.members.length === 2) unconfirmed.add(member);
    act(judgePort(doubt, ring), member);
  }

  function checkSilence(doubt: Doubt): void {
    // With a period below the round trip, each answer would be late.
    if (performance.now() - doubt.since < calls.patience(doubt.member)) return;
    act(judgeSilence(doubt, silentTurns), doubt.member);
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
    checkPort(doubt);
  }

  roster.onChange((member) => doubts.delete(member));
  wire.onReply(({ sender }) => {
    const member = roster.find(sender.name);
    if (member === undefined) return;
    unconfirmed.delete(member);
    hear(member);
  });
  calls.onEnd((peer, outcome) => {
    const member = peer as RingMember;
    const doubt = doubts.get(member);
    if (doubt === undefined || doubt.refused !== undefined || !isClosed(outcome)) return;
    doubt.refused = new Set();
    checkPort(doubt);
    if (!ring.has(member)) return;
    void ask([doubt]);
    lookAhead();
  });
  return {
    expect,
    probe,
    silentTurns: () => silentTurns,
    takeTurn() {
      silentTurns++;
      doubts.forEach(checkSilence);
      const overdue = listOverdue();
      if (overdue.length === 0) return Promise.resolve();
      // Without the one that it has heard last, a small minority would take itself for isolated.
      const asked = ask(overdue, silentTurns > 1 ? lastHeard : undefined);
      return Promise.all([asked, ...overdue.map(({ member }) => probe(member)), ...lookAhead()]);
    },
    respond(request) {
      readReport(request);
      // Whoever calls in a turn is a witness too. That reaches a member whose link works only this way.
      return request.note.compares ? { checks: toChecks(listOverdue()) } : {};
    },
  };
}
