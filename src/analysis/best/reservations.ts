/** Takes from the ranking of the finalists all that speaks against their numbers, so that `best` says what `compare` would. */
import { msg } from '../../base/errors/index.ts';
import type { SimulationPlan } from '../../simulation/plan/index.ts';
import { type DraftNote, warnings } from '../answer/answer.ts';
import type { Conclusion, Weight } from '../compare/answers/findings/finding.ts';
import { rankingConclusions, rankingObjections, rowsIn } from '../compare/answers/ranking.ts';
import { ROUNDS_WORDING } from '../compare/answers/rounds.ts';
import { orderConclusions } from '../compare/answers/rows.ts';
import { rankedStatistic } from '../compare/compared-graph.ts';
import type { Comparison } from '../compare/comparison.ts';
import { createNames } from '../compare/distinguish/names.ts';
import { adviseOnUnfinished, namesOnlyConditions } from './conditions.ts';

/** The conclusions that say who leads, and at what price. The search has its own. */
const REPLACED: readonly Weight[] = ['difference', 'cost', 'description', 'tie'];

/** Returns the conclusions of the ranking that restrict an answer, the weightiest first. */
export function listReservations(comparison: Comparison): Conclusion[] {
  const rows = rowsIn(comparison.graphs[0]);
  const names = createNames(comparison);
  const ordered = orderConclusions(rows, {
    objections: rankingObjections(comparison, names),
    objected: rows,
    conclusions: rankingConclusions(comparison, names),
  });
  // The ranking's answer about a single row is also where it says whom the runs missed.
  const isIncomplete = rows.length === 1 && (rows[0].reached ?? 1) < 1;

  function restricts({ weight, about }: Conclusion): boolean {
    if (weight === 'answer') return isIncomplete;
    // All failures but the severest are details.
    if (weight === 'detail') return about !== undefined && about !== 'rounds';
    return !REPLACED.includes(weight);
  }

  return ordered.filter(restricts).flatMap(withOwnAdvice);
}

/** Returns the other warnings of the ranking, except the one about random start values, which are the default here. */
export function listWarnings(comparison: Comparison, plan: SimulationPlan): DraftNote[] {
  const [table] = comparison.graphs;
  // Candidates with state have raced after these rounds, even if none of them is in the table.
  const earlierRounds = plan.spec.runningFor || undefined;
  const rows = rowsIn(table).map((row) => ({ ...row, earlierRounds }));
  const { notes, tableNotes } = ROUNDS_WORDING;
  const all = [
    ...warnings('parts', ...createNames(comparison).connections),
    ...notes(rows, [rankedStatistic(table)]),
    ...tableNotes(rows, []),
  ];
  const bound = msg`≥: a lower bound, since runs stopped at the round limit; ${adviseOnUnfinished(plan)}.`;
  return all
    .filter(({ level, id }) => level === 'warning' && id !== 'random-start')
    .map((note) => (note.id === 'not-converged' ? { ...note, text: bound } : note))
    .flatMap(withOwnAdvice);
}

/** Leaves out the wordings of a note that advise a setting that the search refuses. */
function withOwnAdvice<Note extends DraftNote>(note: Note): Note[] {
  const [text, ...briefs] = [note.text, ...(note.briefs ?? [])].filter(namesOnlyConditions);
  return text === undefined ? [] : [{ ...note, text, briefs }];
}
