/** The clock of a host, and the measurement of its offset from a peer's clock. Times are in microseconds. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LiveLink } from '../../base/gen/gossip/v1/host_pb.ts';
import { exchange, type Transport } from '../transport/index.ts';

const ORIGIN = performance.timeOrigin;

/** Returns the microseconds since the Unix epoch. The clock is monotonic, even if the system time is changed. */
export function clock(): number {
  return (ORIGIN + performance.now()) * 1000;
}

/**
 * The number of round trips to measure. They are preceded by one unmeasured warm-up trip, because the first trip may
 * have to open the connection.
 */
const TRIPS = 11;
/**
 * The pause between round trips, in milliseconds. It lets both hosts go idle, as they usually are when a message
 * arrives.
 */
const PAUSE_MS = 3;
/** The timeout of a probe, in milliseconds. It is long because a probe may wait behind the last messages of a run. */
const TIMEOUT_MS = 20_000;

/**
 * Measures the round-trip time and clock offset to a peer. As in NTP (RFC 5905), the offset is taken from the shortest
 * round trip, so its error is at most half of that round trip.
 *
 * @throws TransportError
 */
export async function probe(
  transport: Transport,
  peer: string,
  epoch: number,
): Promise<Omit<LiveLink, '$typeName'>> {
  const name = { epoch, lane: 0, repetition: 0, round: 0, turn: 0, initiator: 0, partner: 0 };
  const request = { ...name, value: 0, pickOnly: false };
  const trips: { time: number; offset: number }[] = [];
  for (let trip = 0; trip <= TRIPS; trip++) {
    await sleep(PAUSE_MS);
    const sent = clock();
    const { value } = await exchange(transport, peer, request, { deadline: TIMEOUT_MS });
    const time = clock() - sent;
    if (trip > 0) trips.push({ time, offset: value - (sent + time / 2) });
  }
  trips.sort((a, b) => a.time - b.time);
  return { roundTrip: trips[TRIPS >> 1].time, shortest: trips[0].time, offset: trips[0].offset };
}
