/**
 * Whether a member should get clients' calls yet. It is ready once it has caught up with a member that is ready.
 *
 * If all start at once, none is. So it searches among its seeds and neighbors, and if for a while nothing stands in the
 * way (founding.ts), it gets ready by itself: it founds a cluster, or continues the one of its saved state.
 */
import { CallError, throwIfStopping } from '../server/call-error.ts';
import { type Finding, judgeSearch, LONG_WAIT, MAX_LONE_WAIT, type Verdict } from './founding.ts';
import type { Membership } from './membership/membership.ts';
import type { Parts } from './parts.ts';
import { createPeer, drawPeers, type Peer } from './peer.ts';
import type { MemberSettings } from './settings.ts';
import type { Store } from './store/store.ts';
import type { NoteInit, Opened } from './wire/seal.ts';
import type { Reply } from './wire/wire.ts';

/** How long a call on entries waits, in milliseconds. It is long enough for a lone seed. */
export const CALL_WAIT = MAX_LONE_WAIT + 2000;
/** How long after a restart calls wait to hear of the owners of saved ephemeral entries, in milliseconds. */
const OWNERS_WAIT = 2000;
/** How many seeds one search calls, and how many neighbors. */
const MAX_CALLS = 8;
/** The usual time between two searches, and the longest that a check waits for one, in milliseconds. */
const SEARCH_MS = 500;
/** How often callers that wait look whether a search is due, in milliseconds. */
const PAUSE_MS = 50;

export interface Readiness {
  /** Resolves to why the member is not ready, or to null if it is. */
  check(): Promise<string | null>;
  /** Returns the same as far as it is known, without a search. */
  findProblem(): string | null;
  /**
   * Waits until the entries are meaningful, which they are at once in a member that was ready before its restart,
   * unless it has yet to hear of the owners of some.
   *
   * @param deadline in milliseconds
   * @returns nothing if there is no need to wait. The promise rejects with `unavailable`
   */
  waitForEntries(deadline: number): Promise<void> | undefined;
  /** Searches if that may get the member ready by itself. It has no timer, so turns and requests call this. */
  poll(): Promise<void> | undefined;
  respond(request: Opened): NoteInit;
}

/** @param period in milliseconds */
export function createReadiness(
  { store, wire, repair, identity, neighbors: { peers }, calls, stopping }: Parts,
  { listSeeds }: Membership,
  period: number,
  settings: MemberSettings,
): Readiness {
  /** A wrong token gets these dropped, but their refusals must go on counting. */
  const savedMembers = settings.seeds.length > 0 ? [...peers] : [];
  const replies = new WeakMap<Peer, Pick<Finding, 'isAhead' | 'isReceiving'>>();
  const answersAt = hasOtherOwners(store, settings.name) ? performance.now() + OWNERS_WAIT : 0;
  let problem: string | null = 'looking for a ready neighbor';
  /** Since when nothing has stood in the way, and how long that must last. */
  let quiet = identity.wasReady() ? { since: performance.now(), wait: LONG_WAIT } : null;
  let isReceiving = false;
  let isOwnSeed = false;
  let nextSearchAt = 0;
  let searchWaitedUntil = 0;
  let pause: PromiseWithResolvers<void> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  /** All that wait share one promise, so writes keep their order. */
  function rest(): Promise<void> {
    if (pause === undefined) timer = setTimeout(wake, PAUSE_MS);
    pause ??= Promise.withResolvers();
    return pause.promise;
  }

  function wake(): void {
    clearTimeout(timer);
    pause?.resolve();
    pause = undefined;
  }

  function becomeReady(): void {
    problem = null;
    identity.markReady();
    wake();
  }

  function noteBacklog(): void {
    if (problem === null || identity.wasReady()) return;
    problem = 'catching up';
    isReceiving = true;
    if (quiet !== null) quiet.since = performance.now();
  }

  function noteReply({ peer, note }: Reply): void {
    if (problem === null) return;
    const isAhead = !repair.hasCaughtUp(note) && (note.hasEntries || !note.starting);
    replies.set(peer, { isAhead, isReceiving: note.receiving });
    if (isAhead) noteBacklog();
    else if (!note.starting) becomeReady();
  }

  async function probe(peer: Peer): Promise<Finding> {
    const outcome = await calls.toCatchUp(peer);
    const last = wire.lastReply(peer);
    const isSelf = last?.origin === wire.origin;
    isOwnSeed ||= isSelf && peer.isSeed === true;
    const failure = replies.has(peer) || outcome.kind === 'reply' ? undefined : outcome;
    const isRefused = last === undefined && failure?.isRefused === true;
    return { peer, isSelf, isRefused, reason: failure?.reason, ...replies.get(peer) };
  }

  async function search(): Promise<void> {
    const begin = performance.now();
    nextSearchAt = Infinity;
    searchWaitedUntil = begin + SEARCH_MS;
    // New peers leave the neighbors free for turns.
    const neighbors = [...new Map([...savedMembers, ...peers]).values()].map(createPeer);
    const drawn = [await listSeeds(), neighbors].flatMap((list) => drawPeers(list, MAX_CALLS));
    const findings = await Promise.all(drawn.map(probe));
    searchWaitedUntil = 0;
    const self = { isOwnSeed, hasNeighbors: peers.size > 0, wasReady: identity.wasReady(), period };
    if (problem !== null && !stopping.aborted) follow(judgeSearch(findings, self, settings), begin);
    wake();
  }

  const findReadyAt = () => (quiet === null ? Infinity : quiet.since + quiet.wait);

  function follow(verdict: Verdict, begin: number): void {
    problem = verdict.problem;
    isReceiving = verdict.isBehind;
    quiet = verdict.wait === null ? null : { since: quiet?.since ?? begin, wait: verdict.wait };
    nextSearchAt = Math.min(begin + SEARCH_MS, findReadyAt());
    if (performance.now() >= findReadyAt() && identity.conflict() === null) becomeReady();
  }

  function searchIfDue(): Promise<void> | undefined {
    const isDue = problem !== null && !stopping.aborted && performance.now() >= nextSearchAt;
    return isDue ? search() : undefined;
  }

  const findProblem = (): string | null => identity.conflict() ?? problem;
  const mayAnswer = () =>
    identity.wasReady() &&
    identity.conflict() === null &&
    (problem === null || performance.now() >= answersAt);

  async function wait(end: number): Promise<void> {
    while (!mayAnswer()) {
      throwIfStopping(stopping);
      if (identity.conflict() !== null || performance.now() >= end)
        throw new CallError(`the node is not ready: ${findProblem()}`, 'Unavailable');
      void searchIfDue();
      await rest();
    }
  }

  wire.onReply(noteReply);
  stopping.addEventListener('abort', wake);
  return {
    poll: () => (quiet === null || performance.now() >= findReadyAt() ? searchIfDue() : undefined),
    async check() {
      void searchIfDue();
      const end = searchWaitedUntil;
      while (problem !== null && performance.now() < Math.min(end, searchWaitedUntil)) await rest();
      return findProblem();
    },
    findProblem,
    waitForEntries: (deadline) => (mayAnswer() ? undefined : wait(performance.now() + deadline)),
    respond({ note }) {
      if (problem === null) return {};
      if (note.identities.length > 0 && note.hash !== store.hash()) noteBacklog();
      return { starting: true, hasEntries: store.hasEntries(), receiving: isReceiving };
    },
  };
}

function hasOtherOwners({ slots }: Store, name: string): boolean {
  return slots.values().some(({ write: { owner } }) => owner !== '' && owner !== name);
}
