/** The notes and tables that all answers have in common, regardless of the question. */
import type { Message, Spelling } from '../../../base/errors/index.ts';
import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import {
  type Answer,
  type ColumnSpec,
  context,
  createAnswer,
  createTable,
  type DraftNote,
  explanations,
  findings,
  type Note,
  type Table,
  warnings,
} from '../../answer/answer.ts';
import { capitalized, formatValue, textCell } from '../../answer/format.ts';
import { subjectOf } from '../combination.ts';
import { settingSentences, settingsLine } from '../distinguish/settings.ts';
import { type Design, type Levels, nameText, variableColumn } from '../distinguish/variables.ts';
import { kindOf } from '../kinds/index.ts';
import { isLive } from '../late-runs.ts';
import { poolsRuns } from '../pooled.ts';
import type { Statistic } from '../statistic.ts';
import { deliveredShare } from '../summarize.ts';
import { MISS_TOLERANCE } from '../support/claim.ts';
import type { OutcomeRow } from './columns.ts';
import { ROUNDS_WORDING } from './rounds.ts';
import { TIMED_WORDING } from './timed.ts';
import type { Wording } from './wording.ts';

const WORDINGS = { rounds: ROUNDS_WORDING, time: TIMED_WORDING };

/** Returns the columns and sentences for a row's kind of simulation (round-based or timed). */
export function wordingOf(row: Parameters<typeof kindOf>[0]): Wording {
  return WORDINGS[kindOf(row).name];
}

/** The content that one question (choice, trend, ranking or summary) contributes to an answer. */
export interface AnswerParts {
  /** The reasons why some runs do not support a conclusion, one sentence each. */
  readonly objections: readonly Message[];
  /** One sentence each. The first sentence answers the question. */
  readonly conclusions: readonly DraftNote[];
  readonly tables: readonly Table[];
  /** The statistics shown in the tables. */
  readonly statistics: readonly Statistic[];
  readonly notes: readonly DraftNote[];
}

/**
 * Assembles the answer for the given rows. The headline is filled in this order: the first objection, the first
 * conclusion, its restrictions, the warnings, and the remaining conclusions.
 *
 * @param design the variables in which the rows differ
 */
export function assembleAnswer(
  rows: readonly OutcomeRow[],
  design: Design,
  parts: AnswerParts,
  spell: Spelling,
): Answer {
  const wording = wordingOf(rows[0]);
  const objections = warnings('objection', ...parts.objections);
  const further = [...parts.conclusions.slice(1), ...objections.slice(1), ...wording.caveats(rows)];
  const isWarning = ({ level }: DraftNote) => level === 'warning';
  const conclusions = [
    ...objections.slice(0, 1),
    ...parts.conclusions.slice(0, 1),
    ...(wording.restrictions?.(rows) ?? []),
    ...further.filter(isWarning),
    ...further.filter((note) => !isWarning(note)),
  ];
  const notes = [
    ...context(
      'settings',
      settingsLine(
        design,
        rows.map(({ runs }) => runs),
      ),
    ),
    ...explanations('settings', ...settingSentences(design)),
    ...parts.notes,
    ...wording.notes(rows, parts.statistics),
    ...intervalNotes(rows, parts.tables),
  ];
  return createAnswer(conclusions, parts.tables, notes, spell);
}

function intervalNotes(rows: readonly OutcomeRow[], tables: readonly Table[]): DraftNote[] {
  const hasIntervals = tables.some((table) => table.rows.flat().some(({ interval }) => interval));
  const populations = new Set(rows.map(({ conditions }) => conditions.furtherRuns));
  const hasRates = rows.some(({ estimates }) => estimates.false_deaths?.events !== undefined);
  const scope = hasIntervals && `95 % intervals generalize to ${[...populations].join(', or ')}.`;
  // Readers may wrongly generalize a result from one graph or one set of start values, so state which runs the
  // intervals generalize to. A simulated network of a given size needs no such reminder, because the question concerns
  // only that network.
  const isObvious = rows.every((row) => row.conditions.isNetwork && !isLive(row));
  return [
    ...warnings(
      'few-runs',
      rows.some(({ runs }) => runs < MIN_VALUES_FOR_INTERVAL) &&
        `${hasRates ? 'For outcomes other than false alarms, intervals' : 'Intervals'} and tests need at least ${MIN_VALUES_FOR_INTERVAL} repetitions; values from fewer runs describe only those runs.`,
    ),
    ...context('confidence', scope && (isObvious ? 'Intervals have 95 % confidence.' : scope)),
    ...explanations('confidence', isObvious && scope),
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
  const { rowSubject } = kindOf(rows[0]);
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

/**
 * States the lowest and highest value among rows that are not ranked. Returns an empty list if the values are not
 * comparable: if a row has no value or only a lower bound, or if the rows reached different shares of the nodes.
 */
export function describeRange(
  rows: readonly PlacedRow[],
  { variables }: Design,
  statistic: Statistic,
): Note[] {
  const finalValue = ({ estimates }: OutcomeRow) => {
    const { value = null, isLowerBound } = estimates[statistic.name] ?? {};
    return isLowerBound ? null : value;
  };
  const reach = rows.map((row) => deliveredShare(row) * (row.reached ?? 1)).sort((a, b) => a - b);
  const isUnequal = !poolsRuns(statistic) && reach.at(-1)! - reach[0] > MISS_TOLERANCE;
  if (isUnequal || rows.some((row) => finalValue(row) === null)) return [];
  const sorted = rows.toSorted((a, b) => finalValue(a)! - finalValue(b)!);
  const [lowest, highest] = [sorted[0], sorted.at(-1)!];
  const [low, high] = [lowest, highest].map((row) => formatValue(finalValue(row)!, statistic));
  const range = `from ${low} with ${nameText(lowest.levels, variables)} to ${high} with ${nameText(highest.levels, variables)}`;
  return findings(
    'range',
    `${capitalized(statistic.label)} in these runs: ${low === high ? `${low} in all rows` : range}.`,
  );
}
