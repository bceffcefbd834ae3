/**
 * What SWIM sends over the network: the sizes of its messages, and the queue of membership updates that are waiting to
 * be packed into datagrams.
 */
import type { Item } from '../../protocol.ts';

/** A membership update: a claim that a member is alive, suspect or dead, or has left. */
export interface MembershipUpdate {
  readonly status: number;
  readonly member: number;
  readonly incarnation: number;
  /**
   * The meaning depends on `status`. For an alive member, this is the id of the item that represents its latest
   * metadata update, or -1 if there is none. Otherwise, it is the node that made the claim.
   */
  readonly detail: Item | number;
}

/** Returns the size of an unsigned integer in MessagePack, in bytes. */
const numberBytes = (number: number): number =>
  number < 2 ** 7 ? 1 : number < 2 ** 8 ? 2 : number < 2 ** 16 ? 3 : 5;

/** The size of a node's name, in bytes. */
const NAME = 9;

/** The sizes of the probe messages in bytes, excluding the sequence number. */
const PROBES = { ping: 56 + 2 * NAME, ack: 17, ping_req: 82 + 2 * NAME, nack: 8 };
export type ProbeKind = keyof typeof PROBES;

/**
 * The number of bytes that Serf's network coordinates add to the ack of a direct ping, in MessagePack: a larger length
 * prefix (2), a version (1), a map with four keys (29), a vector of 8 doubles (73), and 3 more doubles (27).
 */
export const COORDINATE_BYTES = 132;

/** Returns the size of a probe message, assuming IPv4 addresses. */
export const probeBytes = (kind: ProbeKind, sequence: number): number =>
  PROBES[kind] + numberBytes(sequence);
/** Returns the size of an update about a member that is suspect or dead, or has left. */
export const accusationBytes = (incarnation: number): number =>
  26 + 2 * NAME + numberBytes(incarnation);
/** Returns the size of an alive update. Metadata of 32 bytes or more needs 2 extra bytes for its length prefix. */
export const aliveBytes = (incarnation: number, metadata: number): number =>
  55 + NAME + metadata + (metadata < 32 ? 0 : 2) + numberBytes(incarnation);
/** Returns the uncompressed size of a full member list: 80 bytes per member with the default 8 bytes of metadata. */
export const listBytes = (members: number, metadata: number): number => members * (72 + metadata);

/** The overhead of a compound message in bytes: `BUNDLE` once, plus `PART` for each message it contains. */
export const [BUNDLE, PART] = [2, 2];
/** The size of the checksum added to gossip datagrams and to pings of suspects, in bytes. */
export const CHECKSUM = 5;
/** The size up to which a datagram is filled with updates, in bytes. */
export const BUDGET = 1400;

/**
 * The updates that a node is still gossiping, as parallel arrays in ascending order of `ranks`. After a large failure,
 * a queue has an entry for each lost member, and an object per entry would cost a cache miss each time it is sent.
 */
export interface UpdateQueue {
  readonly ranks: number[];
  readonly slots: number[];
  readonly updates: MembershipUpdate[];
  added: number;
}

export const createQueue = (): UpdateQueue => ({ ranks: [], slots: [], updates: [], added: 0 });

/**
 * A rank packs the priority of an entry into one number. Entries that have been sent the fewest times come first. Ties
 * go to the larger entry (11 bits), and then to the newer entry (29 bits).
 */
const RANK_PER_BYTE = 2 ** 29;
const RANK_PER_SEND = 2 ** 40;
const bytesIn = (rank: number): number => Math.floor(rank / RANK_PER_BYTE) & (2 ** 11 - 1);
const sendsIn = (rank: number): number => -Math.floor(rank / RANK_PER_SEND);

/** Queues an update, replacing any earlier update with the same `slot`. */
export function enqueue(
  queue: UpdateQueue,
  slot: number,
  news: MembershipUpdate,
  bytes: number,
): void {
  const { slots } = queue;
  const rank = bytes * RANK_PER_BYTE + queue.added++;
  const old = slots.indexOf(slot);
  // Either way, the last place is free afterward.
  if (old === -1) put(queue, slots.length, rank, slot, news);
  else remove(queue, old, slots.length);
  put(queue, makeRoom(queue, slots.length - 1, rank, 1), rank, slot, news);
}

/** The entries that `fillDatagram` has taken and will put back. It overwrites them in each call. */
const [keptRanks, keptSlots] = [new Float64Array(BUDGET), new Int32Array(BUDGET)];

/**
 * Takes as many updates as fit into `room` bytes of a compound message, and returns them with their total size. An
 * update leaves the queue after it has been sent `limit` times.
 */
export function fillDatagram(
  queue: UpdateQueue,
  room: number,
  limit: number,
): { news: MembershipUpdate[]; bytes: number } {
  const { ranks, slots, updates } = queue;
  const news: MembershipUpdate[] = [];
  let length = ranks.length;
  let kept = 0;
  let bytes = 0;
  const last = room - PART - accusationBytes(0);
  for (let place = length - 1; place >= 0 && bytes <= last; place--) {
    const rank = ranks[place];
    if (bytes + PART + bytesIn(rank) > room) {
      // Skip all entries of this size and number of sends.
      place = findPosition(ranks, place, Math.floor(rank / RANK_PER_BYTE) * RANK_PER_BYTE);
      continue;
    }
    bytes += PART + bytesIn(rank);
    news.push(updates[place]);
    // Entries that reach the limit are the last ones taken, so the kept entries match the start of `news`.
    if (sendsIn(rank) + 1 < limit) {
      keptRanks[kept] = rank - RANK_PER_SEND;
      keptSlots[kept++] = slots[place];
    }
    remove(queue, place, length--);
  }
  // Merge the kept entries with the others, in one pass from the end of the queue.
  for (let index = 0, end = length; index < kept; index++) {
    end = makeRoom(queue, end, keptRanks[index], kept - index);
    put(queue, end + kept - index - 1, keptRanks[index], keptSlots[index], news[index]);
  }
  if (kept < news.length) ranks.length = slots.length = updates.length = length + kept;
  return { news, bytes };
}

/**
 * Returns how many of the first `length` ranks are below `rank`. Like a custom protocol, this one cannot import the
 * engine's search.
 */
function findPosition(ranks: readonly number[], length: number, rank: number): number {
  let low = 0;
  for (let high = length; low < high; ) {
    const middle = (low + high) >> 1;
    if (ranks[middle] < rank) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Removes one of the first `length` entries. The arrays keep their size, because resizing them is slow. */
function remove({ ranks, slots, updates }: UpdateQueue, place: number, length: number): void {
  for (let from = place + 1; from < length; from++) {
    ranks[from - 1] = ranks[from];
    slots[from - 1] = slots[from];
    updates[from - 1] = updates[from];
  }
}

/** Moves those of the first `length` entries that outrank `rank` up by `distance`, and returns how many remain. */
function makeRoom(queue: UpdateQueue, length: number, rank: number, distance: number): number {
  const { ranks, slots, updates } = queue;
  let from = length - 1;
  for (; from >= 0 && ranks[from] > rank; from--) {
    ranks[from + distance] = ranks[from];
    slots[from + distance] = slots[from];
    updates[from + distance] = updates[from];
  }
  return from + 1;
}

function put(
  { ranks, slots, updates }: UpdateQueue,
  place: number,
  rank: number,
  slot: number,
  news: MembershipUpdate,
): void {
  ranks[place] = rank;
  slots[place] = slot;
  updates[place] = news;
}
