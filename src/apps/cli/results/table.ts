import {
  differingFields,
  type Fields,
  type RunsTable,
  type StoredSimulation,
  textOf,
} from '../../../analysis/results/index.ts';
import { visibleLine } from '../../../base/errors/index.ts';
import { type DescribedRow, RUN_COLUMNS } from '../../../simulation/storage/index.ts';
import { plainTable } from '../terminal/table.ts';

/** A listed simulation with the fields of its manifest. */
export type ListedSimulation = Omit<StoredSimulation, 'manifest'> & { readonly fields: Fields };

/** Formats simulations as a table. A column names the fields in which simulations with the same name differ. */
export function simulationsTable(simulations: readonly ListedSimulation[]): string {
  const head = ['simulation', 'id', 'algorithm', 'graphs', 'runs', 'seed', 'when'];
  const apart = differences(simulations);
  const isShown = apart.some((text) => text !== '');
  const rows = simulations.map(
    ({ name, id, algorithm, graphs, seed, timestamp, ...simulation }, index) =>
      [
        ...[name, id, algorithm],
        graphs.length === 1 ? graphs[0] : `${graphs.length} graphs`,
        `${simulation.finished} of ${simulation.runs ?? '?'}`,
        seed === null ? 'unknown' : String(seed),
        timestamp.replace(/^(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)$/, '$1 $2:$3:$4'),
        ...(isShown ? [apart[index]] : []),
      ].map(visibleLine),
  );
  return plainTable(isShown ? [...head, 'differs in'] : head, rows, [
    ...(['left', 'left', 'left', 'left', 'right', 'right', 'left', 'left'] as const),
  ]);
}

/**
 * Returns for each simulation the fields in which it differs from others with its name, such as "favor=inside". Leaves
 * out fields that it does not have.
 */
function differences(simulations: readonly ListedSimulation[]): string[] {
  const names = Map.groupBy(simulations, ({ name }) => name);
  const fields = new Map(
    [...names].map(([name, some]) => [name, differingFields(some.map((one) => one.fields))]),
  );
  return simulations.map((one) =>
    (fields.get(one.name) ?? [])
      .map((field) => [field, textOf(one.fields.get(field))])
      .filter(([, text]) => text !== '-')
      .map((part) => part.join('='))
      .join(' '),
  );
}

/** Maximum number of rows per table. The next table repeats the head. */
const ROWS = 1000;
const TEXTS: readonly string[] = ['simulation', 'graph', 'algorithm'];

/**
 * Formats runs as tables of at most 1,000 rows each, since the widths of columns are known only after all their rows.
 */
export async function* runTables({ telling, rows }: RunsTable): AsyncGenerator<string> {
  const columns = [...RUN_COLUMNS, ...telling.map(({ name }) => name)];
  let batch: DescribedRow[] = [];
  for await (const row of rows) {
    batch.push(row);
    if (batch.length < ROWS) continue;
    yield `${tableOf(batch, columns)}\n`;
    batch = [];
  }
  if (batch.length > 0) yield `${tableOf(batch, columns)}\n`;
}

/** Does the same as plainTable, but a hundred times faster, since there can be many rows. */
function tableOf(rows: readonly DescribedRow[], columns: readonly string[]): string {
  const cells = rows.map((row) => columns.map((column) => visibleLine(cell(row, column))));
  const words = columns.map((column) => column.split('_'));
  const height = Math.max(...words.map(({ length }) => length));
  const head = Array.from({ length: height }, (_, line) => words.map((parts) => parts[line] ?? ''));
  const lines = [...head, ...cells];
  const widths = columns.map((_, index) => Math.max(...lines.map((line) => line[index].length)));
  const rule = widths.map((width) => '─'.repeat(width));
  const aligned = (text: string, index: number) =>
    TEXTS.includes(columns[index]) ? text.padEnd(widths[index]) : text.padStart(widths[index]);
  return [...head, rule, ...cells].map((line) => line.map(aligned).join('  ').trimEnd()).join('\n');
}

function cell(row: DescribedRow, column: string): string {
  const value = row[column] ?? null;
  if (value === null) return column === 'seed' ? 'unknown' : '-';
  return typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value);
}
