/** The clock of a host, and how it compares with that of a peer. Times are microseconds. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LiveLink } from '../../../base/gen/gossip/v1/host_pb.ts';
import { exchange, type Transport } from '../../transport/index.ts';

const ORIGIN = performance.timeOrigin;

/** Returns the time since 1970. It runs evenly, also if the time of the machine is set. */
export function clock(): number {
  return (ORIGIN + performance.now()) * 1000;
}

/** The number of round trips that count. One more comes first, since it may open the connection. */
const TRIPS = 11;
/** Between them both hosts fall idle, as they mostly are when a message arrives; in milliseconds. */
const PAUSE = 3;
/** A request may wait behind the last messages of a run; in milliseconds. */
const DEADLINE = 20_000;

/**
 * Measures the link to a peer. As in NTP (RFC 5905), the offset is taken from the shortest round trip, and is wrong by
 * at most half of it.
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
    await sleep(PAUSE);
    const sent = clock();
    const { value } = await exchange(transport, peer, request, { deadline: DEADLINE });
    const time = clock() - sent;
    if (trip > 0) trips.push({ time, offset: value - (sent + time / 2) });
  }
  trips.sort((a, b) => a.time - b.time);
  return { roundTrip: trips[TRIPS >> 1].time, shortest: trips[0].time, offset: trips[0].offset };
}
