/** What an observer has found out since a member last answered, and what follows from it. */
import { FAIL_TURNS, PATIENT_TURNS } from './membership.ts';
import type { Ring, RingMember } from './ring.ts';

/** How many witnesses must find a port closed, if there are so many. */
const CLOSED_WITNESSES = 2;
/** Half of the witnesses must have answered for this many turns, so that they had time to report. */
const BACKED_TURNS = 2;
const SUSPECT_TURNS = 2;

export interface Doubt {
  readonly member: RingMember;
  /** Reports must repeat it. */
  readonly id: number;
  /** A time of `performance.now()`. */
  readonly since: number;
  /** The turns in which its answer was overdue. */
  turns: number;
  backedTurns: number;
  /** The names of witnesses. */
  readonly asked: Set<string>;
  readonly answered: Set<string>;
  /** The witnesses whose own ports are closed. */
  readonly gone: Set<string>;
  /** Present once its port has refused this node: the witnesses that it has refused too. */
  refused?: Set<string>;
}

/** `isolated` means that the fault may just as well be the observer's. */
export type Finding = 'alive' | 'suspect' | 'failed' | 'isolated';

export function createDoubt(member: RingMember): Doubt {
  const id = Math.floor(Math.random() * 2 ** 32);
  return {
    member,
    id,
    since: performance.now(),
    turns: 0,
    backedTurns: 0,
    asked: new Set(),
    answered: new Set(),
    gone: new Set(),
  };
}

export function isOverdue(doubt?: Doubt): boolean {
  return doubt !== undefined && (doubt.turns > 0 || doubt.refused !== undefined);
}

/**
 * Counts a turn without an answer.
 *
 * @param silentTurns since any member has answered
 */
export function judgeSilence(doubt: Doubt, silentTurns: number): Finding {
  doubt.turns++;
  // In a minority, most witnesses are silent too. The survivor of two members has none to ask.
  const isBacked = doubt.turns > 1 && 2 * doubt.answered.size >= doubt.asked.size;
  doubt.backedTurns = isBacked ? doubt.backedTurns + 1 : 0;
  if (doubt.turns < SUSPECT_TURNS) return 'alive';
  if (doubt.turns < FAIL_TURNS) return 'suspect';
  if (doubt.backedTurns >= BACKED_TURNS) return 'failed';
  if (silentTurns >= FAIL_TURNS) return 'isolated';
  return doubt.turns < PATIENT_TURNS ? 'suspect' : 'failed';
}

export function judgePort({ refused, answered, gone, turns }: Doubt, ring: Ring): Finding {
  if (refused === undefined) return 'alive';
  const witnesses = ring.successors().filter(({ name }) => !gone.has(name)).length - 1;
  if (witnesses <= 0) return ring.members.length === 2 ? 'failed' : 'isolated';
  // A firewall may refuse only some, and a witness that reaches the member reports last.
  const awaited = turns < SUSPECT_TURNS ? answered.size : 0;
  const needed = Math.max(Math.min(CLOSED_WITNESSES, witnesses), awaited);
  return refused.size >= needed ? 'failed' : 'alive';
}
