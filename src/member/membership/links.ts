/**
 * The neighbors of a member that joins: those next to it on the ring, and the first delegate of each branch. In a zone
 * that is not crowded, these are all its members. A member keeps connections to them, so that a write needs no handshake,
 * and so that it notices at once when the process of a successor ends.
 */
import { locate } from '../../transport/names.ts';
import { isClosed } from '../../transport/transport.ts';
import type { Parts } from '../parts.ts';
import { drawPeers, type Peer } from '../peer.ts';
import type { Opened } from '../wire/seal.ts';
import type { Detector } from './detector.ts';
import { DEPTH, type Ring, type RingMember } from './ring.ts';
import type { Roster } from './roster.ts';

/** How many successors a member observes, and so how many predecessors observe it. */
const OBSERVED = 3;
/** Each further observer waits so much longer after a connection has closed, so that mostly one writes the verdict. */
const STAGGER_MS = 150;
/** A port may still accept a connection while its process ends. */
const CLOSED_PROBES = 3;
/** It calls each neighbor about once in this many turns. With the default period, that keeps the connection open. */
const UPKEEP_TURNS = 200;
/** The turns between two such calls, whatever the number of neighbors. */
const UPKEEP_GAP = { min: 3, max: 8 };
/** A member that its predecessor has not called for this many turns calls it, because only that way may be open. */
const UNCALLED_TURNS = 3;

export interface Links {
  /** Resolves when its calls have ended. */
  takeTurn(): Promise<unknown>;
  onRequest(request: Opened): void;
}

/** @param isObserver whether this node may write verdicts yet */
export function createLinks(
  { wire, neighbors, calls, stopping }: Parts,
  ring: Ring,
  roster: Roster,
  detector: Detector,
  isObserver: () => boolean,
): Links {
  /** The successors whose connections have closed in this turn. A proxy may close each one. */
  const closed = new Set<RingMember>();
  const timers = new Set<ReturnType<typeof setTimeout>>();
  let isStale = true;
  let turn = 0;
  let calledTurn = 0;
  let upkeepTurn = 0;

  function relink(): void {
    if (!isStale) return;
    isStale = false;
    const delegates = ring.divide(DEPTH.cluster).map(({ delegates }) => delegates[0]);
    neighbors.replace([...delegates, ...ring.successors(OBSERVED), ...ring.predecessors(OBSERVED)]);
  }

  async function probePort(member: RingMember): Promise<void> {
    for (let attempt = 0; attempt < CLOSED_PROBES && ring.has(member); attempt++) {
      const outcome = await detector.probe(member);
      if (outcome.kind === 'reply' || isClosed(outcome)) return;
    }
  }

  function noteClose(address: string): void {
    const observed = ring.successors(OBSERVED);
    const index = observed.findIndex((member) => locate(member) === address);
    if (index === -1 || closed.has(observed[index]) || !isObserver() || stopping.aborted) return;
    closed.add(observed[index]);
    const timer = setTimeout(() => {
      timers.delete(timer);
      void probePort(observed[index]);
    }, index * STAGGER_MS);
    timers.add(timer);
  }

  /** Returns the neighbor that it has not called for longest, if such a call is due. */
  function pickForUpkeep(): Peer[] {
    const gap = Math.min(Math.floor(UPKEEP_TURNS / neighbors.peers.size), UPKEEP_GAP.max);
    if (turn - upkeepTurn < Math.max(gap, UPKEEP_GAP.min)) return [];
    upkeepTurn = turn;
    const calledAt = ({ name }: Peer) =>
      neighbors.failures.get(name)?.at ?? neighbors.answeredAt(name) ?? 0;
    const free = [...neighbors.peers.values()].filter((peer) => !calls.isOpen(peer));
    return free.sort((a, b) => calledAt(a) - calledAt(b)).slice(0, 1);
  }

  function observe(): Promise<unknown> {
    const detected = detector.takeTurn();
    const unheard = [...roster.unheard.keys()].filter(ring.has);
    ring.successors(1).forEach(detector.expect);
    return Promise.all([
      detected,
      ...drawPeers(unheard, OBSERVED).map((peer) => calls.probe(peer)),
    ]);
  }

  relink();
  roster.onChange((member) => {
    closed.delete(member);
    if (!isStale) queueMicrotask(relink);
    isStale = true;
  });
  wire.connections?.onClose(noteClose);
  stopping.addEventListener('abort', () => timers.forEach((timer) => void clearTimeout(timer)));
  return {
    takeTurn() {
      turn++;
      closed.clear();
      const observed = isObserver() ? observe() : undefined;
      relink();
      const call = (peer: Peer) => calls.toNeighbor(peer);
      const probed = ring.successors(1).map(call);
      const reminded = turn - calledTurn >= UNCALLED_TURNS ? ring.predecessors(1).map(call) : [];
      const kept = pickForUpkeep().map(call);
      return Promise.all([observed, ...probed, ...reminded, ...kept]);
    },
    onRequest({ sender }) {
      if (sender.name === ring.predecessors(1)[0]?.name) calledTurn = turn;
    },
  };
}
