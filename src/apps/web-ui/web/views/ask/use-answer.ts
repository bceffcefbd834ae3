import { formatCount } from '../../../../../base/errors/index.ts';
import type { TimedRow } from '../../../../library/simulation.ts';
import { count } from '../../format.ts';
import { useWork } from '../../work/use-work.ts';
import type { Question, Trial } from './questions.ts';
import type { SideResults } from './words.ts';

/** A cache of the result rows of each simulation whose runs have all finished. */
const completedRows = new Map<string, readonly TimedRow[]>();

/** The answer to a question, based on the runs that have finished so far. */
export interface Answer {
  /** The sides with their results. Every side has the same number of runs. */
  readonly played: readonly SideResults[];
  /** The main sentence of the answer, or null until every side has a finished run. */
  readonly headline: string | null;
  readonly details: string;
  /** A sentence that says how many runs the answer is based on. */
  readonly basis: string;
  readonly isOver: boolean;
  readonly problem?: string;
}

/**
 * Runs each simulation of a trial in its own worker, and returns the answer so far. The calling component rerenders
 * whenever a run finishes.
 */
export function useAnswer(
  start: () => Worker,
  describeResults: Question['words'],
  { sides, change }: Trial,
): Answer {
  const all = useWork(
    start,
    sides.map(({ options }) => ({ options })),
    completedRows,
  );
  const runs = Math.min(...all.map(({ found }) => found?.length ?? 0));
  const results = sides.map((side, at) => ({ ...side, rows: all[at].found?.slice(0, runs) ?? [] }));
  const words = runs === 0 ? null : describeResults(results, change);
  const repetitions = sides[0].options.repetitions!;
  const runsText = `${runs < repetitions ? `${count(runs)} of ` : ''}${formatCount(repetitions, 'run')}`;
  const each = sides.length > 1 ? ' each' : '';
  return {
    played: results,
    headline: words && withNonBreakingUnits(words.headline),
    details: withNonBreakingUnits(words?.details.join(' ') ?? ''),
    basis:
      runs === 0
        ? 'Simulating the first run…'
        : `From ${runsText}${each}${runs < repetitions ? ' so far' : ''}.`,
    isOver: all.every(({ isOver }) => isOver),
    problem: all.find(({ problem }) => problem !== undefined)?.problem,
  };
}

function withNonBreakingUnits(text: string): string {
  return text.replace(/(?<=\d) (?=%|(m?s|[kMG]?B|Mbit)\b)/g, '\u00a0');
}
