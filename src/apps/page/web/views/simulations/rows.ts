import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { textsOf } from './facets.ts';

/** The columns that sort the list. */
export const COLUMNS = ['name', 'algorithm', 'graphs', 'seed', 'runs', 'began'] as const;

export type Column = (typeof COLUMNS)[number];

/** A sort order. */
export interface Sort {
  readonly column: Column;
  readonly isDescending: boolean;
}

/** The fields that the list filters and sorts by. */
type Row = Pick<
  Simulation,
  'folder' | 'name' | 'algorithm' | 'graphs' | 'seed' | 'finished' | 'timestamp' | 'fields'
>;

const NEWEST_FIRST: Sort = { column: 'began', isDescending: true };

/** Parses the sort order in a URL, such as "name" or "-began". The default is newest first. */
export function parseSort(text: string | null): Sort {
  const [, minus, name] = /^(-?)(.*)$/s.exec(text ?? '')!;
  const column = COLUMNS.find((known) => known === name);
  return column === undefined ? NEWEST_FIRST : { column, isDescending: minus === '-' };
}

/** Formats a sort order for the URL, the inverse of parseSort. The default order is an empty text. */
export function sortParam({ column, isDescending }: Sort): string {
  const isUsual = column === NEWEST_FIRST.column && isDescending === NEWEST_FIRST.isDescending;
  return isUsual ? '' : `${isDescending ? '-' : ''}${column}`;
}

/** Returns the order after a click on a column. A second click reverses it. Dates and counts start with the highest. */
export function sortBy(column: Column, before: Sort): Sort {
  if (before.column === column) return { column, isDescending: !before.isDescending };
  return { column, isDescending: column === 'began' || column === 'runs' };
}

/**
 * Returns the rows in which each word of the filter occurs in the name, algorithm, graphs or seed, ignoring case. A word such
 * as "schedule=random" selects rows with this value in this field.
 */
export function filtered<T extends Row>(rows: readonly T[], filter: string): readonly T[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return rows;
  return rows.filter((row) => {
    const { name, folder, algorithm, graphs, seed } = row;
    const texts = [name, folder, algorithm, ...graphs, `${seed ?? ''}`];
    const lower = texts.map((text) => text.toLowerCase());
    return words.every((word) => {
      const [field, ...value] = word.split('=');
      return value.length === 0
        ? lower.some((text) => text.includes(word))
        : textsOf(row, field).some((text) => text.toLowerCase() === value.join('='));
    });
  });
}

/** Returns the rows in a sort order; rows with equal keys are sorted by folder. */
export function sorted<T extends Row>(rows: readonly T[], { column, isDescending }: Sort): T[] {
  const direction = isDescending ? -1 : 1;
  return rows
    .map((row) => ({ row, key: keyOf(row, column) }))
    .sort((a, b) => direction * compare(a.key, b.key) || compare(a.row.folder, b.row.folder))
    .map(({ row }) => row);
}

function keyOf(row: Row, column: Column): string | number | bigint {
  switch (column) {
    case 'seed':
      return row.seed ?? -1;
    case 'runs':
      return row.finished;
    case 'began':
      return row.timestamp;
    case 'graphs':
      return row.graphs.join(' ');
    default:
      return row[column];
  }
}

function compare(a: string | number | bigint, b: string | number | bigint): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
