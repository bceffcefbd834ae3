import { counted } from '../../format.ts';

/** The state of one run when all runs are shown after the same round. */
export interface Standing {
  /** The round shown: at most the run's last. */
  readonly round: number;
  /** The run's last round; null: not known. */
  readonly last: number | null;
  /** Whether all nodes agreed at the end. */
  readonly converged: boolean;
}

/** Returns the state of a run after a round; `last` and `converged` are those of Compared. */
export function standingAt(round: number, last: number | null, converged: boolean): Standing {
  return { round: last === null ? round : Math.min(round, last), last, converged };
}

/** Describes the state of a run. */
export function standingText({ round, last, converged }: Standing): string {
  if (last === null) return `round ${round}`;
  if (round < last) return `round ${round}`;
  return converged
    ? `converged after ${counted(last, 'round')}`
    : `not converged after ${counted(last, 'round')}`;
}

/** Returns the last round of the longest run; 0 if none is known. */
export function longest(lasts: readonly (number | null)[]): number {
  return lasts.reduce<number>((most, last) => Math.max(most, last ?? 0), 0);
}

/** Reads a whole number of a URL and clamps it; returns `otherwise` if the text is not a whole number. */
export function numberIn(
  text: string | null,
  least: number,
  most: number,
  otherwise: number,
): number {
  if (text === null || !/^\d{1,9}$/.test(text)) return otherwise;
  return Math.min(Math.max(Number(text), least), Math.max(least, most));
}
