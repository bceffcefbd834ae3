import { describeRuns } from '../../simulator/index.ts';
import { SWEEPS } from '../../simulator/model/settings.ts';
import { CONNECTION_COLUMNS } from '../../simulator/record/describe-runs.ts';
import type { Cell } from '../../simulator/results/index.ts';
import { NONE } from '../compare/data/distinguish/fields.ts';
import type { StoredSimulation } from './simulations.ts';

/** Maps each field of a simulation to the distinct values that the field has across the simulation's runs. */
type Fields = ReadonlyMap<string, readonly Cell[]>;

/**
 * Fields that are not collected. Each either differs only when another field differs too, or is already shown in the
 * list of simulations.
 */
const IMPLIED = ['id', 'version', 'nodes', 'edges'];
/** Maximum number of executions whose fields are collected. A parameter sweep can have very many. */
const MAX_EXECUTIONS = 1000;

/** Collects the fields of a simulation. The result is empty if the simulation has no manifest. */
export function collectFields({ manifest }: Pick<StoredSimulation, 'manifest'>): Fields {
  const fields = new Map<string, Cell[]>();
  if (manifest === null) return fields;
  const { columns, cellsOf } = describeRuns(manifest);
  const add = (name: string, value: Cell) => {
    const values = fields.get(name) ?? [];
    fields.set(name, values);
    if (!values.includes(value)) values.push(value);
  };
  for (const [index, parameters] of manifest.executions.slice(0, MAX_EXECUTIONS).entries()) {
    for (const name of SWEEPS) {
      const value = parameters[name];
      // Skip non-numeric values here, because they are collected from a separate column below.
      add(name, typeof value === 'number' ? value : null);
    }
    const cells = cellsOf(manifest.graphs[0]?.name ?? '', index + 1);
    for (const { name } of columns) {
      if (!IMPLIED.includes(name) && name !== 'graph_hash') add(name, cells[name]);
    }
  }
  // These counts differ between graphs, so use their sum for the simulation.
  for (const column of CONNECTION_COLUMNS.filter((name) => fields.has(name))) {
    const counts = manifest.graphs.map(({ name }) => Number(cellsOf(name, 1)[column]));
    fields.set(column, [counts.reduce((sum, count) => sum + count, 0)]);
  }
  for (const { name, sha256 } of manifest.graphs) add(`graph ${name}`, sha256.slice(0, 8));
  return fields;
}

/** Formats the values of each field, such as "1.5, 3". */
export function formatFields(fields: Fields): Record<string, string> {
  const format = (values: readonly Cell[]) =>
    values.map((value) => value ?? NONE).join(', ') || NONE;
  return Object.fromEntries(Array.from(fields, ([name, values]) => [name, format(values)]));
}
