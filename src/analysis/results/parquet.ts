import { fileWriter, parquetWriteRows } from 'hyparquet-writer';
import type { Column } from '../../simulator/index.ts';
import { OUTCOMES, type OutcomeName } from '../../simulator/record/outcomes.ts';
import type { Cell, RunRow } from '../../simulator/results/index.ts';
import type { RunsTable } from './runs-table.ts';

type Type = 'STRING' | 'BOOLEAN' | 'DOUBLE' | 'INT64';

/**
 * The Parquet types of the columns in runs.csv that are not outcomes. Integers have 64 bits, because seeds go up to
 * 2^53.
 */
const ROW_TYPES: Readonly<Record<Exclude<keyof RunRow, OutcomeName>, Type>> = {
  simulation: 'STRING',
  graph: 'STRING',
  algorithm: 'STRING',
  factor: 'DOUBLE',
  prior_partner_factor: 'DOUBLE',
  weighting_param_a: 'DOUBLE',
  execution: 'INT64',
  run: 'INT64',
  seed: 'INT64',
  converged: 'BOOLEAN',
  value: 'DOUBLE',
  delivery_histogram: 'STRING',
};
const TYPES: Readonly<Record<Column['type'], Type>> = {
  text: 'STRING',
  integer: 'INT64',
  number: 'DOUBLE',
};

/** A column and its type. */
export interface TypedColumn {
  readonly name: string;
  readonly type: Type;
}

/** Number of rows per Parquet row group. A group is kept in memory until it is written. */
const ROW_GROUP = 10_000;

/** Writes a table as a Parquet file with the columns of runs.csv; unknown values are null. */
export async function writeParquet(
  path: string,
  { first, columns, rows }: RunsTable,
): Promise<void> {
  const types: Readonly<Record<string, Type>> = {
    ...ROW_TYPES,
    ...Object.fromEntries(OUTCOMES.map(({ name, type }) => [name, TYPES[type]])),
  };
  const typed = [
    ...first.map((name) => ({ name, type: types[name] })),
    ...columns.map(({ name, type }) => ({ name, type: TYPES[type] })),
  ];
  await writeParquetRows(path, typed, rows);
}

/** Writes rows as a Parquet file with these columns; missing values are null. */
export async function writeParquetRows(
  path: string,
  columns: readonly TypedColumn[],
  rows: AsyncIterable<Readonly<Record<string, Cell | undefined>>>,
): Promise<void> {
  await parquetWriteRows({
    writer: fileWriter(path),
    rows: encoded(rows, columns),
    columns: [...columns],
    rowGroupSize: ROW_GROUP,
    createdBy: 'gossip',
  });
}

async function* encoded(
  rows: AsyncIterable<Readonly<Record<string, Cell | undefined>>>,
  columns: readonly TypedColumn[],
) {
  for await (const row of rows) {
    yield Object.fromEntries(
      columns.map(({ name, type }) => [name, encodedCell(row[name] ?? null, type)]),
    );
  }
}

function encodedCell(cell: Cell, type: Type): Cell | bigint {
  if (cell === null) return null;
  if (type === 'INT64') return BigInt(Number(cell));
  return type === 'STRING' ? String(cell) : cell;
}
