/**
 * Whom a turn calls. A turn does not wait for the one before it. Each neighbor has at most one open call, and a turn
 * that picks it in the meantime fails at once. So a frozen neighbor costs only those turns, and one connection.
 *
 * A neighbor counts as back only when it answers, because a link may fail in one direction. But a choice that learns
 * may never pick a neighbor that keeps calling, so the next turn also calls a failed neighbor that has called.
 *
 * Where each turn has a probe, which compares the stores too, the choice rests while there is nothing to spread.
 */
import type { Membership } from './membership/membership.ts';
import type { Parts } from './parts.ts';
import type { PartnerChoice, Payload } from './settings.ts';
import type { Opened } from './wire/seal.ts';

/** The turns after a repair or a new payload in which the choice picks. An epidemic among 2,048 members takes about 9. */
const ACTIVE_TURNS = 12;

export interface Partners {
  /** Resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  onRequest(request: Opened): void;
  /** Returns the neighbor that the latest turn picked, or an empty string unless it has answered. */
  last(): string;
}

export function createPartners(
  choice: PartnerChoice,
  { wire, neighbors: { peers, failures }, calls }: Parts,
  { probes }: Membership,
  payload?: Payload,
): Partners {
  /** The neighbors in `failures` that have called since the latest turn. */
  const returned = new Set<string>();
  let picked = '';
  let quietTurns = 0;
  let value = payload?.value();

  function pick(): string {
    quietTurns = value === payload?.value() ? quietTurns + 1 : 1;
    value = payload?.value();
    if (!probes || quietTurns <= ACTIVE_TURNS) return choice.pick();
    choice.rest();
    return '';
  }

  wire.onReply(({ note }) => {
    if (note.through > 0) quietTurns = 0;
  });
  return {
    takeTurn() {
      const partner = peers.get(pick());
      picked = partner?.name ?? '';
      if (partner !== undefined && calls.isOpen(partner)) {
        choice.miss(partner.name);
        calls.counters.unreachable++;
      }
      const others = [...returned].map((caller) => peers.get(caller));
      returned.clear();
      return Promise.all([partner, ...others].map((peer) => peer && calls.toNeighbor(peer)));
    },
    onRequest({ sender, note }) {
      if (note.repair !== undefined) quietTurns = 0;
      if (failures.has(sender.name)) returned.add(sender.name);
    },
    last: () => (calls.isOpen(peers.get(picked)!) || failures.has(picked) ? '' : picked),
  };
}
