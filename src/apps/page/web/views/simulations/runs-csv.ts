import type { Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { OUTCOMES } from '../../../../../simulation/record/outcomes.ts';
import type { Cell } from '../../../../../simulation/storage/runs-csv.ts';
import { outcomeIn } from '../../../run-outcomes.ts';
import type { SimulationClient } from '../../calls/client.ts';
import { csv } from '../../charts/download.ts';

const PAGE = 10_000;

/** Selects runs of a simulation. An empty graph selects all graphs, and execution 0 all executions. */
export interface RunsPlace {
  readonly folder: string;
  readonly graph: string;
  readonly execution: number;
}

/** Requests the runs of a simulation page by page, and returns them in order. */
export async function allRuns(
  client: Pick<SimulationClient, 'listRuns'>,
  { folder, graph, execution }: RunsPlace,
  signal?: AbortSignal,
): Promise<Run[]> {
  const runs: Run[] = [];
  let pageToken = '';
  do {
    const request = { folder, graph, execution, pageSize: PAGE, pageToken };
    const page: { runs: Run[]; nextPageToken: string } = await client.listRuns(request, { signal });
    runs.push(...page.runs);
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
  return runs;
}

/** The columns in which runs of the same execution on the same graph differ; null: not known. */
const OWN_CELLS = new Map<string, (run: Run) => Cell>([
  ['run', ({ run }) => run],
  ['converged', ({ converged }) => converged],
  ['value', ({ value }) => value ?? null],
  ...OUTCOMES.map(({ name }) => [name, (run: Run) => outcomeIn(run, name)] as const),
]);

/** Returns the runs of several simulations as one CSV text, with the columns of all of them. */
export async function runsCsv(
  client: Pick<SimulationClient, 'listRuns' | 'getSimulation'>,
  places: readonly RunsPlace[],
): Promise<string> {
  const columns = new Set<string>();
  const listed: { run: Run; shared: ReadonlyMap<string, string> }[] = [];
  for (const place of places) {
    const runs = await allRuns(client, place);
    // Requested after the runs, so that it includes the execution of each of them.
    const details = await client.getSimulation({ folder: place.folder });
    for (const column of details.columns) columns.add(column);
    const cells = new Map(
      details.summaries.map((summary) => [
        keyOf(summary),
        new Map(details.columns.map((column, index) => [column, summary.cells[index]])),
      ]),
    );
    for (const run of runs) listed.push({ run, shared: cells.get(keyOf(run))! });
  }

  function* records(): Generator<Cell[]> {
    yield [...columns];
    for (const { run, shared } of listed) {
      yield Array.from(columns, (column) => {
        const own = OWN_CELLS.get(column);
        return own === undefined ? (shared.get(column) ?? null) : own(run);
      });
    }
  }
  return csv(records());
}

function keyOf({ graph, execution }: Pick<Run, 'graph' | 'execution'>): string {
  return `${execution} ${graph}`;
}
