import type { Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { SimulationClient } from '../../calls/client.ts';

const PAGE = 10_000;

/** Selects runs of a simulation. An empty graph selects all graphs, and execution 0 all executions. */
export interface RunsPlace {
  readonly folder: string;
  readonly graph: string;
  readonly execution: number;
}

/** Requests the runs of a simulation page by page, in order. */
export async function* runPages(
  client: Pick<SimulationClient, 'listRuns'>,
  { folder, graph, execution }: RunsPlace,
  signal?: AbortSignal,
): AsyncGenerator<Run[]> {
  let pageToken = '';
  do {
    const asked = { folder, graph, execution, pageSize: PAGE, pageToken };
    const page: { runs: Run[]; nextPageToken: string } = await client.listRuns(asked, { signal });
    yield page.runs;
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
}
