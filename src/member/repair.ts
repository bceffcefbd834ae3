/**
 * Anti-entropy. The caller pushes pages of its log and pulls pages of the callee's, each from where the last call got
 * to, and without what the receiver's heads cover. Only the caller remembers how far that is, and only from replies,
 * which cannot be replayed. Each side sends only the heads that have changed since then, so former members cost nothing.
 */
import type { Head } from '../base/gen/gossip/v1/note_pb.ts';
import type { PeerReply } from '../transport/transport.ts';
import type { Peer } from './peer.ts';
import type { Slot, Store } from './store/store.ts';
import type { NoteInit, Opened } from './wire/seal.ts';
import type { Wire } from './wire/wire.ts';

/** The pages of a call grow from the first size to the second, so that a slow link gets one through in time. */
export const FIRST_PAGE_BYTES = 64 * 1024;
const MAX_PAGE_BYTES = 256 * 1024;

/** How far the logs of this member and of one start of a peer are exchanged. */
interface Cursor {
  readonly origin?: number;
  /** This member has everything up to this position of the peer. */
  pulled: number;
  /** The peer has everything up to this position of this member. */
  pushed: number;
}

export interface Repair {
  /**
   * Exchanges pages, at least one, until each side has what the other had at first.
   *
   * @param first the reply that opened the call
   * @returns that reply, or a failure
   */
  run(peer: Peer, first: Opened, signal: AbortSignal): Promise<PeerReply<Opened>>;
  /** Notes that the two stores were equal at these positions. */
  skip(peer: Peer, positions: Omit<Cursor, 'origin'>): void;
  pushed(peer: Peer): number;
  /** Returns `Note.pulled`. */
  pulled(peer: Peer): number;
  /** Returns what the reply to a request says about the store. */
  respond(request: Opened): NoteInit;
}

export function createRepair(store: Store, wire: Wire, stopping: AbortSignal): Repair {
  const cursors = new WeakMap<Peer, Cursor>();
  /** The peer from which a call is pulling more than a page. Other calls would fetch the same writes. */
  let catchingUp: Peer | null = null;

  function cursorOf(peer: Peer): Cursor {
    const origin = wire.lastReply(peer)?.origin;
    const known = cursors.get(peer);
    if (known !== undefined && known.origin === origin) return known;
    const cursor = { origin, pulled: 0, pushed: 0 };
    cursors.set(peer, cursor);
    return cursor;
  }

  /** A lower position only brings more heads. */
  const pulledFrom = (peer: Peer) => Math.min(cursorOf(peer).pulled, 2 ** 32 - 1);

  const exchangePages: Repair['run'] = async (peer, first, signal) => {
    const { origin } = first.sender;
    const cursor = cursorOf(peer);
    const end = store.position();
    const { pushed } = cursor;
    const pulled = pulledFrom(peer);
    let { note } = first;
    for (let size = FIRST_PAGE_BYTES; ; size = MAX_PAGE_BYTES) {
      const pushes = !note.catchingUp || stopping.aborted;
      const pulls = (catchingUp ?? peer) === peer && !stopping.aborted;
      const isPulled = !pulls || cursor.pulled >= first.note.position;
      const isPushed = !pushes || cursor.pushed >= end;
      if (note !== first.note && isPulled && isPushed) return { kind: 'reply', message: first };
      const { writes, through } = pushes
        ? store.read(cursor.pushed, size, lacking(origin, note.heads))
        : { writes: [], through: cursor.pushed };
      const complete = through === store.position();
      const repair = { origin, after: cursor.pulled, maxBytes: pulls ? size : 0, complete };
      const reply = await wire.send(
        peer,
        { writes, heads: store.heads(pushed), pulled, repair },
        signal,
      );
      if (reply.kind !== 'reply') return reply;
      if (cursorOf(peer) !== cursor) return { kind: 'lost', reason: 'it has restarted' };
      note = reply.message.note;
      if (!isPulled && note.through <= repair.after)
        return { kind: 'lost', reason: 'its page was empty' };
      cursor.pushed = through;
      cursor.pulled = note.through;
      if (note.through === note.position) store.adopt(note.heads);
      else if (pulls) catchingUp ??= peer;
    }
  };

  function readPage({ sender, note: { repair, heads, compares, hash, pulled } }: Opened): NoteInit {
    if (repair === undefined)
      return { heads: compares && hash !== store.hash() ? store.heads(pulled) : [] };
    if (repair.origin !== wire.origin) return {};
    if (repair.complete) store.adopt(heads);
    const maxBytes = Math.min(repair.maxBytes, MAX_PAGE_BYTES);
    const page =
      maxBytes === 0
        ? { through: repair.after }
        : store.read(repair.after, maxBytes, lacking(sender.origin, heads));
    return { ...page, heads: store.heads(pulled) };
  }

  return {
    async run(peer, first, signal) {
      const outcome = await exchangePages(peer, first, signal);
      if (catchingUp === peer) catchingUp = null;
      return outcome;
    },
    skip: (peer, positions) => void Object.assign(cursorOf(peer), positions),
    pushed: (peer) => cursorOf(peer).pushed,
    pulled: pulledFrom,
    respond: (request) => ({
      ...readPage(request),
      position: store.position(),
      catchingUp: catchingUp !== null,
    }),
  };
}

/** Returns whether the node with this origin and these heads may lack a write. */
function lacking(origin: number, heads: readonly Head[]): (slot: Slot) => boolean {
  const seqs = new Map(heads.map((head) => [head.origin, head.seq]));
  return ({ write, source }) =>
    source?.origin !== origin && write.seq > (seqs.get(write.origin) ?? 0);
}
