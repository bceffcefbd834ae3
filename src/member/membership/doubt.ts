/** What an observer has found out since a member last answered, and what follows from it. */
import { FAIL_TURNS, PATIENT_TURNS } from './membership.ts';

/** How many witnesses must find a port closed, if there are so many. */
const CLOSED_WITNESSES = 2;
/** Half of the witnesses must have answered for this many turns, so that they had time to report. */
const BACKED_TURNS = 2;
const SUSPECT_TURNS = 2;

export interface Doubt {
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
  /** Present once its port has refused this node: the witnesses that it has refused too. */
  refused?: Set<string>;
}

export function createDoubt(): Doubt {
  const id = Math.floor(Math.random() * 2 ** 32);
  return {
    id,
    since: performance.now(),
    turns: 0,
    backedTurns: 0,
    asked: new Set(),
    answered: new Set(),
  };
}

export function isOverdue(doubt?: Doubt): boolean {
  return doubt !== undefined && (doubt.turns > 0 || doubt.refused !== undefined);
}

/**
 * Counts a turn without an answer.
 *
 * @param silentTurns since any member has answered
 * @returns `isolated` if the fault is more likely the observer's
 */
export function judgeSilence(
  doubt: Doubt,
  silentTurns: number,
): 'alive' | 'suspect' | 'failed' | 'isolated' {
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

/** @param members the size of the ring, with the observer and the member */
export function isPortClosed({ refused, answered, turns }: Doubt, members: number): boolean {
  // A firewall may refuse only some, and a witness that reaches the member reports last.
  const awaited = turns < SUSPECT_TURNS ? answered.size : 0;
  const needed = Math.max(Math.min(CLOSED_WITNESSES, members - 2), awaited);
  return refused !== undefined && refused.size >= needed;
}
