/**
 * What every question is answered with: a headline, tables and notes. The terminal, Markdown, LaTeX, reports and the web UI
 * render it, and the library returns it. It is plain JSON.
 */
import type { Interval } from '../../base/statistics/summary.ts';
import type { Priority } from '../../simulation/record/outcome-declaration.ts';

/** The answer to one question about some runs. */
export interface Answer {
  /** At most two sentences; none if the tables say all. */
  readonly headline: readonly string[];
  readonly tables: readonly Table[];
  readonly notes: readonly Note[];
}

/** A table of an answer. */
export interface Table {
  /** Empty if it needs none. */
  readonly title: string;
  readonly columns: readonly Column[];
  /** Each row has a cell for each column. */
  readonly rows: readonly (readonly Cell[])[];
}

/** A column of a table. */
export interface Column {
  /** The name of an outcome or a setting as in CSV files, or another name such as `rank` or `speed_up`. */
  readonly id: string;
  readonly label: string;
  /** What follows the label in parentheses, such as "95 % CI". */
  readonly hint?: string;
  /** The unit of the values of its cells, such as "ms". Their texts may have another, such as seconds. */
  readonly unit?: string;
  /** `name` columns say what a row is about. */
  readonly type: 'name' | 'text' | 'number';
  /** Where room is short, the columns with the highest number go first, and those with 1 never. */
  readonly priority: Priority;
  /** A sentence that says what its values are. */
  readonly definition?: string;
}

/** A cell of a table. */
export interface Cell {
  /** Unrounded; null: it has none, or only one that its runs do not support, which `text` then qualifies. */
  readonly value: number | string | null;
  /** The 95 % confidence interval of the value, if it has one. */
  readonly interval?: Interval;
  /** The cell on one line: "144 ±4 ms". */
  readonly text: string;
  /** The same on several lines, for narrow tables: the value, and then its interval and remarks. */
  readonly lines: readonly string[];
}

/** Something that an answer says besides its headline. */
export interface Note {
  /** What it is about, such as `late` or `settings`. Several notes can have one id. Its text may change in any release. */
  readonly id: string;
  /**
   * - warning: the headline or the tables would mislead without it
   * - context: the settings that differ from their defaults, units, and what intervals apply to
   * - finding: a further conclusion
   * - explanation: all settings, definitions and methods
   */
  readonly level: 'warning' | 'context' | 'finding' | 'explanation';
  readonly text: string;
}

/** A sentence, or something false in its place if it does not apply. */
type Text = string | false | null | undefined;

function notesAt(level: Note['level']) {
  return (id: string, ...texts: readonly Text[]): Note[] =>
    texts.flatMap((text) => (text ? [{ id, level, text }] : []));
}

/** Each of these returns a note of its level for each text that applies. */
export const warnings = notesAt('warning');
export const context = notesAt('context');
export const findings = notesAt('finding');
export const explanations = notesAt('explanation');

const MAX_HEADLINE_SENTENCES = 2;

/**
 * Creates an answer.
 *
 * @param conclusions one sentence each, the most important first. Those that do not fit in the headline become notes.
 */
export function createAnswer(
  conclusions: readonly Note[],
  tables: readonly Table[],
  notes: readonly Note[],
): Answer {
  const headline = conclusions
    .filter(({ level }) => level !== 'explanation')
    .slice(0, MAX_HEADLINE_SENTENCES)
    .map(({ text }) => text);
  const rest = [...conclusions, ...notes];
  // A sentence that is both a warning and an explanation must not be hidden as the latter.
  const distinct = [...Map.groupBy(rest, ({ text }) => text).values()].map(
    (same) => same.find(({ level }) => level !== 'explanation') ?? same[0],
  );
  return { headline, tables, notes: distinct.filter(({ text }) => !headline.includes(text)) };
}

/** Returns the texts of the notes at these levels, level by level. */
export function notesOf({ notes }: Pick<Answer, 'notes'>, ...levels: Note['level'][]): string[] {
  return levels.flatMap((wanted) =>
    notes.filter(({ level }) => level === wanted).map(({ text }) => text),
  );
}

/** Returns all that explains an answer with these tables: its context, what their columns are, and its methods. */
export function captionOf(answer: Answer, tables = answer.tables): string[] {
  const definitions = tables.flatMap(({ columns }) =>
    columns.flatMap(({ definition }) => definition ?? []),
  );
  // Context is the short form of the explanations with its id, if there are any.
  const explained = answer.notes.flatMap(({ id, level }) => (level === 'explanation' ? id : []));
  const notes = answer.notes.filter(
    ({ id, level }) => level !== 'context' || !explained.includes(id),
  );
  return [...new Set([...notesOf({ notes }, 'context', 'explanation'), ...definitions])];
}

/** A column with the function that returns its cells. */
export interface ColumnOf<Row> extends Column {
  cell(row: Row): Cell;
}

/** Creates a table. */
export function createTable<Row>(
  title: string,
  columns: readonly ColumnOf<Row>[],
  rows: readonly Row[],
): Table {
  return {
    title,
    columns: columns.map(({ cell: _, ...column }) => column),
    rows: rows.map((row) => columns.map(({ cell }) => cell(row))),
  };
}

/** Returns a table with only some of its columns. */
export function selectColumns(table: Table, isKept: (column: Column) => boolean): Table {
  const kept = table.columns.map(isKept);
  return {
    title: table.title,
    columns: table.columns.filter((_, index) => kept[index]),
    rows: table.rows.map((cells) => cells.filter((_, index) => kept[index])),
  };
}

/** Returns for each column whether it is aligned as numbers. That includes settings whose levels are all numbers. */
export function numericColumns({ columns, rows }: Table): boolean[] {
  return columns.map(
    ({ type }, index) =>
      type === 'number' ||
      (type === 'name' && rows.every((cells) => typeof cells[index].value !== 'string')),
  );
}

/** Returns the head of a column on one line: "rounds (95 % CI)". */
export function headText({ label, hint }: Column): string {
  return hint === undefined ? label : `${label} (${hint})`;
}
