/** Passes new writes on at once. Each call is tried once: anti-entropy repairs the rest. */
import type { Membership } from './membership/membership.ts';
import type { Parts } from './parts.ts';
import type { Peer } from './peer.ts';
import { FIRST_PAGE_BYTES } from './repair.ts';
import type { Opened } from './wire/seal.ts';

/** The rate limit: 200 calls a second, and after a quiet second, as many at once. */
const CALL_MS = 5;
const BURST_MS = 1000;

export interface Broadcast {
  /** Returns the number of its calls. Users know them as extra turns. */
  count(): number;
  onRequest(request: Opened): void;
}

export function createBroadcast(
  { store, repair, neighbors: { peers }, calls, stopping }: Parts,
  { broadcasts }: Membership,
): Broadcast {
  /** The position up to which each neighbor needs no broadcast. It is only a guess. */
  const covered = new WeakMap<Peer, number>();
  /** Saved writes are not new. */
  const restored = store.position();
  /** The position of the latest write to broadcast. */
  let latest = 0;
  let count = 0;
  let readyAt = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isScheduled = false;

  function schedule(): void {
    if (isScheduled || stopping.aborted) return;
    isScheduled = true;
    const wait = readyAt - performance.now();
    if (wait > 0) timer = setTimeout(flush, wait);
    else queueMicrotask(flush);
  }

  // The limit applies between such waves, so that no neighbor is always the one that is left out.
  function flush(): void {
    isScheduled = false;
    if (stopping.aborted) return;
    readyAt = Math.max(readyAt, performance.now() - BURST_MS);
    for (const peer of [...peers.values()]) {
      const position = covered.get(peer) ?? 0;
      if (position >= latest || calls.isOpen(peer)) continue;
      const { writes, through } = store.read(
        Math.max(position, restored),
        FIRST_PAGE_BYTES,
        (slot) => broadcasts(slot) && slot.source?.name !== peer.name,
      );
      covered.set(peer, store.position());
      if (writes.length === 0) continue;
      readyAt += CALL_MS;
      count++;
      // A repair carries what does not fit into one note.
      void calls.toNeighbor(peer, through === store.position() ? writes : undefined);
    }
  }

  store.subscribe((slot) => {
    if (!broadcasts(slot)) return;
    latest = store.position();
    schedule();
  });
  calls.onEnd((peer, { kind }) => {
    if (kind === 'reply') covered.set(peer, Math.max(covered.get(peer) ?? 0, repair.pushed(peer)));
    schedule();
  });
  stopping.addEventListener('abort', () => clearTimeout(timer));
  return {
    count: () => count,
    onRequest({ sender, note }) {
      const peer = peers.get(sender.name);
      if (peer !== undefined && note.hash === store.hash()) covered.set(peer, store.position());
    },
  };
}
