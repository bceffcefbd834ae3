/** The current neighbors of a member, and which of them answer. */
import type { Failure, PeerReply } from '../../transport/transport.ts';
import { createPeer, type Peer } from '../peer.ts';
import type { MemberSettings, PartnerChoice } from '../settings.ts';

/** A neighbor that has failed is logged in another state at most once in this many milliseconds. */
const FLAP_MS = 2000;

/** One that refuses is up, but has another token or another name. */
type NeighborState = 'answers' | 'silent' | 'refuses';

export interface Neighbors {
  readonly peers: ReadonlyMap<string, Peer>;
  /** Those whose latest call failed, in the order in which they stopped answering. */
  readonly failures: ReadonlyMap<string, Failure>;
  /** Returns when a neighbor last answered a call, as a time of `Date.now()`. */
  answeredAt(name: string): number | undefined;
  add(peer: Peer): void;
  remove(name: string): void;
  replace(all: readonly Peer[]): void;
  report(peer: Peer, outcome: PeerReply<unknown>): void;
}

/** Begins with the neighbors of the settings, and keeps the partner choice in step. */
export function createNeighbors(choice: PartnerChoice, settings: MemberSettings): Neighbors {
  const { log } = settings;
  const peers = new Map(settings.neighbors.map((given) => [given.name, createPeer(given)]));
  const failures = new Map<string, Failure>();
  const answeredAt = new WeakMap<Peer, number>();
  /** What the log last said of each neighbor, and until when it reports only a new silence. */
  const logged = new WeakMap<Peer, { readonly state: NeighborState; readonly heldUntil: number }>();

  function logChange(peer: Peer, outcome: PeerReply<unknown>): void {
    const { state: before = 'answers', heldUntil = 0 } = logged.get(peer) ?? {};
    const state = classify(outcome);
    const now = performance.now();
    const wasFailing = before !== 'answers';
    if (state === before || (wasFailing && now < heldUntil)) return;
    logged.set(peer, { state, heldUntil: wasFailing ? now + FLAP_MS : heldUntil });
    if (outcome.kind === 'reply') log('a neighbor answers again', { partner: peer.name });
    else log('a neighbor does not answer', { partner: peer.name, reason: outcome.reason });
  }

  return {
    peers,
    failures,
    answeredAt: (name) => answeredAt.get(peers.get(name)!),
    add(peer) {
      peers.set(peer.name, peer);
      choice.setNeighbors([...peers.keys()]);
    },
    remove(name) {
      if (!peers.delete(name)) return;
      failures.delete(name);
      choice.setNeighbors([...peers.keys()]);
    },
    replace(all) {
      const next = new Map(all.map((peer) => [peer.name, peer]));
      const hasSameNames = next.size === peers.size && all.every(({ name }) => peers.has(name));
      for (const name of failures.keys())
        if (next.get(name) !== peers.get(name)) failures.delete(name);
      if (!hasSameNames) peers.clear();
      for (const [name, peer] of next) peers.set(name, peer);
      if (!hasSameNames) choice.setNeighbors([...peers.keys()]);
    },
    report(peer, outcome) {
      // It may have left or moved during the call.
      if (peers.get(peer.name) !== peer) return;
      logChange(peer, outcome);
      if (outcome.kind === 'reply') {
        failures.delete(peer.name);
        answeredAt.set(peer, Date.now());
      } else {
        failures.set(peer.name, { reason: outcome.reason, at: Date.now() });
        choice.miss(peer.name);
      }
    },
  };
}

function classify(outcome: PeerReply<unknown>): NeighborState {
  if (outcome.kind === 'reply') return 'answers';
  return outcome.kind === 'unreachable' && outcome.isRefused ? 'refuses' : 'silent';
}
