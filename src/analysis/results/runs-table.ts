import { inputError, type Message } from '../../base/errors/index.ts';
import { type Measures, measureBy } from '../../graph/measures/index.ts';
import {
  type Column,
  describeRuns,
  listLeadingColumns,
  mergeColumns,
} from '../../simulator/index.ts';
import { runGraphsOf, timedKindOf } from '../../simulator/manifests/manifest.ts';
import { drawRunGraph } from '../../simulator/model/time/run-graph.ts';
import { withAllEdges } from '../../simulator/networks/nodes-graph.ts';
import { listRunOutcomes } from '../../simulator/record/create-record.ts';
import { CONNECTION_COLUMNS, LIVE_COLUMNS } from '../../simulator/record/describe-runs.ts';
import {
  hasOutcome,
  OUTCOME,
  preferredOutcome,
  TIMED_OUTCOME_LIST,
} from '../../simulator/record/outcomes.ts';
import type { TidyRuns } from '../../simulator/record/tidy-runs.ts';
import {
  type DescribedRow,
  guardedField,
  RUN_COLUMNS,
  runsCsvHeader,
  runsCsvLine,
} from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import { differingFields } from '../compare/data/distinguish/fields.ts';
import { collectFields, formatFields } from './fields.ts';
import { loadManifestGraph } from './graphs.ts';
import { readRows } from './rows.ts';
import type { StoredSimulation } from './simulations.ts';

/** The runs of several simulations as one table. */
export interface RunsTable {
  /** The leading columns: the subset of `RUN_COLUMNS` that the simulations have. */
  readonly first: readonly string[];
  /** The remaining columns, merged from all the simulations. */
  readonly columns: readonly Column[];
  /**
   * The additional columns to show in a human-readable table. These are the main outcomes of timed runs, and the
   * settings in which the runs differ. Columns that identify live runs, or that record changes to disconnected graphs,
   * are also included.
   */
  readonly distinguishing: readonly Column[];
  readonly rows: AsyncIterable<DescribedRow>;
}

/** The timed outcomes that a human-readable table shows. */
const SHOWN_TIMED_OUTCOMES = TIMED_OUTCOME_LIST.filter(
  ({ name, priority = 4 }) => priority <= 2 || name === 'is_late',
).map(({ name }) => name);

/**
 * Returns the finished runs of several simulations as one table, in the order of the simulations. Unless `tidy` is
 * given, a cell is empty if its simulation does not have that setting.
 *
 * @param graphs names of the graphs to read, or null for all graphs
 * @param tidy if given, produces the cells of each row. Its extra columns are not added to `columns`, so the caller
 * must add them.
 */
export function runsTable(
  storage: Storage,
  simulations: readonly StoredSimulation[],
  graphs: readonly string[] | null,
  tidy?: TidyRuns,
): RunsTable {
  const descriptions = simulations.map(({ manifest }) => manifest && describeRuns(manifest));
  const columns = mergeColumns(descriptions.map((description) => description?.columns ?? []));
  async function* rows(): AsyncGenerator<DescribedRow> {
    for (const [index, simulation] of simulations.entries()) {
      for await (const row of readRows(storage, simulation, graphs)) {
        const { graph, execution } = row;
        yield tidy === undefined
          ? { ...row, ...descriptions[index]?.cellsOf(graph, execution) }
          : Object.assign(tidy.rowOf(row), tidy.cellsOf(index, graph, execution));
      }
    }
  }
  const outcomes = new Set(
    simulations
      .flatMap(({ manifest }) =>
        manifest
          ? listRunOutcomes(manifest).filter(({ name }) =>
              hasOutcome({ timedKind: timedKindOf(manifest) }, name),
            )
          : [],
      )
      .map(({ name }) => name),
  );
  const kinds = simulations
    .map(({ manifest }) => ({ timedKind: timedKindOf(manifest) }))
    .filter(({ timedKind }) => timedKind);
  const shown = SHOWN_TIMED_OUTCOMES.filter(
    (name) => outcomes.has(name) && preferredOutcome(kinds, name) === name,
  );
  const displayColumns = [
    ...shown.map((name) => ({ name, type: OUTCOME[name].type })),
    ...findDistinguishingColumns(columns, simulations),
  ];
  const first = listLeadingColumns(simulations.map(({ manifest }) => manifest));
  return { first, columns, distinguishing: displayColumns, rows: rows() };
}

/**
 * Returns the columns in which the runs of these simulations differ. The graph hash is included only if graphs with the
 * same name have different content.
 */
function findDistinguishingColumns(
  columns: readonly Column[],
  simulations: readonly StoredSimulation[],
): Column[] {
  const fields = simulations.map(collectFields);
  const differing = differingFields(fields.map((values) => ({ fields: formatFields(values) })));
  const isSwept = (name: string) =>
    fields.some((simulationFields) => (simulationFields.get(name)?.length ?? 0) > 1);
  const hasLive = simulations.some(({ manifest }) => manifest?.spec.live);
  const always = [...CONNECTION_COLUMNS, ...(hasLive ? LIVE_COLUMNS : [])];
  return columns.filter(({ name }) =>
    name === 'graph_hash'
      ? differing.some((field) => field.startsWith('graph '))
      : differing.includes(name) || isSwept(name) || always.includes(name),
  );
}

/**
 * Adds one column per graph measure to a table. Graphs are read from the results, or else from the files that the
 * manifest names. Runs of the original Python implementation get no measures.
 *
 * @param notice receives remarks about the measures, for example that they are estimates. Each graph's remarks are sent
 * only once.
 * @throws GossipError `input` if a column already has the name of a measure. If a graph is missing, the same kind of
 * error is thrown later, while the rows are iterated.
 */
export function withMeasures(
  table: RunsTable,
  storage: Storage,
  simulations: readonly StoredSimulation[],
  measures: Measures,
  { jobs, notice }: { readonly jobs: number; readonly notice: (text: Message) => void },
): RunsTable {
  const names = Object.keys(measures);
  const existing = [...RUN_COLUMNS, ...table.columns.map(({ name }) => name)];
  const duplicate = names.find((name) => existing.includes(name));
  if (duplicate !== undefined)
    throw inputError(
      `these runs already have a column named ${duplicate}; give the measure a different name`,
    );
  const known = new Map<string, Promise<Readonly<Record<string, number | null>>>>();
  const remarked = new Set<string>();
  const redrawnIds = new Set<unknown>(
    simulations.flatMap(({ manifest }) => (manifest && runGraphsOf(manifest) ? manifest.id : [])),
  );
  /** Measures the graph of a run. As in the table's rows, a name and a prefix of a hash identify that of the first run. */
  async function measure(graphName: string, hash: string, run: number) {
    for (const { folder, manifest } of simulations) {
      const index =
        manifest?.graphs.findIndex(
          ({ name, sha256 }) => name === graphName && sha256.startsWith(hash),
        ) ?? -1;
      if (manifest === null || index === -1) continue;
      const { seed, spec } = manifest;
      // A simulation on a file can have the same first graph, but has no `peers`.
      if (run > 1 && !runGraphsOf(manifest)) continue;
      const first = withAllEdges(await loadManifestGraph(storage, folder, manifest, index));
      const graph = drawRunGraph(first, spec.peers!, seed, run);
      const { findings, remarks } = await measureBy(graph, { seed, jobs }, measures);
      for (const remark of remarks) {
        if (!remarked.has(`${hash} ${remark}`)) notice(`${graphName}: ${remark}`);
        remarked.add(`${hash} ${remark}`);
      }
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
      const run = redrawnIds.has(row.id) ? row.run : 1;
      const key = `${graph} ${hash} ${run}`;
      if (!known.has(key)) known.set(key, measure(graph, hash, run));
      yield { ...row, ...(await known.get(key)) };
    }
  }
  const columns = names.map((name) => ({ name, type: 'number' as const }));
  return {
    first: table.first,
    columns: [...table.columns, ...columns],
    distinguishing: [...table.distinguishing, ...columns],
    rows: rows(),
  };
}

/**
 * Yields a table as lines in the format of runs.csv. Strings are escaped so that spreadsheets do not interpret them as
 * formulas.
 */
export async function* csvLines({ first, columns, rows }: RunsTable): AsyncGenerator<string> {
  const names = [...first, ...columns.map(({ name }) => name)];
  let header = runsCsvHeader(names, guardedField);
  for await (const row of rows) {
    // The header is emitted together with the first row, so that if reading that row fails, the error is the only
    // output.
    yield header + runsCsvLine(row, names, guardedField);
    header = '';
  }
  if (header !== '') yield header;
}

/** Yields a table as a JSON array with one object per line; unknown values are null. */
export async function* jsonLines({ first, columns, rows }: RunsTable): AsyncGenerator<string> {
  const names = [...first, ...columns.map(({ name }) => name)];
  let before = '[\n';
  for await (const row of rows) {
    yield `${before}${JSON.stringify(Object.fromEntries(names.map((name) => [name, row[name] ?? null])))}`;
    before = ',\n';
  }
  yield before === '[\n' ? '[]\n' : '\n]\n';
}
