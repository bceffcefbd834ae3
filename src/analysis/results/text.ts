import { RUN_COLUMNS, runsCsvHeader, runsCsvLine } from '../../simulation/storage/index.ts';
import type { RunsTable } from './runs-table.ts';

/** Yields a table as the lines of a runs.csv. */
export async function* csvLines({ columns, rows }: RunsTable): AsyncGenerator<string> {
  const further = columns.map(({ name }) => name);
  let header = runsCsvHeader(further);
  for await (const row of rows) {
    // The header is not printed before the first row, so that an error in this row is the only output.
    yield header + runsCsvLine(row, further);
    header = '';
  }
  if (header !== '') yield header;
}

/** Yields a table as a JSON array with one object per line; unknown values are null. */
export async function* jsonLines({ columns, rows }: RunsTable): AsyncGenerator<string> {
  const names = [...RUN_COLUMNS, ...columns.map(({ name }) => name)];
  let before = '[\n';
  for await (const row of rows) {
    yield `${before}${JSON.stringify(Object.fromEntries(names.map((name) => [name, row[name] ?? null])))}`;
    before = ',\n';
  }
  yield before === '[\n' ? '[]\n' : '\n]\n';
}
