/**
 * Anti-entropy. The caller pushes pages of its log and pulls pages of the callee's, each from where the last call got
 * to, and without what the receiver's heads cover. Only the caller remembers how far that is, and only from replies,
 * which cannot be replayed. Each side sends only the heads that have changed since then, so former members cost nothing.
 *
 * If the hashes still differ then, the two compare their gaps by ranges, which brings the deletes whose tombstones are
 * forgotten. If even that is not enough, the heads hide a difference, and they compare their values.
 */
import type { Note } from '../../base/gen/gossip/v1/note_pb.ts';
import type { PeerReply } from '../../transport/transport.ts';
import type { Peer } from '../peer.ts';
import { MAX_HEADS } from '../store/heads.ts';
import type { Store } from '../store/store.ts';
import type { NoteInit, Opened } from '../wire/seal.ts';
import type { Wire } from '../wire/wire.ts';
import { type Comparison, createComparison } from './comparison.ts';
import { createPageSizes, PAGE_BYTES } from './page-sizes.ts';
import { readPage } from './pages.ts';
import { describeRange, type Range } from './ranges.ts';

/** A faulty peer could go on forever. Any other has less to compare in the next call. */
const MAX_COMPARING_ROUNDS = 1000;

/** How far the logs of this member and of one start of a peer are exchanged. */
interface Cursor {
  readonly origin?: number;
  /** This member has everything up to this position of the peer. */
  pulled: number;
  /** The peer has everything up to this position of this member. */
  pushed: number;
  /** The doubts of both after this member last asked for times. */
  doubts?: string;
}

/** What all notes of one call share. */
interface Call {
  readonly peer: Peer;
  /** The reply that opened it. */
  readonly first: Opened;
  readonly signal: AbortSignal;
  readonly cursor: Cursor;
  /** `Repair.doubted` of note.proto. */
  readonly doubted: number[];
  /** The position after which heads count as changed. */
  readonly headsAfter: number;
  /** `Note.pulled`. */
  readonly pulled: number;
  readonly comparison: Comparison;
}

export interface Repair {
  /**
   * Exchanges pages, at least one, until each side has what the other had at first.
   *
   * @param first the reply that opened the call
   * @param asked `Note.pulled` of its request
   * @returns that reply, or a failure
   */
  run(peer: Peer, first: Opened, asked: number, signal: AbortSignal): Promise<PeerReply<Opened>>;
  /** Notes that the two stores were equal at these positions. */
  skip(peer: Peer, positions: Record<'pulled' | 'pushed', number>): void;
  /** Whether the sender of a reply may know how much time is left of entries that this member has loaded. */
  needsTimes(peer: Peer, reply: Note): boolean;
  /** Whether after a reply, this member has all that its sender had. */
  hasCaughtUp(reply: Note): boolean;
  pushed(peer: Peer): number;
  /** Returns `Note.pulled`. */
  pulled(peer: Peer): number;
  /** Returns what the reply to a request says about the store. */
  respond(request: Opened): NoteInit;
}

export function createRepair(store: Store, wire: Wire, stopping: AbortSignal): Repair {
  const cursors = new WeakMap<Peer, Cursor>();
  const sizes = createPageSizes();
  /** The peer from which a call is pulling more than a page. Other calls would fetch the same writes. */
  let catchingUp: Peer | null = null;
  /** Whether it has loaded writes, and has not yet compared them with those of another node. */
  let isUnchecked = store.position() > 0;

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
  const describeDoubts = ({ doubtSum }: Note) => `${store.expiry.doubtSum()} ${doubtSum}`;
  const needsTimes = (peer: Peer, reply: Note) =>
    ![0, reply.doubtSum].includes(store.expiry.doubtSum()) &&
    cursorOf(peer).doubts !== describeDoubts(reply);

  function startCall(peer: Peer, first: Opened, signal: AbortSignal): Call {
    const cursor = cursorOf(peer);
    const doubted = needsTimes(peer, first.note) ? store.expiry.listDoubted() : [];
    if (doubted.length > 0) cursor.pulled = 0;
    // Its first page may be large already.
    if (first.note.hasEntries && !store.hasEntries()) catchingUp ??= peer;
    return {
      peer,
      first,
      signal,
      cursor,
      doubted: doubted.slice(0, MAX_HEADS),
      headsAfter: cursor.pulled === 0 ? 0 : cursor.pushed,
      pulled: pulledFrom(peer),
      comparison: createComparison(store, isUnchecked),
    };
  }

  /** Sends one note, and moves the cursor by its reply. */
  async function exchangePage(
    { peer, first, signal, cursor, doubted, headsAfter, pulled, comparison }: Call,
    last: Opened,
    { pushes, pulls }: Record<'pushes' | 'pulls', boolean>,
  ): Promise<PeerReply<Opened>> {
    const size = sizes.get(peer);
    const own = { after: cursor.pushed, maxBytes: pushes ? size : 0 };
    const { through, ...page } = readPage(store, last, own, comparison.ranges);
    const complete = through === store.position();
    const { origin } = first.sender;
    const repair = { origin, after: cursor.pulled, maxBytes: pulls ? size : 0, complete, doubted };
    const heads = store.heads.list(headsAfter);
    const request = { ...page, heads, pulled, repair, floor: store.floor() };

    const begin = performance.now();
    const reply = await wire.send(peer, request, signal);
    if (reply.kind === 'lost') sizes.adapt(peer, size, Infinity);
    if (reply.kind !== 'reply') return reply;
    if (cursorOf(peer) !== cursor) return { kind: 'lost', reason: 'it has restarted' };
    const { note } = reply.message;
    if (pulls && repair.after < first.note.position && note.through <= repair.after)
      return { kind: 'lost', reason: 'its page was empty' };

    cursor.pushed = through;
    cursor.pulled = note.through;
    comparison.ranges.push(...note.ranges);
    const hasMore = pulls && note.through !== note.position;
    if (hasMore) catchingUp ??= peer;
    if (hasMore || (pushes && !complete)) sizes.adapt(peer, size, performance.now() - begin);
    return reply;
  }

  const exchangePages: Repair['run'] = async (peer, first, asked, signal) => {
    // The position was one of an earlier start, so the first reply lacks heads.
    const lacksHeads = asked > cursorOf(peer).pulled;
    const end = store.position();
    const call = startCall(peer, first, signal);
    const { cursor, doubted, comparison } = call;
    let last = first;
    for (let rounds = 0; rounds < MAX_COMPARING_ROUNDS; ) {
      const isSource = (catchingUp ?? peer) === peer;
      const pushes = (!last.note.catchingUp || stopping.aborted) && !(lacksHeads && last === first);
      const pulls = isSource && !stopping.aborted;
      const isPulled = !pulls || cursor.pulled >= first.note.position;
      const isPushed = !pushes || cursor.pushed >= end;
      if (last !== first && isPulled && isPushed) {
        if (pulls && doubted.length > 0) cursor.doubts = describeDoubts(last.note);
        // A node that gets its pages from another one compares with that.
        if (!pushes || !isSource) break;
        if (!comparison.goesOn(last, cursor.pushed)) {
          isUnchecked = false;
          break;
        }
        rounds++;
      }
      const reply = await exchangePage(call, last, { pushes, pulls });
      if (reply.kind !== 'reply') return reply;
      last = reply.message;
    }
    return { kind: 'reply', message: first };
  };

  return {
    async run(peer, ...rest) {
      const outcome = await exchangePages(peer, ...rest);
      if (catchingUp === peer) catchingUp = null;
      return outcome;
    },
    skip(peer, positions) {
      isUnchecked = false;
      Object.assign(cursorOf(peer), positions);
    },
    needsTimes,
    hasCaughtUp: ({ hash, through, position }) =>
      hash === store.hash() || (through === position && !isUnchecked),
    pushed: (peer) => cursorOf(peer).pushed,
    pulled: pulledFrom,
    respond: (request) => ({
      ...answer(store, request, wire.origin),
      position: store.position(),
      catchingUp: catchingUp !== null,
      doubtSum: store.expiry.doubtSum(),
    }),
  };
}

/** @param origin that of this member */
function answer(store: Store, request: Opened, origin: number): NoteInit {
  const { repair, compares, hash, pulled, gaps } = request.note;
  if (repair === undefined && (!compares || hash === store.hash())) return {};
  if (repair === undefined)
    return { heads: store.heads.list(pulled), hasEntries: store.hasEntries() };
  if (repair.origin !== origin) return {};
  if (repair.complete) store.adopt(gaps);
  const maxBytes = Math.min(repair.maxBytes, PAGE_BYTES.max);
  const waiting: Range[] = [...request.note.ranges];
  const page = readPage(store, request, { after: repair.after, maxBytes }, waiting);
  return {
    ...page,
    ...store.ledger.sums(),
    ranges: [...waiting.map((range) => describeRange(store.ledger, range)), ...page.ranges],
    heads: store.heads.list(pulled),
    floor: store.floor(),
  };
}
