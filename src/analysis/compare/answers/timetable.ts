/** What answers say about strategies that follow a timetable. */
import { type Conclusion, warnings, withBriefs, withPrecedence } from '../../answer/answer.ts';
import type { OutcomeRow } from './columns.ts';

/** A timetable has one bit of an int32 for each round, so a cluster that has run longer is past it. */
const PLANNED_ROUNDS = 32;

/**
 * Warns if all runs of a row follow one timetable, which their seed has planned. Intervals do not cover the timetables of
 * other seeds, so another seed can have another winner or verdict, however small the p-value is.
 */
export function warnOfTimetables(rows: readonly OutcomeRow[]): Conclusion[] {
  const planned = rows.filter(
    ({ knows, earlierRounds = 0 }) =>
      knows === 'the whole graph and the order of turns' && earlierRounds < PLANNED_ROUNDS,
  );
  if (planned.length === 0) return [];
  const isOneSeed = planned.every(({ seed }) => seed === planned[0].seed);
  const scope = isOneSeed ? "this seed's timetable" : 'one timetable per seed';
  const wordings = warnings(
    'timetable',
    `This holds for ${scope}; that of another seed can be faster or slower.`,
    `This holds for ${scope}.`,
  );
  return withPrecedence('scope', withBriefs(wordings));
}
