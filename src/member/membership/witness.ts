/** Probes members for an observer that doubts them. A reply cannot wait for that, so the witness calls back. */
import type { Check } from '../../base/gen/gossip/v1/note_pb.ts';
import { isClosed } from '../../transport/transport.ts';
import type { Calls } from '../calls.ts';
import type { Opened } from '../wire/seal.ts';
import type { RingMember } from './ring.ts';
import type { Roster } from './roster.ts';

/** How many members an observer doubts at once, and a note asks about. */
export const MAX_CHECKS = 128;
/** Of more checks in one turn, a witness forgets that it has seen them. */
const MAX_SEEN = 8 * MAX_CHECKS;

export interface Witness {
  /** Is called for each note. */
  read(opened: Opened): void;
  takeTurn(): void;
}

export function createWitness(calls: Calls, roster: Roster, ownName: string): Witness {
  /** A check that is repeated or replayed within a turn costs no further calls. */
  const seen = new Set<number>();

  async function testify(observer: RingMember, { name, id }: Check): Promise<void> {
    if (name === ownName) return void calls.tell(observer, { report: { name, id } });
    const member = roster.find(name);
    if (member === undefined) return;
    const outcome = await calls.probe(member);
    const closed = isClosed(outcome);
    if (closed || outcome.kind === 'reply')
      await calls.tell(observer, { report: { name, id, closed } });
  }

  return {
    takeTurn: () => seen.clear(),
    read({ sender, note }) {
      const observer = roster.find(sender.name);
      if (observer === undefined) return;
      if (seen.size > MAX_SEEN) seen.clear();
      for (const check of note.checks.slice(0, MAX_CHECKS)) {
        if (!seen.has(check.id)) void testify(observer, check);
        seen.add(check.id);
      }
    },
  };
}
