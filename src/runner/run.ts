import { inputError, msg, setting } from '../base/errors/index.ts';
import { VERSION } from '../base/runtime/index.ts';
import { adjacencyText, components, type Graph, numberOf } from '../graph/index.ts';
import { closeAll } from '../node/client.ts';
import type { RunPosition } from '../node/state.ts';
import {
  createDrawer,
  createRecorder,
  createRoundsRecorder,
  type Drawer,
  type RecordedExecution,
  toConfiguredAlgorithm,
} from '../simulator/index.ts';
import { describeSkippedPictures, maxPicturedRounds } from '../simulator/pictures/limits.ts';
import { type CompletedRun, recordedBytes } from '../simulator/record/history.ts';
import { COMMON_OUTCOMES } from '../simulator/record/outcomes.ts';
import { recordNodes } from '../simulator/record/sources.ts';
import { parseRunObject, type RunRow, runsCsv, runsCsvKey } from '../simulator/results/index.ts';
import { createBackground } from '../simulator/run/background.ts';
import type { Storage } from '../storage/index.ts';
import { waitForConnected } from './connect.ts';
import { createNodeDriver } from './driver.ts';
import type { RetrySettings } from './processes/retry.ts';
import type { NodeSimulation, SimulationNode } from './simulation.ts';
import { rejectOtherSettings, rejectOwnClocks } from './verify.ts';

/** Options for running a simulation on node services. */
export interface NodeRunOptions extends RetrySettings {
  readonly storage: Storage;
  /**
   * The number of rounds after which a run stops even if it has not converged. If null, the limit is 10,000 rounds, and
   * disconnected graphs are rejected.
   */
  readonly maxRounds: number | null;
  /** The timestamp for summaries: YYYY-MM-DD-HH-MM-SS. */
  readonly timestamp: string;
  readonly signal: AbortSignal;
  readonly onRun: (row: RunRow) => void;
}

const DEFAULT_MAX_ROUNDS = 10_000;

/**
 * Runs a simulation on its nodes, with every parameter combination and repetition. Writes the same result objects as
 * the original Python implementation, and returns the rows of runs.csv. The nodes keep running.
 *
 * A failed run is retried only if all nodes can show that they have kept their settings, which the original's cannot.
 *
 * @param nodes in the order in which they take turns
 * @throws GossipError `input` if the graph is disconnected and there is no `maxRounds`, or if a node has another
 * algorithm, other parameters, or a period
 * @throws GossipError `failed` if a call or an exchange fails. The message names the node and the round.
 * @throws the signal's reason if the signal aborts
 */
export async function runOnNodes(
  simulation: NodeSimulation,
  nodes: readonly SimulationNode[],
  options: NodeRunOptions,
): Promise<RunRow[]> {
  const { source, folder, executions, repetitions, visualize, seed, graphHash } = simulation;
  const { storage, signal, maxRounds } = options;
  const { graph } = source;
  const { count } = components(graph);
  if (count > 1 && maxRounds === null) {
    throw inputError(
      msg`the graph ${source.name} has ${count} connected components, so no value can reach all nodes; connect the components, or pass ${setting('maxRounds')} to run the simulation anyway`,
    );
  }
  rejectOwnClocks(nodes);
  await rejectOtherSettings(
    simulation,
    nodes.flatMap(({ state }) => state ?? []),
  );
  // Calls in flight would delay the end.
  signal.addEventListener('abort', () => closeAll(nodes));
  await recordNodes(storage, folder, source);
  const drive = createNodeDriver({
    ...options,
    retries: nodes.some(({ state }) => state === null) ? 0 : options.retries,
    connect: () => waitForConnected(nodes, signal),
  });
  const settings = {
    repetitions,
    draws: graphHash === undefined ? undefined : { seed: BigInt(seed!), graphHash },
    maxRounds: maxRounds ?? DEFAULT_MAX_ROUNDS,
    history: 'rounds',
    aggregate: 'minimum',
    pictureRounds: visualize ? maxPicturedRounds(graph) : 0,
    numbers: Float64Array.from(nodes, ({ number }) => number),
  } as const;

  async function execute(position: RunPosition): Promise<CompletedRun> {
    const rounds = createRoundsRecorder(settings);
    const outcome = await drive(settings, position, rounds.onRound);
    signal.throwIfAborted();
    const { history, valuesByRound } = rounds.recorded();
    return {
      ...outcome,
      history,
      valuesByRound: valuesByRound?.map((values) => toNodeOrder(graph, nodes, values)) ?? null,
    };
  }

  const drawer = visualize ? await createNodeDrawer(simulation, options) : null;
  const rows: RunRow[] = [];
  for (const index of executions.keys()) {
    const recorder = createRecorder(
      storage,
      describeExecution(simulation, index + 1, options.timestamp),
      drawer,
    );
    const writing = createBackground();
    try {
      for (let repetition = 1; repetition <= repetitions; repetition++) {
        const run = await execute({ execution: index + 1, repetition });
        await writing.start(recordedBytes(run), async () => {
          const [row] = await recorder.record(repetition, run);
          rows[index * repetitions + repetition - 1] = row;
          options.onRun(row);
        });
      }
    } finally {
      // Finished runs are stored even if a later one fails.
      await writing.end();
    }
    await recorder.average(rows.slice(-repetitions));
  }
  const others = simulation.isSeries ? await readOtherGraphRows(simulation, storage) : [];
  await storage.put(runsCsvKey(folder), runsCsv([...others, ...rows]), { contentType: 'text/csv' });
  return rows;
}

async function createNodeDrawer(
  { source, metadata }: NodeSimulation,
  { storage, timestamp, signal, notice }: NodeRunOptions,
): Promise<Drawer | null> {
  const { name, graph } = source;
  const left = describeSkippedPictures(name, graph);
  if (left !== null) notice(left);
  const communities = metadata.graphMetadata?.nodeCommunities;
  const known = communities ? new Map(communities) : null;
  return createDrawer({
    storage,
    source,
    communities:
      known && Array.from({ length: graph.nodeCount }, (_, i) => known.get(numberOf(graph, i))!),
    goal: { aggregate: 'minimum', tolerance: 0 },
    version: VERSION.gossip,
    timestamp,
    signal,
    notice,
  });
}

/** Reorders values from the order in which the nodes take turns to the order of the nodes in the graph. */
function toNodeOrder(
  graph: Graph,
  nodes: readonly SimulationNode[],
  values: Float64Array,
): Float64Array {
  const known = new Map(nodes.map(({ number }, index) => [number, values[index]]));
  return Float64Array.from({ length: graph.nodeCount }, (_, i) => known.get(numberOf(graph, i))!);
}

/** Returns where the runs of an execution (1-based) are stored. */
export function locateExecution(
  { name, folder, source, executions, repetitions }: NodeSimulation,
  execution: number,
): RecordedExecution['place'] {
  return {
    simulation: name,
    folder,
    graph: source.name,
    execution,
    executions: executions.length,
    repetitions,
  };
}

function describeExecution(
  simulation: NodeSimulation,
  execution: number,
  timestamp: string,
): RecordedExecution {
  const { source, executions, seed, metadata } = simulation;
  const algorithm = toConfiguredAlgorithm(simulation.algorithm, executions[execution - 1]);
  return {
    place: locateExecution(simulation, execution),
    history: 'rounds',
    hasCurves: true,
    aggregate: 'minimum',
    seed,
    configured: algorithm,
    outcomes: COMMON_OUTCOMES,
    summarize: () => ({
      timestamp,
      ...algorithm,
      adjacencyText: source.adjacencyText ?? adjacencyText(source.graph),
      ...metadata,
    }),
  };
}

/** Reads the runs on other graphs of the series, which other runners have stored in the same folder. */
async function readOtherGraphRows(
  { folder, source }: NodeSimulation,
  storage: Storage,
): Promise<RunRow[]> {
  const rows: RunRow[] = [];
  for await (const key of storage.list(`${folder}/_gossip/`)) {
    if (!key.endsWith('_run.json')) continue;
    const row = parseRunObject((await storage.get(key)) ?? new Uint8Array(), key);
    if (row.graph !== source.name) rows.push(row);
  }
  const byGraph = (a: RunRow, b: RunRow) => (a.graph < b.graph ? -1 : a.graph > b.graph ? 1 : 0);
  return rows.sort((a, b) => byGraph(a, b) || a.execution - b.execution || a.run - b.run);
}
