/** Arranges tables for reading. An answer itself keeps the order of its rows and columns, on which programs rely. */
import {
  type Answer,
  buildCaption,
  type Column,
  headText,
  selectColumns,
  type Table,
} from './answer.ts';
import { EMPTY_CELL, showsInterval, textCell, withMargin } from './format.ts';

/** The width that a table may take if nothing else limits it, in characters. */
export const TABLE_WIDTH = 120;
/** The space between two columns, in characters. */
const GAP = 2;
/** With more rows than this, a table or a chart is set densely, so that it still fits one screen or page. */
export const MANY_ROWS = 12;
/** On a page, a text with more characters than this wraps before its table has to scroll. */
export const MAX_UNWRAPPED_LENGTH = 18;
/** Announces intervals, in parentheses after a column's label or a table's title. */
const INTERVAL_HINT = '95 % CI';

/** A table as people see it. */
export interface ArrangedTable extends Table {
  /** Set only if the table is transposed: for each row, the column that it shows. */
  readonly transposed?: readonly Column[];
}

/** Returns the tables of an answer in the order in which to show them. */
export function sortTables({ tables }: Answer): Table[] {
  return tables.toSorted((a, b) => Number(a.isSecondary ?? false) - Number(b.isSecondary ?? false));
}

/**
 * Leaves out what is empty, and puts the deciding outcomes first. If the table is wider than `width` characters, and
 * would fit with a row for each outcome, transposes it.
 */
export function arrangeTable(table: Table, width = TABLE_WIDTH): ArrangedTable {
  const ordered = putDecidingFirst(omitEmpty(table));
  const outcomes = ordered.columns.filter(({ type }) => type !== 'name');
  if (table.rows.length >= outcomes.length || measureWidth(ordered) <= width) return ordered;
  const transposed = transpose(ordered);
  return measureWidth(transposed) <= width ? transposed : ordered;
}

/** Leaves out the columns that have only dashes, and the announcement of intervals wherever none is printed. */
export function omitEmpty(table: Table): Table {
  const { title, rows } = table;
  const cellsOf = (index: number) => rows.map((cells) => cells[index]);
  const columns = table.columns.map((column, index) =>
    column.hint === INTERVAL_HINT && !cellsOf(index).some(showsInterval)
      ? { ...column, hint: undefined }
      : column,
  );
  // A cell without a value can still say something, such as "not reached" or a lower bound.
  const empty = columns.filter(
    (_, index) => rows.length > 0 && cellsOf(index).every(({ text }) => text === EMPTY_CELL.text),
  );
  return selectColumns(
    { ...table, title: hasIntervals(table) ? title : bareTitle(table), columns },
    (column) => !empty.includes(column),
  );
}

/** Whether any cell of a table prints a confidence interval. */
export function hasIntervals({ rows }: Table): boolean {
  return rows.some((cells) => cells.some(showsInterval));
}

/** Returns the title of a table without its announcement of intervals. */
export function bareTitle({ title }: Table): string {
  const suffix = ` (${INTERVAL_HINT})`;
  return title.endsWith(suffix) ? title.slice(0, -suffix.length) : title;
}

/** Returns the settings, methods and definitions that go with the given tables, as people see them. */
export function explainTables(answer: Answer, tables: readonly Table[] = answer.tables): string[] {
  return buildCaption(answer, tables.map(omitEmpty));
}

/** Drops the least important columns until the table fits. Those with a priority up to `keptPriority` stay. */
export function dropColumns(
  table: Table,
  fits: (table: Table) => boolean,
  keptPriority = 1,
): Table {
  const dispensable = table.columns
    .filter(({ priority }) => priority > keptPriority)
    .sort((a, b) => a.priority - b.priority);
  let kept = table;
  while (dispensable.length > 0 && !fits(kept)) {
    const dropped = dispensable.pop();
    kept = selectColumns(kept, (column) => column !== dropped);
  }
  return kept;
}

/** Narrows a long table that keeps one line per row: shortens its intervals, then drops columns. */
export function condenseTable(
  table: Table,
  fits: (table: Table) => boolean,
  keptPriority = 1,
): Table {
  // Whether a difference is significant also shows in the interval of the speed-up, so the p-value can go early.
  const columns = table.columns.map(
    (column): Column => (column.id === 'p_adjusted' ? { ...column, priority: 4 } : column),
  );
  const rows = table.rows.map((cells) => cells.map(withMargin));
  return dropColumns({ ...table, columns, rows }, fits, keptPriority);
}

function putDecidingFirst({ title, columns, rows, deciding = [] }: Table): Table {
  const lastName = columns.findLastIndex(({ type }) => type === 'name');
  const positionOf = (index: number) => {
    if (index <= lastName) return -1;
    const position = deciding.indexOf(columns[index].id);
    return position < 0 ? deciding.length : position;
  };
  const order = [...columns.keys()].sort((a, b) => positionOf(a) - positionOf(b));
  return {
    title,
    // A narrow terminal must not drop the column that the headline is about.
    columns: order.map((index) =>
      positionOf(index) === 0 && deciding.length > 0
        ? { ...columns[index], priority: 1 }
        : columns[index],
    ),
    rows: rows.map((cells) => order.map((index) => cells[index])),
  };
}

/** The first column of names becomes the header. Any others become the first rows. */
function transpose({ title, columns, rows }: Table): ArrangedTable {
  const head = columns.findIndex(({ type }) => type === 'name');
  const others = [...columns.keys()].filter((index) => index !== head);
  const labels = rows.map((cells) => (head < 0 ? 'value' : cells[head].text));
  return {
    title,
    columns: [
      {
        id: 'outcome',
        label: head < 0 ? 'outcome' : columns[head].label,
        type: 'name',
        priority: 1,
      },
      ...labels.map((label): Column => ({ id: label, label, type: 'number', priority: 1 })),
    ],
    rows: others.map((index) => [
      textCell(headText(columns[index])),
      ...rows.map((cells) => cells[index]),
    ]),
    transposed: others.map((index) => columns[index]),
  };
}

function measureWidth({ columns, rows }: Table): number {
  const widths = columns.map((column, index) =>
    Math.max(headText(column).length, ...rows.map((cells) => cells[index].text.length)),
  );
  return widths.reduce((sum, width) => sum + GAP + width);
}
