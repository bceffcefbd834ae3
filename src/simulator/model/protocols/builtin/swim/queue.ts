/** memberlist's TransmitLimitedQueue: what waits to be packed into datagrams, each a limited number of times. */
import { PART } from './packets.ts';

/**
 * The entries that a node is still gossiping, as parallel arrays in ascending order of `ranks`. After a large failure,
 * a queue has an entry for each lost member, and an object per entry would cost a cache miss each time it is sent.
 */
export interface Queue<Entry> {
  readonly ranks: number[];
  readonly slots: number[];
  readonly entries: Entry[];
  /** No entry is smaller than this, in bytes. */
  readonly minBytes: number;
  added: number;
}

/** Creates an empty queue for entries of `minBytes` to 2,047 bytes. */
export const createQueue = <Entry>(minBytes: number): Queue<Entry> => ({
  ranks: [],
  slots: [],
  entries: [],
  minBytes,
  added: 0,
});

/** The slot of entries that replace no other. */
export const UNIQUE = -2;

/**
 * A rank packs the priority of an entry into one number. Entries that have been sent the fewest times come first. Ties
 * go to the larger entry (11 bits), and then to the newer entry (29 bits).
 */
const RANK_PER_BYTE = 2 ** 29;
const RANK_PER_SEND = 2 ** 40;
const bytesIn = (rank: number): number => Math.floor(rank / RANK_PER_BYTE) & (2 ** 11 - 1);
const sendsIn = (rank: number): number => -Math.floor(rank / RANK_PER_SEND);

/** Queues an entry, replacing any earlier one with the same `slot`. */
export function enqueue<Entry>(
  queue: Queue<Entry>,
  slot: number,
  entry: Entry,
  bytes: number,
): void {
  const { slots } = queue;
  const rank = bytes * RANK_PER_BYTE + queue.added++;
  const old = slot === UNIQUE ? -1 : slots.indexOf(slot);
  // Either way, the last place is free afterward.
  if (old === -1) put(queue, slots.length, rank, slot, entry);
  else remove(queue, old, slots.length);
  put(queue, makeRoom(queue, slots.length - 1, rank, 1), rank, slot, entry);
}

/** Keeps the `limit` entries that would be sent first, and returns the number of those that it has dropped. */
export function prune<Entry>({ ranks, slots, entries }: Queue<Entry>, limit: number): number {
  const excess = Math.max(0, ranks.length - limit);
  if (excess > 0) for (const column of [ranks, slots, entries]) column.splice(0, excess);
  return excess;
}

/** The entries that `fillDatagram` has taken and will put back. It overwrites them in each call. */
const keptRanks: number[] = [];
const keptSlots: number[] = [];

/**
 * Takes as many entries as fit into `room` bytes of a compound message, and returns them with their total size. An
 * entry leaves the queue after it has been sent `limit` times.
 */
export function fillDatagram<Entry>(
  queue: Queue<Entry>,
  room: number,
  limit: number,
): { taken: Entry[]; bytes: number } {
  const { ranks, slots, entries } = queue;
  const taken: Entry[] = [];
  let length = ranks.length;
  let kept = 0;
  let bytes = 0;
  const last = room - PART - queue.minBytes;
  for (let place = length - 1; place >= 0 && bytes <= last; place--) {
    const rank = ranks[place];
    if (bytes + PART + bytesIn(rank) > room) {
      // Skip all entries of this size and number of sends.
      place = findPosition(ranks, place, Math.floor(rank / RANK_PER_BYTE) * RANK_PER_BYTE);
      continue;
    }
    bytes += PART + bytesIn(rank);
    taken.push(entries[place]);
    // Entries that reach the limit are the last ones taken, so the kept entries match the start of `taken`.
    if (sendsIn(rank) + 1 < limit) {
      keptRanks[kept] = rank - RANK_PER_SEND;
      keptSlots[kept++] = slots[place];
    }
    remove(queue, place, length--);
  }
  // Merge the kept entries with the others, in one pass from the end of the queue.
  for (let index = 0, end = length; index < kept; index++) {
    end = makeRoom(queue, end, keptRanks[index], kept - index);
    put(queue, end + kept - index - 1, keptRanks[index], keptSlots[index], taken[index]);
  }
  if (kept < taken.length) ranks.length = slots.length = entries.length = length + kept;
  return { taken, bytes };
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
function remove<Entry>(
  { ranks, slots, entries }: Queue<Entry>,
  place: number,
  length: number,
): void {
  for (let from = place + 1; from < length; from++) {
    ranks[from - 1] = ranks[from];
    slots[from - 1] = slots[from];
    entries[from - 1] = entries[from];
  }
}

/** Moves those of the first `length` entries that outrank `rank` up by `distance`, and returns how many remain. */
function makeRoom<Entry>(
  queue: Queue<Entry>,
  length: number,
  rank: number,
  distance: number,
): number {
  const { ranks, slots, entries } = queue;
  let from = length - 1;
  for (; from >= 0 && ranks[from] > rank; from--) {
    ranks[from + distance] = ranks[from];
    slots[from + distance] = slots[from];
    entries[from + distance] = entries[from];
  }
  return from + 1;
}

function put<Entry>(
  { ranks, slots, entries }: Queue<Entry>,
  place: number,
  rank: number,
  slot: number,
  entry: Entry,
): void {
  ranks[place] = rank;
  slots[place] = slot;
  entries[place] = entry;
}
