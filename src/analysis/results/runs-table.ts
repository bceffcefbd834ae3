import { type Column, describeRuns, mergeColumns } from '../../simulation/index.ts';
import type { DescribedRow, Storage } from '../../simulation/storage/index.ts';
import { readRows } from './rows.ts';
import type { StoredSimulation } from './simulations.ts';
import { differingFields, fieldsOf } from './tell-apart.ts';

/** The runs of several simulations as one table. */
export interface RunsTable {
  /** The columns after RUN_COLUMNS, from all of the simulations. */
  readonly columns: readonly Column[];
  /** The columns in which the runs differ. */
  readonly telling: readonly Column[];
  readonly rows: AsyncIterable<DescribedRow>;
}

/**
 * Returns the finished runs of several simulations, in their order. For runs of the published system, the columns that
 * describe simulations are empty.
 *
 * @param graphs names of the graphs to read; null: all
 */
export function runsTable(
  storage: Storage,
  simulations: readonly StoredSimulation[],
  graphs: readonly string[] | null,
): RunsTable {
  const descriptions = simulations.map(({ manifest }) => manifest && describeRuns(manifest));
  const columns = mergeColumns(descriptions.map((one) => one?.columns ?? []));
  async function* rows(): AsyncGenerator<DescribedRow> {
    for (const [index, simulation] of simulations.entries()) {
      for await (const row of readRows(storage, simulation, graphs)) {
        yield { ...row, ...descriptions[index]?.cellsOf(row.graph, row.execution) };
      }
    }
  }
  return { columns, telling: tellingColumns(columns, simulations), rows: rows() };
}

/** Returns the columns in which the runs of these simulations differ, except for differences that graph names show. */
function tellingColumns(
  columns: readonly Column[],
  simulations: readonly StoredSimulation[],
): Column[] {
  const fields = simulations.map(fieldsOf);
  const differing = differingFields(fields);
  const isSwept = (name: string) => fields.some((one) => (one.get(name)?.length ?? 0) > 1);
  return columns.filter(({ name }) =>
    name === 'graph_hash'
      ? differing.some((field) => field.startsWith('graph '))
      : differing.includes(name) || isSwept(name),
  );
}
