/** The interface through which each kind of simulation supplies its columns and sentences to answers. */
import type { ColumnSpec, Conclusion, DraftNote } from '../../answer/answer.ts';
import type { Statistic } from '../data/statistic.ts';
import type { ComparedRow } from '../questions/compared-graph.ts';
import type { Disputed } from '../questions/findings/texts.ts';
import type { OutcomeColumn, OutcomeRow } from './columns.ts';

/** A row of a ranking, with the conditions of its table. */
export type RankedRow = ComparedRow & OutcomeRow;

/**
 * The columns and sentences of one kind of simulation. Each conclusion is one sentence.
 *
 * @typeParam Row the rows of this kind. `presentationOf` finds the presentation to which a row may be passed.
 */
export interface Presentation<Row extends OutcomeRow = OutcomeRow> {
  /** Returns the outcome columns for a table of these rows. */
  columns(rows: readonly Row[]): OutcomeColumn[];
  /** The additional columns that appear after the speed-up column in a ranking. */
  readonly rankingColumns: readonly ColumnSpec<ComparedRow>[];
  /** The columns that show what a row's algorithm requires. They also appear in rankings over several graphs. */
  readonly needsColumns: readonly ColumnSpec<Pick<ComparedRow, 'knows'>>[];
  /**
   * Returns the headline for a row that is not compared with any other row.
   *
   * @param isAlone whether this is the only row in the answer, so that sentences need not name it
   */
  describeRow(row: Row, place: string, name: string, isAlone: boolean): Conclusion[];
  /** Returns the warnings about these rows that belong in the headline if there is room. */
  caveats(rows: readonly Row[]): Conclusion[];
  /** Returns what matters more than the answer to the question, and so comes before it. It repeats no objection. */
  leads?(rows: readonly Row[], objected: readonly Pick<Disputed, 'objection'>[]): DraftNote[];
  /** Returns the caveats without which the first conclusion would mislead. They follow it at once, and repeat no objection. */
  restrictions?(
    rows: readonly Row[],
    objected: readonly Pick<Disputed, 'objection'>[],
  ): DraftNote[];
  /**
   * Returns the notes needed by any table that shows these statistics for these rows.
   *
   * @param deciding the statistics that the headline rests on (default: all). Caveats about others are only explanations.
   */
  notes(
    rows: readonly Row[],
    statistics: readonly Statistic[],
    deciding?: readonly Statistic[],
  ): DraftNote[];
  /** Returns the notes that are specific to a table with these outcome columns. */
  tableNotes(rows: readonly Row[], columns: readonly OutcomeColumn[]): DraftNote[];
}
