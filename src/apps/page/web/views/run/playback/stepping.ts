import type { Position } from '../run-params.ts';

/** The direction of a step: forward or back. */
export type Direction = 1 | -1;

/** Returns the number of exchanges of a round; null: not known yet. */
export type CountOf = (round: number) => number | null;

/** The moment before the first round. */
export const START: Position = { round: 0, exchange: null };

/** Returns the moment after the next or previous round, or the same moment at either end. */
export function stepRound(
  { round, exchange }: Position,
  direction: Direction,
  last: number,
): Position {
  const within = exchange !== null && direction === 1;
  const next = Math.min(last, Math.max(0, within ? round : round + direction));
  return { round: next, exchange: null };
}

/** Returns the moment after the next or previous exchange; null if the round's number of exchanges is not known yet. */
export function stepExchange(
  position: Position,
  direction: Direction,
  last: number,
  countOf: CountOf,
): Position | null {
  const { round, exchange } = position;
  if (direction === 1) {
    const count = exchange === null ? 0 : countOf(round);
    if (count === null) return null;
    if (exchange !== null && exchange < count) return { round, exchange: exchange + 1 };
    return round >= last ? { round, exchange: null } : firstOf(round + 1, countOf);
  }
  if (exchange !== null) {
    return exchange > 1 ? { round, exchange: exchange - 1 } : { round: round - 1, exchange: null };
  }
  if (round === 0) return position;
  const count = countOf(round);
  if (count === null) return null;
  return count <= 1 ? { round: round - 1, exchange: null } : { round, exchange: count - 1 };
}

/** Returns whether a moment is the end of the run. */
export function isEnd({ round, exchange }: Position, last: number): boolean {
  return round >= last && exchange === null;
}

/** Returns the nearest existing moment for one that a URL names. */
export function inRange(position: Position, last: number, countOf: CountOf): Position {
  const { round, exchange } = position;
  if (round > last) return { round: last, exchange: null };
  const count = exchange === null ? null : countOf(round);
  return count !== null && exchange !== null && exchange > count
    ? { round, exchange: null }
    : position;
}

/** Returns the moment after a round's first exchange, or after the round if it has none. */
function firstOf(round: number, countOf: CountOf): Position | null {
  const count = countOf(round);
  if (count === null) return null;
  return { round, exchange: count === 0 ? null : 1 };
}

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
