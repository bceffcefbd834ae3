/** Takes from the ranking of the finalists all that speaks against their numbers, so that `best` says what `compare` would. */
import { msg } from '../../base/errors/index.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import { type Conclusion, type DraftNote, warnings } from '../answer/answer.ts';
import { byPrecedence, type Precedence } from '../answer/precedence.ts';
import { rankingConclusions, rankingObjections, rowsIn } from '../compare/answers/ranking.ts';
import { ROUNDS_PRESENTATION } from '../compare/answers/rounds.ts';
import { listConclusions } from '../compare/answers/rows.ts';
import { rankedStatistic } from '../compare/questions/compared-graph.ts';
import type { Comparison } from '../compare/questions/comparison.ts';
import { createNames } from '../compare/questions/names.ts';
import { adviseOnUnfinished, namesOnlyConditions } from './conditions.ts';

/** The conclusions that say who leads, and at what price. The search has its own. */
const REPLACED: readonly Precedence[] = ['no answer', 'difference', 'cost', 'description', 'tie'];

/** Returns the conclusions of the ranking that restrict an answer, the most important first. */
export function listReservations(comparison: Comparison): Conclusion[] {
  const rows = rowsIn(comparison.graphs[0]);
  const names = createNames(comparison);
  const conclusions = listConclusions(rows, {
    objections: rankingObjections(comparison, names),
    objected: rows,
    conclusions: rankingConclusions(comparison, names),
  });
  // The ranking's answer about a single row is also where it says whom the runs missed.
  const isIncomplete = rows.length === 1 && (rows[0].reached ?? 1) < 1;

  function restricts({ precedence, about }: Conclusion): boolean {
    if (precedence === 'answer') return isIncomplete;
    // All failures but the severest are details.
    if (precedence === 'detail') return about !== undefined && about !== 'rounds';
    return !REPLACED.includes(precedence);
  }

  return conclusions.filter(restricts).flatMap(withOwnAdvice).sort(byPrecedence);
}

/** Returns the other warnings of the ranking, except the one about random start values, which are the default here. */
export function listWarnings(comparison: Comparison, plan: SimulationPlan): DraftNote[] {
  const [table] = comparison.graphs;
  // Candidates with state have raced after these rounds, even if none of them is in the table.
  const earlierRounds = plan.spec.runningFor || undefined;
  const rows = rowsIn(table).map((row) => ({ ...row, earlierRounds }));
  const { notes, tableNotes } = ROUNDS_PRESENTATION;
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
