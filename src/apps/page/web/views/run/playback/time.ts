import type { Position } from '../run-params.ts';
import type { CountOf } from './stepping.ts';

/**
 * A moment as a number of rounds. Its fraction is the share of the next round's exchanges that are over: 2.5 is in the
 * middle of round 3.
 */
export type Time = number;

/** Keeps a quotient such as 3 / 7 * 7 from counting as less than 3. */
const SLACK = 1e-6;

/** Returns the time of a position; the middle of the round if its number of exchanges is not known yet. */
export function timeOf({ round, exchange }: Position, countOf: CountOf): Time {
  if (exchange === null) return round;
  const count = countOf(round);
  return round - 1 + (count === null ? 0.5 : Math.min(1, exchange / count));
}

/** Returns the last position up to a time. If the exchanges of its round are not known, it is the round before. */
export function positionAt(time: Time, countOf: CountOf): Position {
  const round = Math.floor(time + SLACK);
  const exchange = Math.floor((time - round) * (countOf(round + 1) ?? 0) + SLACK);
  return exchange <= 0 ? { round, exchange: null } : { round: round + 1, exchange };
}

/** Returns how many exchanges of the round in progress are over, with the progress of the next one as a fraction. */
export function exchangesAt(time: Time, count: number): number {
  return Math.max(0, time - Math.floor(time + SLACK)) * count;
}
