import type { Position } from '../run-params.ts';

/** The direction of a step: forward or back. */
export type Way = 1 | -1;

/** Returns the number of exchanges of a round; null: not known yet. */
export type CountOf = (round: number) => number | null;

/** The moment before the first round. */
export const START: Position = { round: 0, exchange: null };

/** Returns the moment after the next or previous round, or the same moment at either end. */
export function stepRound({ round, exchange }: Position, way: Way, last: number): Position {
  const within = exchange !== null && way === 1;
  const next = Math.min(last, Math.max(0, within ? round : round + way));
  return { round: next, exchange: null };
}

/** Returns the moment after the next or previous exchange; null if the round's number of exchanges is not known yet. */
export function stepExchange(
  position: Position,
  way: Way,
  last: number,
  countOf: CountOf,
): Position | null {
  const { round, exchange } = position;
  if (way === 1) {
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
