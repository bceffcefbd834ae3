/**
 * Whether a member should get clients' calls yet. It is ready once it has caught up with a neighbor that is ready.
 * If all start at once, none is, so it is also ready once it has looked for one in vain, after a deadline.
 * A neighbor that rejects its token, or that has more entries for it, postpones that deadline. A member stays ready.
 */
import { adviseOnToken } from '../transport/transport.ts';
import type { Membership } from './membership/membership.ts';
import type { Parts } from './parts.ts';
import { createPeer, drawPeers, type Peer } from './peer.ts';
import type { MemberSettings } from './settings.ts';

/** In milliseconds. It is long enough for two calls to a frozen neighbor. */
const READY_DEADLINE = 10_000;
/** How many neighbors one search calls. */
const MAX_CALLS = 8;
/** The shortest time between two searches, and the longest that a check waits for one, in milliseconds. */
const SEARCH_MS = 500;

export interface Readiness {
  isReady(): boolean;
  /** Searches for a ready neighbor if the member needs one. Resolves to why it is not ready, or to null if it is. */
  check(): Promise<string | null>;
  /** Searches if the deadline has passed, so that a member that nobody checks gets ready too. */
  takeTurn(): Promise<void> | undefined;
}

export function createReadiness(
  { wire, neighbors: { peers, answeredAt }, calls }: Parts,
  { listSeeds }: Membership,
  { nameOption }: MemberSettings,
): Readiness {
  let problem: string | null = 'looking for a ready neighbor';
  let deadline = performance.now() + READY_DEADLINE;
  let nextSearchAt = 0;
  /** Resolves when checks should wait no longer for the latest search. */
  let waited: PromiseWithResolvers<void> | undefined;

  function becomeReady(): void {
    problem = null;
    waited?.resolve();
  }

  function postpone(reason: string): void {
    if (problem === null) return;
    problem = reason;
    deadline = performance.now() + READY_DEADLINE;
  }

  function isSearchDue(): boolean {
    return problem !== null && performance.now() >= nextSearchAt;
  }

  /** A neighbor that has answered lately has shown whether it is ready. A new peer leaves it free for turns. */
  async function listPeers(): Promise<Peer[]> {
    const isUnheard = ({ name }: Peer) => Date.now() - (answeredAt(name) ?? 0) >= READY_DEADLINE;
    return [...peers.values().filter(isUnheard).map(createPeer), ...(await listSeeds())];
  }

  async function search(): Promise<void> {
    const begin = performance.now();
    waited = Promise.withResolvers();
    const timer = setTimeout(waited.resolve, SEARCH_MS);
    nextSearchAt = Infinity;
    await Promise.all(drawPeers(await listPeers(), MAX_CALLS).map(calls.toCatchUp));
    nextSearchAt = begin + SEARCH_MS;
    if (performance.now() >= deadline) becomeReady();
    clearTimeout(timer);
    waited.resolve();
  }

  wire.onReply(({ note, hasCaughtUp }) => {
    if (hasCaughtUp && !note.starting) becomeReady();
    else if (!hasCaughtUp && (!note.starting || note.writes.length > 0)) postpone('catching up');
  });
  wire.onRefusal(() => postpone(`a neighbor rejects this node: ${adviseOnToken(nameOption)}`));
  return {
    isReady: () => problem === null,
    async check() {
      if (isSearchDue()) void search();
      await waited?.promise;
      return problem;
    },
    takeTurn: () => (isSearchDue() && performance.now() >= deadline ? search() : undefined),
  };
}
