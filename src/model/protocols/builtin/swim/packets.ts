/**
 * What SWIM sends over the network: the sizes of its messages, and the queue of membership updates that are waiting to
 * be packed into datagrams.
 */
import type { Item } from '../../protocol.ts';

/** A membership update: a claim that a member is alive, suspect or dead. */
export interface MembershipUpdate {
  readonly status: number;
  readonly member: number;
  readonly incarnation: number;
  /**
   * The meaning depends on `status`. For an alive member, this is the id of the item that represents its latest
   * metadata update, or -1 if there is none. For a suspect or dead member, it is the node that made the accusation.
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
/** Returns the size of a suspect or dead update. */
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

interface Entry {
  readonly slot: number;
  readonly news: MembershipUpdate;
  readonly bytes: number;
  /** The insertion order: newer entries have higher numbers. */
  readonly number: number;
  sends: number;
}

/** The updates that a node is still gossiping. */
export interface UpdateQueue {
  /** Sorted by priority, with the next entry to send at the end. */
  readonly entries: Entry[];
  readonly bySlot: Map<number, Entry>;
  added: number;
}

export const createQueue = (): UpdateQueue => ({ entries: [], bySlot: new Map(), added: 0 });

/**
 * Finds an entry's position in the queue by binary search. Entries that have been sent the fewest times have the
 * highest priority. Ties go to the larger entry, and then to the newer entry.
 */
function findPosition({ entries }: UpdateQueue, { sends, bytes, number }: Entry): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const other = entries[middle];
    if ((sends - other.sends || other.bytes - bytes || other.number - number) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Queues an update, replacing any earlier update with the same `slot`. */
export function enqueue(
  queue: UpdateQueue,
  slot: number,
  news: MembershipUpdate,
  bytes: number,
): void {
  const old = queue.bySlot.get(slot);
  if (old !== undefined) queue.entries.splice(findPosition(queue, old), 1);
  const entry = { slot, news, bytes, number: queue.added++, sends: 0 };
  queue.bySlot.set(slot, entry);
  queue.entries.splice(findPosition(queue, entry), 0, entry);
}

/**
 * Takes as many updates as fit into `room` bytes of a compound message, and returns them with their total size. An
 * update leaves the queue after it has been sent `limit` times.
 */
export function fillDatagram(
  queue: UpdateQueue,
  room: number,
  limit: number,
): { news: MembershipUpdate[]; bytes: number } {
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
    else entries.splice(findPosition(queue, entry), 0, entry);
  }
  return { news: taken.map(({ news }) => news), bytes };
}
