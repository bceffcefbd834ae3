import { inputError } from '../../base/errors/index.ts';
import { type Measures, measureBy } from '../../graph/measures/index.ts';
import { type DescribedRow, RUN_COLUMNS, type Storage } from '../../simulation/storage/index.ts';
import { graphOf } from './graphs.ts';
import type { RunsTable } from './runs-table.ts';
import type { StoredSimulation } from './simulations.ts';

/**
 * Adds a column for each measure of the run's graph to a table. Graphs are read from the results, or else from the
 * files in the manifest. Runs of the published system have no measures.
 *
 * @param notice is called once per graph with remarks on its measures, for example that they are estimates
 * @throws GossipError `input` if a column already has the name of a measure; the rows throw it if a graph is missing
 */
export function withMeasures(
  table: RunsTable,
  storage: Storage,
  simulations: readonly StoredSimulation[],
  measures: Measures,
  { jobs, notice }: { readonly jobs: number; readonly notice: (text: string) => void },
): RunsTable {
  const names = Object.keys(measures);
  const there = [...RUN_COLUMNS, ...table.columns.map(({ name }) => name)];
  const double = names.find((name) => there.includes(name));
  if (double !== undefined)
    throw inputError(`these runs already have a column ${double}; rename the measure`);
  const known = new Map<string, Promise<Readonly<Record<string, number | null>>>>();
  /** Measures a graph, which is identified by its name and the first digits of its hash, as in the rows. */
  async function measure(graphName: string, hash: string) {
    for (const { folder, manifest } of simulations) {
      const index =
        manifest?.graphs.findIndex(
          ({ name, sha256 }) => name === graphName && sha256.startsWith(hash),
        ) ?? -1;
      if (manifest === null || index === -1) continue;
      const { graph } = await graphOf(storage, folder, manifest, index);
      const options = { seed: manifest.seed, jobs };
      const { findings, remarks } = await measureBy(graph, options, measures);
      for (const remark of remarks) notice(`${graphName}: ${remark}`);
      return Object.fromEntries([...findings].map(([name, { value }]) => [name, value]));
    }
    return {};
  }
  async function* rows(): AsyncGenerator<DescribedRow> {
    for await (const row of table.rows) {
      const { graph, graph_hash: hash } = row;
      if (typeof hash !== 'string') {
        yield row;
        continue;
      }
      const key = `${graph} ${hash}`;
      if (!known.has(key)) known.set(key, measure(graph, hash));
      yield { ...row, ...(await known.get(key)) };
    }
  }
  const columns = names.map((name) => ({ name, type: 'number' as const }));
  return {
    columns: [...table.columns, ...columns],
    telling: [...table.telling, ...columns],
    rows: rows(),
  };
}
