/** The notes and tables that all answers have in common, regardless of the question. */
import type { Spelling } from '../../../base/errors/index.ts';
import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import {
  type Answer,
  type ColumnSpec,
  type Conclusion,
  context,
  createAnswer,
  createTable,
  type DraftNote,
  explanations,
  type Table,
  warnings,
  withPrecedence,
} from '../../answer/answer.ts';
import { textCell } from '../../answer/format.ts';
import { namingSubject, subjectOf } from '../data/combination.ts';
import { settingSentences, settingsLine } from '../data/distinguish/settings.ts';
import { kindOf } from '../data/kinds/index.ts';
import type { Statistic } from '../data/statistic.ts';
import { type Design, type Levels, variableColumn } from '../data/variables.ts';
import type { Disputed } from '../questions/findings/texts.ts';
import type { OutcomeRow } from './columns.ts';
import type { Presentation } from './presentation.ts';
import { ROUNDS_PRESENTATION } from './rounds.ts';
import { TIMED_PRESENTATION } from './timed.ts';

const PRESENTATIONS = { rounds: ROUNDS_PRESENTATION, time: TIMED_PRESENTATION };

/** Returns the columns and sentences for a row's kind of simulation (round-based or timed). */
export function presentationOf(row: Parameters<typeof kindOf>[0]): Presentation {
  return PRESENTATIONS[kindOf(row).name];
}

/** The content that one question (choice, trend, ranking or summary) contributes to an answer. */
export interface AnswerParts {
  /** The reasons why some runs do not support a conclusion, one sentence each. */
  readonly objections: readonly DraftNote[];
  /** The rows, points or candidates that `objections` is about. */
  readonly objected: readonly Pick<Disputed, 'objection'>[];
  readonly conclusions: readonly Conclusion[];
  readonly tables: readonly Table[];
  /** The statistics shown in the tables. */
  readonly statistics: readonly Statistic[];
  readonly notes: readonly DraftNote[];
}

/** Adds what these rows call for to the conclusions of a question. */
export function listConclusions(
  rows: readonly OutcomeRow[],
  parts: Pick<AnswerParts, 'objections' | 'objected' | 'conclusions'>,
): Conclusion[] {
  const presentation = presentationOf(rows[0]);
  const { objections, objected, conclusions } = parts;
  const leads = (presentation.leads?.(rows, objected) ?? []).filter(
    ({ about }) => about !== conclusions[0]?.about,
  );
  const restrictions = (presentation.restrictions?.(rows, objected) ?? []).filter(
    ({ id }) => rows.length > 1 || id !== conclusions[0]?.id,
  );

  // An objection already says why the answer is partial, so no failure needs to come before that.
  function yieldToObjection(conclusion: Conclusion): Conclusion {
    if (conclusion.precedence !== 'decisive' || objections.length === 0) return conclusion;
    return { ...conclusion, precedence: 'failure' };
  }

  return [
    ...withPrecedence('objection', objections.slice(0, 1)),
    ...withPrecedence('decisive', leads),
    ...conclusions.map(yieldToObjection),
    ...withPrecedence('restriction', restrictions),
    ...withPrecedence('caveat', objections.slice(1)),
    ...presentation.caveats(rows),
  ];
}

/**
 * Assembles the answer for the given rows.
 *
 * @param design the variables in which the rows differ
 */
export function assembleAnswer(
  rows: readonly OutcomeRow[],
  design: Design,
  parts: AnswerParts,
  spell: Spelling,
): Answer {
  const { statistics } = parts;
  const runs = rows.map((row) => row.runs);

  function createBody(used: readonly Conclusion[]) {
    const deciding = used.flatMap(
      ({ about }) => statistics.find(({ name }) => name === about) ?? [],
    );
    const notes = [
      ...context('settings', settingsLine(design, runs)),
      ...explanations('settings', ...settingSentences(design)),
      ...parts.notes,
      ...presentationOf(rows[0]).notes(
        rows,
        statistics,
        deciding.length > 0 ? deciding : undefined,
      ),
      ...intervalNotes(rows, parts.tables),
    ];
    return {
      tables: parts.tables.map((table) => withDeciding(table, deciding, statistics)),
      notes,
    };
  }

  return createAnswer(listConclusions(rows, parts), createBody, spell);
}

/** Marks the columns of the deciding statistics. Each brings those on the same subject along, as a mean does its quantiles. */
function withDeciding(
  table: Table,
  deciding: readonly Statistic[],
  all: readonly Statistic[],
): Table {
  const ids = deciding
    .flatMap((statistic) => [
      statistic,
      ...all.filter(({ subject }) => subject === statistic.subject),
    ])
    .flatMap(({ name }) => [`${name}_per_run`, `${name}_per_node`, name])
    .filter((id) => table.columns.some((column) => column.id === id));
  return { ...table, deciding: table.deciding ?? [...new Set(ids)] };
}

function intervalNotes(rows: readonly OutcomeRow[], tables: readonly Table[]): DraftNote[] {
  const hasIntervals = tables.some((table) => table.rows.flat().some(({ interval }) => interval));
  const populations = new Set(rows.map(({ conditions }) => conditions.furtherRuns));
  const hasRates = rows.some(({ estimates }) => estimates.false_deaths?.events !== undefined);
  const scope = hasIntervals && `95 % intervals generalize to ${[...populations].join(', or ')}.`;
  return [
    ...warnings(
      'few-runs',
      rows.some(({ runs }) => runs < MIN_VALUES_FOR_INTERVAL) &&
        `${hasRates ? 'For outcomes other than false alarms, intervals' : 'Intervals'} and tests need at least ${MIN_VALUES_FOR_INTERVAL} repetitions; values from fewer runs describe only those runs.`,
    ),
    ...explanations('confidence', scope),
    ...explanations(
      'communities',
      rows.some(({ inputs }) => inputs?.hasDetectedCommunities) &&
        'Communities come from one draw of the Louvain method per graph; the intervals do not cover other draws.',
    ),
  ];
}

/** A row together with its value of each variable. */
export type PlacedRow = OutcomeRow & { readonly levels: Levels };

/** Returns a table with one column per variable of the design, followed by `columns`. */
export function variablesTable<Row extends PlacedRow>(
  title: string,
  { variables }: Design,
  columns: readonly ColumnSpec<Row>[],
  rows: readonly Row[],
): Table {
  const rowSubject = namingSubject(rows[0], kindOf(rows[0]).rowSubject);
  const subject: ColumnSpec<Row> = {
    id: rowSubject,
    label: rowSubject,
    type: 'name',
    priority: 1,
    cell: (row) => textCell(subjectOf(row, rowSubject)),
  };
  const runs: ColumnSpec<Row>[] =
    new Set(rows.map((row) => row.runs)).size > 1 ? [RUNS_COLUMN] : [];
  const names = variables.length > 0 ? variables.map(variableColumn) : [subject];
  return createTable(title, [...names, ...runs, ...columns], rows);
}

/** The column with the number of runs, for tables in which that number varies between rows. */
export const RUNS_COLUMN: ColumnSpec<Pick<OutcomeRow, 'runs'>> = {
  id: 'runs',
  label: 'runs',
  type: 'number',
  priority: 2,
  cell: ({ runs }) => textCell(`${runs}`, [], runs),
};
