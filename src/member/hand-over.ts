/**
 * The last calls of a member that stops. They do not rely on earlier calls: a neighbor that had the entries then may
 * have stopped since, and left them here.
 */
import type { Membership } from './membership/membership.ts';
import type { Parts } from './parts.ts';
import type { Peer } from './peer.ts';
import { isEntry } from './store/write.ts';
import type { Opened } from './wire/seal.ts';

/** How long a member waits only to say that it leaves, in milliseconds. A frozen neighbor must not delay each stop. */
const GOODBYE_MS = 250;
const RETRY_MS = 100;

export interface HandOver {
  /**
   * Calls other nodes until one that stays has saved all entries, or all are leaving too.
   *
   * @param deadline in milliseconds
   * @returns the number of entries that no node that stays is known to have
   */
  run(deadline: number): Promise<number>;
  /** Is called for each request while the member is stopping. */
  onRequest(request: Opened): void;
}

/** How far the store of one start of a peer has got, and how far it is saved, as positions of that peer. */
interface Progress {
  readonly origin: number;
  readonly position: number;
  readonly saved: number;
}

export function createHandOver(
  { store, wire, repair, neighbors: { peers }, calls }: Parts,
  membership: Membership,
): HandOver {
  /** The neighbors that have said in a request that they leave. They may be gone before they reply. */
  const leaving = new WeakSet<Peer>();
  const stores = new WeakMap<Peer, Progress>();

  function isLeaving(peer: Peer): boolean {
    // A member whose tombstone has arrived will not answer again.
    if (!peer.isSeed && peers.get(peer.name) !== peer) return true;
    return leaving.has(peer) || wire.lastReply(peer)?.isLeaving === true;
  }

  async function run(deadline: number): Promise<number> {
    const over = new AbortController();
    const listed = membership.leave(over.signal);
    const end = store.position();
    const countAfter = (position: number) =>
      store.read(position, Infinity, (slot) => isEntry(slot) && slot.write).writes.length;
    const ended = Promise.withResolvers<void>();
    const timers = [setTimeout(ended.resolve, deadline)];
    let handed = countAfter(0) === 0 ? end : 0;

    function noteProgress(position: number): void {
      handed = Math.max(handed, position);
      if (handed >= end) timers.push(setTimeout(ended.resolve, GOODBYE_MS));
    }

    async function push(peer: Peer): Promise<void> {
      /** A reply does not wait for the save, so what was pushed counts only when a later one shows that. */
      let awaited: (Progress & { readonly pushed: number }) | undefined;
      while (!over.signal.aborted) {
        const { kind } = await calls.toLeave(peer, over.signal);
        if (isLeaving(peer) || over.signal.aborted) return;
        if (kind === 'reply') {
          const theirs = stores.get(peer)!;
          if (awaited?.origin !== theirs.origin)
            awaited = { ...theirs, pushed: repair.pushed(peer) };
          if (theirs.saved >= awaited.position) {
            noteProgress(awaited.pushed);
            awaited = undefined;
          }
        }
        if (handed >= end) return;
        await new Promise((resolve) => timers.push(setTimeout(resolve, RETRY_MS)));
      }
    }

    noteProgress(handed);
    await Promise.race([ended.promise, listed.then((heirs) => Promise.all(heirs.map(push)))]);
    over.abort();
    for (const timer of timers) clearTimeout(timer);
    return handed >= end ? 0 : countAfter(handed);
  }

  wire.onReply(({ peer, sender: { origin }, note: { position, unsaved } }) => {
    leaving.delete(peer);
    stores.set(peer, { origin, position, saved: position - unsaved });
  });
  return {
    run,
    onRequest({ sender, note }) {
      const peer = peers.get(sender.name);
      if (peer === undefined || !note.leaving) return;
      // The leave of an earlier start is a replay.
      if ((wire.lastReply(peer) ?? sender).origin === sender.origin) leaving.add(peer);
    },
  };
}
