/** In a graph, each node passes a new entry on to its other neighbors. Each call is tried once: anti-entropy repairs the rest. */
import { BROADCAST_BYTES, createPace } from '../pace.ts';
import type { Parts } from '../parts.ts';
import type { Peer } from '../peer.ts';
import { isEntry, toSent } from '../store/write.ts';
import type { Opened } from '../wire/seal.ts';

export interface GraphBroadcast {
  onRequest(request: Opened): void;
}

export function createGraphBroadcast({
  store,
  repair,
  neighbors: { peers },
  calls,
  broadcasts,
  stopping,
}: Parts): GraphBroadcast {
  /** The position up to which each neighbor needs no broadcast. It is only a guess. */
  const covered = new WeakMap<Peer, number>();
  /** Saved writes are not new. */
  const restored = store.position();
  const schedule = createPace(() => [...peers.values()].filter(send).length, broadcasts, stopping);

  /** Returns whether it has made a call. */
  function send(peer: Peer): boolean {
    const position = Math.max(covered.get(peer) ?? 0, restored);
    if (!store.hasEntries(position) || calls.isOpen(peer)) return false;
    const { writes, through } = store.read(
      position,
      BROADCAST_BYTES,
      (slot) => isEntry(slot) && slot.source?.name !== peer.name && toSent(slot),
    );
    covered.set(peer, store.position());
    if (writes.length === 0) return false;
    // A repair carries what does not fit into one note.
    void calls.toNeighbor(peer, through === store.position() ? writes : undefined);
    return true;
  }

  store.subscribe((slot) => {
    if (isEntry(slot)) schedule();
  });
  calls.onEnd((peer, { kind }) => {
    if (kind === 'reply') covered.set(peer, Math.max(covered.get(peer) ?? 0, repair.pushed(peer)));
    schedule();
  });
  return {
    onRequest({ sender, note }) {
      const peer = peers.get(sender.name);
      if (peer !== undefined && note.hash === store.hash()) covered.set(peer, store.position());
    },
  };
}
