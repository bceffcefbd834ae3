/** How long a call usually takes, for each zone. */
import type { Peer } from './peer.ts';

/** An answer is late after this many usual round trips, of which a new connection takes two. */
const LATE_TRIPS = 3;
const MIN_LATE_MS = 50;
const FIRST_TRIP_MS = 80;
/** The weight of each new sample, as in TCP (RFC 6298). */
const GAIN = 1 / 8;

export interface RoundTrips {
  /** Notes the time of an answered request, in milliseconds. */
  add(peer: Peer, time: number): void;
  /** Returns after how many milliseconds a peer's answer is late. */
  patience(peer: Peer): number;
}

export function createRoundTrips(): RoundTrips {
  const trips = new Map<string | undefined, number>();
  const patience = ({ zone }: Peer) =>
    Math.max(LATE_TRIPS * (trips.get(zone) ?? FIRST_TRIP_MS), MIN_LATE_MS);
  return {
    patience,
    add(peer, time) {
      // One member that was paused says little about the others.
      const sample = Math.min(time, 2 * patience(peer));
      const usual = trips.get(peer.zone) ?? sample;
      trips.set(peer.zone, usual + GAIN * (sample - usual));
    },
  };
}
