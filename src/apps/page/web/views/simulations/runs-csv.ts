import type { Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Cell, RunRow } from '../../../../../simulation/storage/runs-csv.ts';
import type { SimulationClient } from '../../calls/client.ts';
import { csv } from '../../charts/download.ts';
import { type RunsPlace, runPages } from './run-pages.ts';

type Parameter = 'factor' | 'prior_partner_factor' | 'weighting_param_a';
/** The columns that all runs of an execution on a graph share. */
type SharedColumn = 'simulation' | 'graph' | 'algorithm' | 'execution' | 'seed' | Parameter;

/** The columns in which runs of the same execution on the same graph differ; null: not known. */
const OWN_CELLS = new Map<string, (run: Run) => Cell>(
  Object.entries({
    run: ({ run }) => run,
    num_rounds: ({ rounds }) => rounds,
    converged: ({ converged }) => converged,
    value: ({ value }) => value ?? null,
    exchanges: ({ exchanges }) => exchanges?.toString() ?? null,
    useful: ({ useful }) => useful?.toString() ?? null,
    t50: ({ t50 }) => t50 ?? null,
    t90: ({ t90 }) => t90 ?? null,
    t99: ({ t99 }) => t99 ?? null,
    max_load: ({ maxLoad }) => maxLoad ?? null,
    messages: ({ messages }) => messages?.toString() ?? null,
    residue: ({ residue }) => residue ?? null,
    traffic: ({ traffic }) => traffic ?? null,
    t_last: ({ tLast }) => tLast ?? null,
    time50: ({ time50 }) => time50 ?? null,
    time90: ({ time90 }) => time90 ?? null,
    time99: ({ time99 }) => time99 ?? null,
    time100: ({ time100 }) => time100 ?? null,
    lost: ({ lost }) => lost?.toString() ?? null,
    reached: ({ reached }) => reached ?? null,
    sum_up: ({ sumUp }) => sumUp ?? null,
    sum_down: ({ sumDown }) => sumDown ?? null,
    sum_missing: ({ sumMissing }) => sumMissing ?? null,
  } satisfies Record<Exclude<keyof RunRow, SharedColumn>, (run: Run) => Cell>),
);

/** Returns the runs of several simulations as one CSV text, with the columns of all of them. */
export async function runsCsv(
  client: Pick<SimulationClient, 'listRuns' | 'getSimulation'>,
  places: readonly RunsPlace[],
): Promise<string> {
  const columns = new Set<string>();
  const listed: { run: Run; shared: ReadonlyMap<string, string> }[] = [];
  for (const place of places) {
    const runs: Run[] = [];
    for await (const page of runPages(client, place)) runs.push(...page);
    // Requested after the runs, so that it includes the execution of each of them.
    const told = await client.getSimulation({ folder: place.folder });
    for (const column of told.columns) columns.add(column);
    const cells = new Map(
      told.summaries.map((summary) => [
        keyOf(summary),
        new Map(told.columns.map((column, index) => [column, summary.cells[index]])),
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
