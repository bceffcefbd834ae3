import type { TimedRow } from '../../../../library/simulation.ts';
import { counted } from '../../format.ts';
import { useWork } from '../../work/use-work.ts';
import type { Question, Trial } from './questions.ts';
import type { Played } from './words.ts';

/** The rows of all sides that were played to the end. */
const kept = new Map<string, readonly TimedRow[]>();

/** The answer to a question, from the runs so far. */
export interface Answer {
  /** Each side has the same number of runs. */
  readonly played: readonly Played[];
  /** Null until each side has a run. */
  readonly headline: string | null;
  readonly details: string;
  /** How many runs it rests on, in words. */
  readonly basis: string;
  readonly isOver: boolean;
  readonly problem?: string;
}

/** Plays the sides of a trial, each in a worker, and renders the component again after each run. */
export function useAnswer(
  start: () => Worker,
  wordsOf: Question['words'],
  { sides, change }: Trial,
): Answer {
  const all = useWork(
    start,
    sides.map(({ options }) => ({ options })),
    kept,
  );
  const runs = Math.min(...all.map(({ found }) => found?.length ?? 0));
  const played = sides.map((side, at) => ({ ...side, rows: all[at].found?.slice(0, runs) ?? [] }));
  const words = runs === 0 ? null : wordsOf(played, change);
  const repetitions = sides[0].options.repetitions!;
  const some = `${runs < repetitions ? `${runs} of ` : ''}${counted(repetitions, 'run')}`;
  const each = sides.length > 1 ? ' each' : '';
  return {
    played,
    headline: words && unbroken(words.headline),
    details: unbroken(words?.details.join(' ') ?? ''),
    basis:
      runs === 0
        ? 'Simulating the first run…'
        : `From ${some}${each}${runs < repetitions ? ' so far' : ''}.`,
    isOver: all.every(({ isOver }) => isOver),
    problem: all.find(({ problem }) => problem !== undefined)?.problem,
  };
}

/** Keeps numbers on one line with their units. */
function unbroken(text: string): string {
  return text.replace(/(?<=\d) (?=%|(m?s|[kMG]?B|Mbit)\b)/g, '\u00a0');
}
