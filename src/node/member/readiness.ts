/**
 * Whether a node that has a period should get clients' calls yet. It is ready once it has caught up with a neighbor that
 * is ready. If all start at once, none is, so it is also ready once it has looked for one in vain, after a deadline.
 * A neighbor that rejects its token, or that has more entries for it, postpones that deadline. A node stays ready.
 */
import { adviseOnToken } from '../../transport/transport.ts';
import type { NodeSettings } from '../settings.ts';
import type { OpenCalls } from './calls.ts';
import type { Topology } from './membership/neighbors.ts';
import { createLink, drawLinks, type Link } from './peer.ts';
import type { Opened } from './wire/seal.ts';

/** In milliseconds. It is long enough for two calls to a frozen neighbor. */
const READY_DEADLINE = 10_000;
/** How many neighbors one search calls. */
const MAX_CALLS = 8;
/** The shortest time between two searches, and the longest that a probe waits for one, in milliseconds. */
const SEARCH_MS = 500;

/** The readiness of one start of a node. */
export interface Readiness {
  isReady(): boolean;
  /** Searches for a ready neighbor if the node needs one. Resolves to why it is not ready, or to null if it is. */
  probe(): Promise<string | null>;
  /** Searches if the deadline has passed, so that a node that nobody probes gets ready too. */
  takeTurn(): Promise<void> | undefined;
  /** @param hasCaughtUp whether this node now has all that the sender had */
  onReply(reply: Opened, hasCaughtUp: boolean): void;
  onRefusal(): void;
}

/** Creates it. `links` are the current neighbors. */
export function createReadiness(
  links: ReadonlyMap<string, Link>,
  { answeredAt, toCatchUp }: OpenCalls,
  { listSeeds }: Topology,
  { nameOption }: NodeSettings,
): Readiness {
  let problem: string | null = 'looking for a ready neighbor';
  let deadline = performance.now() + READY_DEADLINE;
  let nextSearchAt = 0;
  /** Resolves when probes should wait no longer for the latest search. */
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

  /** A neighbor that has answered lately has shown whether it is ready. New links leave the others free for turns. */
  async function listLinks(): Promise<Link[]> {
    const isUnheard = (link: Link) => Date.now() - (answeredAt.get(link) ?? 0) >= READY_DEADLINE;
    return [...links.values().filter(isUnheard).map(createLink), ...(await listSeeds())];
  }

  async function search(): Promise<void> {
    const begin = performance.now();
    waited = Promise.withResolvers();
    const timer = setTimeout(waited.resolve, SEARCH_MS);
    nextSearchAt = Infinity;
    await Promise.all(drawLinks(await listLinks(), MAX_CALLS).map(toCatchUp));
    nextSearchAt = begin + SEARCH_MS;
    if (performance.now() >= deadline) becomeReady();
    clearTimeout(timer);
    waited.resolve();
  }

  return {
    isReady: () => problem === null,
    async probe() {
      if (isSearchDue()) void search();
      await waited?.promise;
      return problem;
    },
    takeTurn: () => (isSearchDue() && performance.now() >= deadline ? search() : undefined),
    onReply({ note }, hasCaughtUp) {
      if (hasCaughtUp && !note.starting) becomeReady();
      else if (!hasCaughtUp && (!note.starting || note.writes.length > 0)) postpone('catching up');
    },
    onRefusal: () => postpone(`a neighbor rejects this node: ${adviseOnToken(nameOption)}`),
  };
}
