import type { Direction } from '../../../playback/clock.ts';
import type { Position } from '../run-params.ts';

/** Returns the number of exchanges in a round, or null if it is not known yet. */
export type CountExchanges = (round: number) => number | null;

/** The position before the first round. */
export const START: Position = { round: 0, exchange: null };

/** Returns the position at the end of the next or previous round, clamped to the start and end of the run. */
export function stepRound(
  { round, exchange }: Position,
  direction: Direction,
  last: number,
): Position {
  const within = exchange !== null && direction === 1;
  const next = Math.min(last, Math.max(0, within ? round : round + direction));
  return { round: next, exchange: null };
}

/**
 * Returns the position after the next or previous exchange, or null if the round's number of exchanges is not known
 * yet.
 */
export function stepExchange(
  position: Position,
  direction: Direction,
  last: number,
  countExchanges: CountExchanges,
): Position | null {
  const { round, exchange } = position;
  if (direction === 1) {
    const count = exchange === null ? 0 : countExchanges(round);
    if (count === null) return null;
    if (exchange !== null && exchange < count) return { round, exchange: exchange + 1 };
    return round >= last
      ? { round, exchange: null }
      : afterFirstExchange(round + 1, countExchanges);
  }
  if (exchange !== null) {
    return exchange > 1 ? { round, exchange: exchange - 1 } : { round: round - 1, exchange: null };
  }
  if (round === 0) return position;
  const count = countExchanges(round);
  if (count === null) return null;
  return count <= 1 ? { round: round - 1, exchange: null } : { round, exchange: count - 1 };
}

/** Clamps a position from the URL to the nearest position that exists in the run. */
export function clampPosition(
  position: Position,
  last: number,
  countExchanges: CountExchanges,
): Position {
  const { round, exchange } = position;
  if (round > last) return { round: last, exchange: null };
  const count = exchange === null ? null : countExchanges(round);
  return count !== null && exchange !== null && exchange > count
    ? { round, exchange: null }
    : position;
}

/**
 * Returns the position after a round's first exchange, or after the round if it has no exchanges. Returns null if the
 * number of exchanges is not known yet.
 */
function afterFirstExchange(round: number, countExchanges: CountExchanges): Position | null {
  const count = countExchanges(round);
  if (count === null) return null;
  return { round, exchange: count === 0 ? null : 1 };
}

/**
 * A position in a run, expressed as a fractional number of rounds. The integer part counts the completed rounds. The
 * fractional part is the progress through the exchanges of the next round, so 2.5 is the middle of round 3.
 */
export type Time = number;

/** A tolerance for floating-point error, so that a result such as 1 / 49 * 49 is not rounded down to 0. */
const EPSILON = 1e-6;

/** Converts a position to a time. Uses the middle of the round if the round's number of exchanges is not known yet. */
export function positionToTime(
  { round, exchange }: Position,
  countExchanges: CountExchanges,
): Time {
  if (exchange === null) return round;
  const count = countExchanges(round);
  return round - 1 + (count === null ? 0.5 : Math.min(1, exchange / count));
}

/**
 * Returns the latest position at or before a time. If the exchanges of the round in progress are not known, returns the
 * end of the previous round.
 */
export function positionAt(time: Time, countExchanges: CountExchanges): Position {
  const round = Math.floor(time + EPSILON);
  const exchange = Math.floor((time - round) * (countExchanges(round + 1) ?? 0) + EPSILON);
  return exchange <= 0 ? { round, exchange: null } : { round: round + 1, exchange };
}

/**
 * Returns how many exchanges of the round in progress are complete. The fractional part is the progress of the next
 * exchange.
 */
export function exchangesAt(time: Time, count: number): number {
  return Math.max(0, time - Math.floor(time + EPSILON)) * count;
}
