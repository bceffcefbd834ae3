/** What a kind of simulation contributes to answers. */
import type { ColumnOf, Note } from '../../answer/answer.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import type { Names } from '../distinguish/names.ts';
import type { Statistic } from '../statistic.ts';
import type { OutcomeColumn, OutcomeRow } from './columns.ts';

/** The columns and sentences of one kind of simulation. Each conclusion is one sentence. */
export interface Wording {
  /** Returns the columns of outcomes in a table of these rows. */
  columns(rows: readonly OutcomeRow[]): OutcomeColumn[];
  /** The columns that a ranking has after its speed-ups. */
  readonly rankingColumns: readonly ColumnOf<ComparedRow>[];
  /** The columns that say what a row needs, also in a ranking over several graphs. */
  readonly needsColumns: readonly ColumnOf<Pick<ComparedRow, 'knows'>>[];
  /**
   * Returns the conclusions of a row that has no rivals.
   *
   * @param isAlone whether the answer has no other row, so that sentences need not say which they are about
   */
  describeRow(row: OutcomeRow, place: string, name: string, isAlone: boolean): Note[];
  /** Returns a clause that qualifies the statement that these rows are the best; empty if it needs none. */
  qualify(leaders: readonly ComparedRow[], rankedBy: Statistic, names: Names): string;
  /** Returns conclusions on the price of the best rows of a table, and on the rows that are best in other ways. */
  tradeOffs(table: ComparedGraph, leaders: readonly ComparedRow[], names: Names): Note[];
  /** Returns the warnings about these rows that belong in the headline if it has room. */
  caveats(rows: readonly OutcomeRow[]): Note[];
  /** Returns the notes that any table needs which has these statistics of these rows. */
  notes(rows: readonly OutcomeRow[], statistics: readonly Statistic[]): Note[];
  /** Returns the notes that only a table with these columns needs. */
  tableNotes(rows: readonly OutcomeRow[], columns: readonly OutcomeColumn[]): Note[];
}
