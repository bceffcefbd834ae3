/** What SWIM sends over the network, and its size. */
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
  /** The member's address. Default: 0. Other than in alive updates, it only tells random names apart. */
  readonly address?: number;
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

/** The fixed overhead of a compound message, in bytes. */
export const BUNDLE = 2;
/** The overhead of each message in a compound message, in bytes. */
export const PART = 2;
/** The size of the checksum added to gossip datagrams and to pings of suspects, in bytes. */
export const CHECKSUM = 5;
/** Returns the size of an application's message as a part of a compound message. One byte marks its type. */
export const itemPartBytes = (payload: number): number => PART + 1 + payload;
/** Returns the size of an application's message on a stream: its type, a header with its length, and the payload. */
export const reliableBytes = (payload: number): number => 13 + numberBytes(payload) + payload;
