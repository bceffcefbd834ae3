/** What swim sends: the sizes of its messages, and the queue of news from which it fills its datagrams. */
import type { Item } from '../../protocol.ts';

/** A statement about a member. */
export interface News {
  readonly status: number;
  readonly member: number;
  readonly incarnation: number;
  /** If it is alive, the latest update of its metadata, or -1. Otherwise the node that accuses it. */
  readonly detail: Item | number;
}

/** The size of a number in MessagePack. */
const numberBytes = (number: number): number =>
  number < 2 ** 7 ? 1 : number < 2 ** 8 ? 2 : number < 2 ** 16 ? 3 : 5;

/** The size of a node's name. */
const NAME = 9;

/** The sizes of the messages of a probe in bytes, without the sequence number. */
const PROBES = { ping: 56 + 2 * NAME, ack: 17, ping_req: 82 + 2 * NAME, nack: 8 };
export type ProbeKind = keyof typeof PROBES;

/**
 * What Serf adds to the ack of a direct ping, in MessagePack: a longer length (2), a version (1), a map with four keys (29),
 * a vector of 8 doubles (73), and 3 more doubles (27).
 */
export const COORDINATE_BYTES = 132;

/** Returns the size of a message of a probe, for IPv4. */
export const probeBytes = (kind: ProbeKind, sequence: number): number =>
  PROBES[kind] + numberBytes(sequence);
/** Returns the size of the news that a member is suspect or dead. */
export const accusationBytes = (incarnation: number): number =>
  26 + 2 * NAME + numberBytes(incarnation);
/** Returns the size of the news that a member is alive. From 32 bytes on, the length of the metadata takes 2 more. */
export const aliveBytes = (incarnation: number, metadata: number): number =>
  55 + NAME + metadata + (metadata < 32 ? 0 : 2) + numberBytes(incarnation);
/** Returns the size of a whole list without compression: 80 bytes for a member with 8 of metadata. */
export const listBytes = (members: number, metadata: number): number => members * (72 + metadata);

/** The bytes that a bundle of messages adds, and that each of its parts does. */
export const [BUNDLE, PART] = [2, 2];
/** The bytes that gossip and pings of suspects add. */
export const CHECKSUM = 5;
/** The bytes of a datagram that news may fill. */
export const BUDGET = 1400;

interface Entry {
  readonly slot: number;
  readonly news: News;
  readonly bytes: number;
  /** Newer entries have higher numbers. */
  readonly number: number;
  sends: number;
}

/** The news that a node still spreads. */
export interface NewsQueue {
  /** The next to be sent is the last. */
  readonly entries: Entry[];
  readonly bySlot: Map<number, Entry>;
  added: number;
}

export const createQueue = (): NewsQueue => ({ entries: [], bySlot: new Map(), added: 0 });

/** Returns the place of an entry. Those with the fewest sends go first, then the longest, and then the newest. */
function placeOf({ entries }: NewsQueue, { sends, bytes, number }: Entry): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const other = entries[middle];
    if ((sends - other.sends || other.bytes - bytes || other.number - number) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Adds news, in place of what was in its slot. */
export function enqueue(queue: NewsQueue, slot: number, news: News, bytes: number): void {
  const old = queue.bySlot.get(slot);
  if (old !== undefined) queue.entries.splice(placeOf(queue, old), 1);
  const entry = { slot, news, bytes, number: queue.added++, sends: 0 };
  queue.bySlot.set(slot, entry);
  queue.entries.splice(placeOf(queue, entry), 0, entry);
}

/** Returns the news that fits into `room` bytes as parts of a bundle, and their size. Each is sent `limit` times at most. */
export function fill(
  queue: NewsQueue,
  room: number,
  limit: number,
): { news: News[]; bytes: number } {
  const { entries, bySlot } = queue;
  const taken: Entry[] = [];
  let bytes = 0;
  const last = room - PART - accusationBytes(0);
  for (let place = entries.length - 1; place >= 0 && bytes <= last; place--) {
    if (bytes + PART + entries[place].bytes > room) continue;
    bytes += PART + entries[place].bytes;
    taken.push(place === entries.length - 1 ? entries.pop()! : entries.splice(place, 1)[0]);
  }
  for (const entry of taken) {
    if (++entry.sends >= limit) bySlot.delete(entry.slot);
    else entries.splice(placeOf(queue, entry), 0, entry);
  }
  return { news: taken.map(({ news }) => news), bytes };
}
