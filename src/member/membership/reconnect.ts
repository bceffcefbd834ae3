/** Decides which failed members to call. One that answers was only cut off, and the call heals the partition. */
import { locate } from '../../transport/names.ts';
import type { Peer } from '../peer.ts';
import type { MemberList } from './member-list.ts';
import type { Roster } from './roster.ts';

/** So many of the latest addresses are called indefinitely, and the others while their members are listed. */
const LASTING_ADDRESSES = 16;
/** The longest wait for the latest address, in turns. That of the second latest is twice as long, and so on. */
const MAX_BACKOFF_TURNS = 8;
const MAX_CALLS = 2;

interface Attempts {
  readonly member: Peer;
  /** In turns. It doubles with each call. */
  backoff: number;
  lastTurn: number;
}

/** Returns a function that picks the members to call in a turn, the most recently failed first. */
export function createReconnect(roster: Roster, list: MemberList): (turn: number) => Peer[] {
  /** By address, in the order of their failures. */
  const failed = new Map<string, Attempts>();

  function note(member: Peer, hasFailed: boolean): void {
    const address = locate(member);
    failed.delete(address);
    if (hasFailed) failed.set(address, { member, backoff: 1, lastTurn: -Infinity });
  }

  for (const member of roster.listFailed()) note(member, true);
  roster.onChange(note);
  return (turn) => {
    const due: Peer[] = [];
    for (const [rank, [address, attempts]] of [...failed].reverse().entries()) {
      const isLasting = rank < LASTING_ADDRESSES;
      const wait = Math.min(
        attempts.backoff,
        isLasting ? MAX_BACKOFF_TURNS * (rank + 1) : Infinity,
      );
      if (!isLasting && list.find(attempts.member.name) === undefined) failed.delete(address);
      else if (due.length < MAX_CALLS && turn - attempts.lastTurn >= wait) {
        Object.assign(attempts, { backoff: 2 * wait, lastTurn: turn });
        due.push(attempts.member);
      }
    }
    return due;
  };
}
