import pMap from 'p-map';
import type { Storage } from '../../storage/index.ts';
import { type Manifest, runsPerBlockOf } from '../manifests/index.ts';
import {
  executionAt,
  indexOfRun,
  intersectParts,
  type Part,
  partOfAllRuns,
  type SimulationPlan,
  sizeOfPart,
} from '../plan/index.ts';
import {
  guardedField,
  type PartialRunRow,
  type RunRow,
  runsCsv,
  runsCsvKey,
} from '../results/index.ts';
import {
  type Cells,
  type Column,
  describeRuns,
  listLeadingColumns,
  resolveRowForm,
} from './describe-runs.ts';
import { recordedExecution, runPlaceAt } from './recorded-execution.ts';
import { createRecorder, readStoredRows } from './recorder.ts';
import { tidyRow, tidyRuns } from './tidy-runs.ts';

/** Number of concurrent row lookups. */
const CONCURRENT_LOOKUPS = 16;

/**
 * Writes the objects that also depend on other workers' rows: runs.csv, and the averages of executions that are split
 * between workers. Call it after all runs in `part` have finished.
 *
 * If some of an object's rows are still missing, the object is skipped, and the worker that finishes last writes it.
 * Two workers that finish at the same time write identical bytes.
 *
 * @param rows the rows by run index; other workers' rows are added as they are found
 */
export async function writeSharedObjects(
  plan: SimulationPlan,
  manifest: Manifest,
  part: Part,
  rows: RunRow[],
  storage: Storage,
): Promise<void> {
  const { repetitions } = plan.spec;
  const executions = new Set(
    [part.first, part.end - 1].map((run) => Math.floor(run / repetitions)),
  );
  for (const execution of executions) {
    const runs = { first: execution * repetitions, end: (execution + 1) * repetitions };
    if (sizeOfPart(intersectParts(runs, part)) === repetitions) continue;
    if (!(await findRows(plan, runs, rows, storage, manifest))) continue;
    await writeAverage(plan, manifest, execution, rows, storage);
  }
  if (!(await findRows(plan, partOfAllRuns(plan), rows, storage, manifest))) return;
  await storage.put(runsCsvKey(plan.folder), formatStoredCsv(manifest, rows), {
    contentType: 'text/csv',
  });
}

/**
 * Returns the text of a simulation's runs.csv. With a manifest of format 1, it has only the columns of the rows, and
 * none that describe the simulation.
 */
export function formatStoredCsv(manifest: Manifest, rows: readonly RunRow[]): string {
  if (manifest.format === 1) return runsCsv(rows);
  const { stored, cellsOf } = describeRuns(manifest);
  return runsCsv(rows, stored, ({ graph, execution }) => cellsOf(graph, execution));
}

/**
 * Returns the rows of several simulations as one tidy CSV table for export. Strings are escaped so that spreadsheets do
 * not evaluate them as formulas.
 *
 * @param graphColumns additional columns, and a function that returns their cells for the graph (by name) of a run
 */
export function formatExportCsv(
  simulations: readonly { readonly manifest: Manifest; readonly rows: readonly RunRow[] }[],
  graphColumns: { readonly columns: readonly string[]; cellsOn(graph: string, run: number): Cells },
): string {
  const manifests = simulations.map(({ manifest }) => manifest);
  const { described, appended, cellsOf } = tidyRuns(manifests, graphColumns.columns);
  let simulation = 0;
  function* all(): Generator<PartialRunRow> {
    for (; simulation < simulations.length; simulation++) {
      for (const row of simulations[simulation].rows) yield tidyRow(row);
    }
  }
  const columnNames = (columns: readonly Column[]) => columns.map(({ name }) => name);
  const cellsOfRow = ({ graph, execution, run }: PartialRunRow) => {
    const cells = cellsOf(simulation, graph, execution);
    return graphColumns.columns.length === 0
      ? cells
      : { ...cells, ...graphColumns.cellsOn(graph, run) };
  };
  const names = [
    ...listLeadingColumns(manifests),
    ...columnNames(described),
    ...graphColumns.columns,
    ...columnNames(appended),
  ];
  return runsCsv(all(), names, cellsOfRow, guardedField);
}

/**
 * Writes the average over the runs of an execution. `execution` is a 0-based index across all graphs. Does nothing if
 * runs are stored in blocks.
 */
export async function writeAverage(
  plan: SimulationPlan,
  manifest: Manifest,
  execution: number,
  rows: readonly RunRow[],
  storage: Storage,
): Promise<void> {
  if (runsPerBlockOf(manifest) !== null) return;
  const { repetitions } = plan.spec;
  const { graph, number } = executionAt(plan, execution * repetitions);
  const recorder = createRecorder(storage, recordedExecution(plan, manifest, graph, number));
  await recorder.average(rows.slice(execution * repetitions, (execution + 1) * repetitions));
}

/** Checks whether all rows of these runs exist. Adds the rows that it reads to `rows`. */
async function findRows(
  plan: SimulationPlan,
  runs: Part,
  rows: RunRow[],
  storage: Storage,
  manifest: Manifest,
): Promise<boolean> {
  const size = runsPerBlockOf(manifest);
  const form = resolveRowForm(manifest);
  let all = true;
  function* missing() {
    for (const run of coarseToFine(runs)) {
      if (!all) return;
      if (rows[run] === undefined) yield run;
    }
  }
  async function find(run: number) {
    const found = await readStoredRows(storage, runPlaceAt(plan, run), size, form);
    if (found.length === 0) all = false;
    for (const row of found) rows[indexOfRun(plan, row)] = row;
  }
  await pMap(missing(), find, { concurrency: CONCURRENT_LOOKUPS });
  return all;
}

/**
 * Yields all run indices of a range, from coarse to fine: first indices that are far apart, then the indices in
 * between. Each worker executes its runs in order, so unfinished runs form contiguous gaps. Searching from coarse to
 * fine finds such a gap quickly.
 */
export function* coarseToFine(part: Part): Generator<number> {
  const size = sizeOfPart(part);
  // Every positive integer is an odd multiple of exactly one power of two, so each index is yielded once.
  for (let step = 2 ** Math.floor(Math.log2(size || 1)); step >= 1; step /= 2) {
    for (let number = step; number <= size; number += 2 * step) yield part.first + number - 1;
  }
}
