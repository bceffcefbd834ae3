/**
 * Whom a turn calls. A turn does not wait for the one before it. Each neighbor has at most one open call, and a turn
 * that picks it in the meantime fails at once. So a frozen neighbor costs only those turns, and one connection.
 *
 * A neighbor counts as back only when it answers, because a link may fail in one direction. But a choice that learns
 * may never pick a neighbor that keeps calling, so the next turn also calls a failed neighbor that has called.
 */
import type { Calls } from './calls.ts';
import type { Neighbors } from './membership/neighbors.ts';
import type { PartnerChoice } from './settings.ts';
import type { Opened } from './wire/seal.ts';

export interface Partners {
  /** Resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  onRequest(request: Opened): void;
  /** Returns the neighbor that the latest turn picked, or an empty string unless it has answered. */
  last(): string;
}

export function createPartners(
  choice: PartnerChoice,
  { peers, failures }: Neighbors,
  calls: Calls,
): Partners {
  /** The neighbors in `failures` that have called since the latest turn. */
  const returned = new Set<string>();
  let picked = '';

  return {
    takeTurn() {
      const partner = peers.get(choice.pick());
      picked = partner?.name ?? '';
      if (partner !== undefined && calls.isOpen(partner)) {
        choice.miss(partner.name);
        calls.counters.unreachable++;
      }
      const others = [...returned].map((caller) => peers.get(caller));
      returned.clear();
      return Promise.all([partner, ...others].map((peer) => peer && calls.toNeighbor(peer)));
    },
    onRequest({ sender }) {
      if (failures.has(sender.name)) returned.add(sender.name);
    },
    last: () => (calls.isOpen(peers.get(picked)!) || failures.has(picked) ? '' : picked),
  };
}
