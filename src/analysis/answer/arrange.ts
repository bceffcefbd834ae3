/** Arranges tables for reading. An answer itself keeps the order of its rows and columns, on which programs rely. */
import { type Answer, type Column, headText, type Table } from './answer.ts';
import { textCell } from './format.ts';

/** The width that a table may take if nothing else limits it, in characters. */
export const TABLE_WIDTH = 120;
/** The space between two columns, in characters. */
const GAP = 2;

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
 * Puts the deciding outcomes first. If the table is wider than `width` characters, and would fit with a row for each
 * outcome, transposes it.
 */
export function arrangeTable(table: Table, width = TABLE_WIDTH): ArrangedTable {
  const ordered = putDecidingFirst(table);
  const outcomes = table.columns.filter(({ type }) => type !== 'name');
  if (table.rows.length >= outcomes.length || measureWidth(ordered) <= width) return ordered;
  const transposed = transpose(ordered);
  return measureWidth(transposed) <= width ? transposed : ordered;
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
