/**
 * Defines `Answer`, the common result format of all analyses: a headline, tables and notes, as plain JSON. The
 * terminal, Markdown, LaTeX, reports and the web UI render it, and the library returns it.
 */
import { type Message, render, type Spelling } from '../../base/errors/index.ts';
import type { Interval } from '../../base/statistics/summary.ts';
import type { Priority } from '../../simulator/record/outcome-declaration.ts';
import { fitHeadline } from './headline.ts';
import type { NoteId } from './note-id.ts';
import { byPrecedence, ESSENTIAL, type Precedence } from './precedence.ts';

/** The answer to one question about a set of runs. */
export interface Answer {
  /** At most two sentences and, as commands spell settings, 45 words. Empty if the tables need no summary. */
  readonly headline: readonly string[];
  readonly tables: readonly Table[];
  readonly notes: readonly Note[];
}

/** A table of an answer. */
export interface Table {
  /** Empty if the table needs no title. */
  readonly title: string;
  readonly columns: readonly Column[];
  /** Each row has a cell for each column. */
  readonly rows: readonly (readonly Cell[])[];
  /** The ids of the columns that decide the question, the most important first. `arrangeTable` moves them to the front. */
  readonly deciding?: readonly string[];
  /** Set if the headline is about a later table, which `sortTables` then puts before this one. */
  readonly isSecondary?: true;
}

/** A column of a table. */
export interface Column {
  /** The name of an outcome or a setting as it appears in CSV files, or another name such as `rank` or `speed_up`. */
  readonly id: string;
  readonly label: string;
  /** Text shown in parentheses after the label, such as "95 % CI". */
  readonly hint?: string;
  /** The unit of `Cell.value` in this column, such as "ms". `Cell.text` may use another unit, such as seconds. */
  readonly unit?: string;
  /** Columns of type `name` identify the row. */
  readonly type: 'name' | 'text' | 'number';
  /**
   * When space is limited, columns are dropped in descending order of this number. Columns with priority 1 are never
   * dropped.
   */
  readonly priority: Priority;
  /** A sentence that defines the column's values. */
  readonly definition?: string;
}

/** A cell of a table. */
export interface Cell {
  /**
   * The unrounded value. Null if there is no value. Also null if the runs do not establish the value, for example if it
   * is only a lower bound; `text` then shows the number with a qualifier such as "≥".
   */
  readonly value: number | string | null;
  /** The 95 % confidence interval of the value, if it has one. */
  readonly interval?: Interval;
  /** The cell on one line: "144 ±4 ms". */
  readonly text: string;
  /** The cell on several lines, for narrow tables: first the value, then its interval and remarks. */
  readonly lines: readonly string[];
}

/** A remark that accompanies the headline and the tables of an answer. */
export interface Note {
  /**
   * The note's topic, such as `late` or `settings`. Several notes can share an id. The text of a note may change in any
   * release.
   */
  readonly id: string;
  /**
   * The role of the note:
   * - warning: something that could change the reader's decision
   * - context: non-default settings, units, or the evidence for a verdict
   * - finding: an additional conclusion, shown on request
   * - explanation: the complete settings, a definition, a method or a standing assumption, shown on request
   */
  readonly level: 'warning' | 'context' | 'finding' | 'explanation';
  readonly text: string;
}

/** A note that may refer to settings, which `createAnswer` spells. */
export interface DraftNote<Text extends Message = Message> extends Pick<Note, 'level'> {
  readonly id: NoteId;
  readonly text: Text;
  /** The name of the statistic that a conclusion is about. */
  readonly about?: string;
  /** Shorter wordings for a headline. If it takes one, `text` becomes a note. */
  readonly briefs?: readonly Message[];
}

/** A sentence that may go into the headline. */
export interface Conclusion extends DraftNote {
  readonly precedence: Precedence;
}

/** Stands for a sentence that does not apply. */
type Omitted = false | null | undefined;

function createNoteFactory(level: Note['level']) {
  return <Text extends Message>(
    id: NoteId,
    ...texts: readonly (Text | Omitted)[]
  ): DraftNote<Text>[] => texts.flatMap((text) => (text ? [{ id, level, text }] : []));
}

/** Note factories, one per level. Each returns a note for every text that is not falsy. */
export const warnings = createNoteFactory('warning');
export const context = createNoteFactory('context');
export const findings = createNoteFactory('finding');
export const explanations = createNoteFactory('explanation');

/** Marks conclusions as being about a statistic, whose column then comes first. */
export function about<Text extends Message>(
  name: string,
  notes: readonly DraftNote<Text>[],
): DraftNote<Text>[] {
  return notes.map((note) => ({ ...note, about: name }));
}

/** Turns notes into conclusions. */
export function withPrecedence(precedence: Precedence, notes: readonly DraftNote[]): Conclusion[] {
  return notes.map((note) => ({ ...note, precedence }));
}

/** Joins the wordings of one conclusion, the longest first, into one note. */
export function withBriefs(notes: readonly DraftNote[]): DraftNote[] {
  const briefs = notes.slice(1).map(({ text }) => text);
  return notes.slice(0, 1).map((note) => ({ ...note, briefs }));
}

/** A setting and its value count as a word each, however they are spelled, so that all interfaces give one headline. */
const spellForCount: Spelling = (named) =>
  typeof named === 'string'
    ? 'setting'
    : Object.values(named)
        .map((value) => (value === true ? 'setting' : 'setting value'))
        .join(' ');

/** What an answer has besides its conclusions. */
interface AnswerBody {
  readonly tables: readonly Table[];
  readonly notes: readonly DraftNote[];
}

/**
 * Creates an answer whose sentences name settings as `spell` does. Nothing else decides what a headline says.
 *
 * @param conclusions one sentence each. Those of the same precedence keep their order, and those that do not fit in the
 * headline become notes.
 * @param createBody is told which conclusions the headline uses
 */
export function createAnswer(
  conclusions: readonly Conclusion[],
  createBody: (used: readonly Conclusion[]) => AnswerBody,
  spell: Spelling,
): Answer {
  const ordered = conclusions.toSorted(byPrecedence);
  const eligible = ordered.filter(({ level }) => level !== 'explanation');
  const wordingsOf = ({ text, briefs = [] }: Conclusion) => [text, ...briefs];
  const headline = fitHeadline(
    eligible.map((conclusion) => ({
      wordings: wordingsOf(conclusion).map((wording) => render(wording, spellForCount)),
      isEssential: ESSENTIAL.includes(conclusion.precedence),
    })),
  ).map((index, at) => render(wordingsOf(eligible[at])[index], spell));
  const { tables, notes } = createBody(eligible.slice(0, headline.length));
  const rest = [...ordered, ...notes].map(({ id, level, text }) => ({
    id,
    level,
    text: render(text, spell),
  }));
  // If the same sentence is both a warning and an explanation, keep the warning, because explanations can be hidden.
  const distinct = [...Map.groupBy(rest, ({ text }) => text).values()].map(
    (duplicates) => duplicates.find(({ level }) => level !== 'explanation') ?? duplicates[0],
  );
  return { headline, tables, notes: distinct.filter(({ text }) => !headline.includes(text)) };
}

/** Returns the texts of the notes with the given levels, grouped in the order of `levels`. */
export function listNoteTexts<Text extends Message>(
  { notes }: { readonly notes: readonly Pick<DraftNote<Text>, 'level' | 'text'>[] },
  ...levels: Note['level'][]
): Text[] {
  return levels.flatMap((wanted) =>
    notes.filter(({ level }) => level === wanted).map(({ text }) => text),
  );
}

/** Returns all that explains the given tables: context notes, explanations and column definitions. */
export function buildCaption(answer: Answer, tables = answer.tables): string[] {
  const definitions = tables.flatMap(({ columns }) =>
    columns.flatMap(({ definition }) => definition ?? []),
  );
  // A context note is the short form of the explanations with the same id. Omit the context note if those explanations
  // are present.
  const explained = answer.notes.flatMap(({ id, level }) => (level === 'explanation' ? id : []));
  const notes = answer.notes.filter(
    ({ id, level }) => level !== 'context' || !explained.includes(id),
  );
  return [...new Set([...listNoteTexts({ notes }, 'context', 'explanation'), ...definitions])];
}

/** A column together with the function that computes its cell for a row. */
export interface ColumnSpec<Row> extends Column {
  cell(row: Row): Cell;
}

/** Creates a table. */
export function createTable<Row>(
  title: string,
  columns: readonly ColumnSpec<Row>[],
  rows: readonly Row[],
): Table {
  return {
    title,
    columns: columns.map(({ cell: _, ...column }) => column),
    rows: rows.map((row) => columns.map(({ cell }) => cell(row))),
  };
}

/** Returns a copy of the table with only the columns that pass `isKept`. */
export function selectColumns(table: Table, isKept: (column: Column) => boolean): Table {
  const kept = table.columns.map(isKept);
  return {
    ...table,
    columns: table.columns.filter((_, index) => kept[index]),
    rows: table.rows.map((cells) => cells.filter((_, index) => kept[index])),
  };
}

/**
 * Returns, for each column, whether it should be right-aligned. This applies to number columns, and to `name` columns
 * whose values are all numeric.
 */
export function numericColumns({ columns, rows }: Table): boolean[] {
  return columns.map(
    ({ type }, index) =>
      type === 'number' ||
      (type === 'name' && rows.every((cells) => typeof cells[index].value !== 'string')),
  );
}

/** Returns the header of a column on one line: "rounds (95 % CI)". */
export function headText({ label, hint }: Column): string {
  return hint === undefined ? label : `${label} (${hint})`;
}
