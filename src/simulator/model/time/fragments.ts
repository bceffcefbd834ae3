/** The fragmentation of UDP datagrams over IPv4 (RFC 791). Sizes are in bytes. */
import { pow } from '../../../base/random/index.ts';

const IP_HEADER_BYTES = 20;
const UDP_HEADER_BYTES = 8;

/** Returns the number of packets that carry a datagram with this payload. */
export function countFragments(payload: number, mtu: number): number {
  const room = mtu - IP_HEADER_BYTES;
  // Offsets count in units of 8 bytes, so only the last fragment can use all of its room.
  const step = room - (room % 8);
  return 1 + Math.ceil(Math.max(0, payload + UDP_HEADER_BYTES - room) / step);
}

/** Returns the probability that a datagram loses a fragment, if each is lost independently with probability `loss`. */
export function datagramLoss(loss: number, payload: number, mtu: number): number {
  const fragments = countFragments(payload, mtu);
  // The formula rounds, but a datagram that fits must have the same fate as without an MTU.
  return fragments === 1 || loss === 0 || loss === 1 ? loss : 1 - pow(1 - loss, fragments);
}
