import type { Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { OUTCOMES, UNRESERVED } from '../../../../../simulator/record/outcomes.ts';
import { HISTOGRAM_COLUMN } from '../../../../../simulator/record/timed-outcomes.ts';
import type { Cell } from '../../../../../simulator/results/runs-csv.ts';
import { outcomeIn } from '../../../run-outcomes.ts';
import type { SimulationClient } from '../../calls/client.ts';
import { csv } from '../../charts/download.ts';

const PAGE_SIZE = 10_000;

/**
 * Selects runs of a simulation. If `graph` is the empty string, all graphs are selected. If `execution` is 0, all
 * executions are selected.
 */
export interface RunsPlace {
  readonly folder: string;
  readonly graph: string;
  readonly execution: number;
}

/** Requests the runs of a simulation page by page, and returns them in order. */
export async function fetchAllRuns(
  client: Pick<SimulationClient, 'listRuns'>,
  { folder, graph, execution }: RunsPlace,
  signal?: AbortSignal,
): Promise<Run[]> {
  const runs: Run[] = [];
  let pageToken = '';
  do {
    const request = { folder, graph, execution, pageSize: PAGE_SIZE, pageToken };
    const page: { runs: Run[]; nextPageToken: string } = await client.listRuns(request, { signal });
    runs.push(...page.runs);
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
  return runs;
}

type Accessors = ReadonlyMap<string, (run: Run) => Cell>;

/**
 * Accessors for the columns that vary between runs of the same execution on the same graph. An accessor returns null if
 * the value is unknown.
 */
const COMMON_CELLS: Accessors = new Map<string, (run: Run) => Cell>([
  ['run', ({ run }) => run],
  ['converged', ({ converged }) => converged],
  ['value', ({ value }) => value ?? null],
]);

const ROUNDS_CELLS: Accessors = new Map<string, (run: Run) => Cell>([
  ...COMMON_CELLS,
  ...OUTCOMES.filter(({ name, implied }) => implied || !UNRESERVED.includes(name)).map(
    ({ name, implied }) =>
      [name, (run: Run) => outcomeIn(run, name) ?? implied?.(implyingRow(run)) ?? null] as const,
  ),
]);

/** A column with an unreserved name is an outcome only if the runs have it. Otherwise, it may be a parameter. */
function listCells(runs: readonly Run[], isTimed = false): Accessors {
  const cells = new Map(isTimed ? COMMON_CELLS : ROUNDS_CELLS);
  if (isTimed) cells.set(HISTOGRAM_COLUMN, (run) => run.deliveryHistogram ?? null);
  for (const name of new Set(runs.flatMap(({ outcomes }) => Object.keys(outcomes))))
    if (!cells.has(name)) cells.set(name, (run) => run.outcomes[name] ?? null);
  return cells;
}

function implyingRow(run: Run) {
  return {
    converged: run.converged,
    exchanges: outcomeIn(run, 'exchanges'),
    t99: outcomeIn(run, 't99'),
    residue: outcomeIn(run, 'residue') ?? undefined,
    reached: outcomeIn(run, 'reached') ?? undefined,
  };
}

/**
 * Returns the runs of several simulations as one CSV string. The columns and cells match the output of the `gossip
 * results` command. A run that several places select is listed once.
 */
export async function runsCsv(
  client: Pick<SimulationClient, 'listRuns' | 'getSimulation'>,
  places: readonly RunsPlace[],
): Promise<string> {
  const stored = new Set<string>();
  const absent = new Map<string, string>();
  const listed: { run: Run; own: Accessors; shared: ReadonlyMap<string, string> }[] = [];
  const seen = new Set<string>();
  for (const place of places) {
    const runs = await fetchAllRuns(client, place);
    // Fetch the simulation's details after its runs, so that the details cover every execution that the fetched runs
    // belong to.
    const details = await client.getSimulation({ folder: place.folder });
    for (const column of details.columns) stored.add(column);
    for (const column of details.tidyColumns) absent.set(column.name, column.absent);
    const cells = new Map(
      details.summaries.map((summary) => [
        toExecutionKey(summary),
        new Map(details.tidyColumns.map(({ name }, index) => [name, summary.tidyCells[index]])),
      ]),
    );
    const own = listCells(runs, details.simulation?.isTimed);
    for (const run of runs) {
      const key = `${place.folder}/${run.run} ${toExecutionKey(run)}`;
      if (!seen.has(key)) listed.push({ run, own, shared: cells.get(toExecutionKey(run))! });
      seen.add(key);
    }
  }

  const columns = new Set([...stored, ...absent.keys()]);
  function* records(): Generator<Cell[]> {
    yield [...columns];
    for (const { run, own, shared } of listed) {
      yield Array.from(columns, (column) => {
        const getCell = own.get(column);
        return getCell === undefined ? (shared.get(column) ?? absent.get(column)!) : getCell(run);
      });
    }
  }
  return csv(records());
}

function toExecutionKey({ graph, execution }: Pick<Run, 'graph' | 'execution'>): string {
  return `${execution} ${graph}`;
}
