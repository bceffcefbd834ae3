import { inputError } from '../../base/errors/index.ts';
import { components, numberOf } from '../../graph/index.ts';
import type { Parameters } from '../../model/strategies/index.ts';
import {
  createDrawer,
  createRecorder,
  createRoundsRecorder,
  type Drawer,
  executeRun,
  type RecordedExecution,
  toConfiguredAlgorithm,
} from '../../simulation/index.ts';
import { describeSkippedPictures, maxPicturedRounds } from '../../simulation/pictures/limits.ts';
import { COMMON_OUTCOMES } from '../../simulation/record/outcomes.ts';
import {
  parseRunObject,
  type RunRow,
  runsCsv,
  runsCsvKey,
  type Storage,
} from '../../simulation/storage/index.ts';
import { resolveAll } from '../host/client/index.ts';
import type { PublishedEnvironment } from './environment.ts';
import { createPublishedClient, createPublishedHosts } from './hosts.ts';

/** Options for running a simulation on nodes that use the original Python implementation's protocol. */
export interface PublishedRunOptions {
  readonly storage: Storage;
  /** The default port, for nodes whose entry in NODES does not give a port. */
  readonly port: number;
  /**
   * The number of rounds after which a run stops even if it has not converged. If null, the limit is 10,000 rounds, and
   * disconnected graphs are rejected.
   */
  readonly maxRounds: number | null;
  /** The timestamp for summaries: YYYY-MM-DD-HH-MM-SS. */
  readonly timestamp: string;
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
  readonly onRun: (row: RunRow) => void;
  /**
   * The deadline for one call to a node, in milliseconds. The default is 30 s, which is longer than a node's own
   * deadline for a neighbor's reply.
   */
  readonly callDeadline?: number;
}

const DEFAULT_MAX_ROUNDS = 10_000;
const CALL_DEADLINE = 30_000;

/**
 * Runs the simulation that the environment variables describe on the nodes, with every parameter combination and
 * repetition. Writes the same result objects as the original Python implementation. Calls Reset between runs, and
 * StopApplication at the end. Returns the rows of runs.csv.
 *
 * Failed runs and calls are not retried, because each node counts the runs itself and the runner cannot tell it to
 * repeat a run. If this function throws, the nodes keep running.
 *
 * @throws GossipError `input` if a name does not resolve
 * @throws GossipError `failed` if a call fails. The message names the node and the round.
 * @throws the signal's reason if the signal aborts
 */
export async function runPublishedNodes(
  environment: PublishedEnvironment,
  options: PublishedRunOptions,
): Promise<RunRow[]> {
  const { nodes, graph, executions, variables } = environment;
  const { storage, signal, maxRounds, callDeadline = CALL_DEADLINE } = options;
  const { count } = components(graph);
  if (count > 1 && maxRounds === null) {
    throw inputError(
      `ADJ_LIST is a disconnected graph with ${count} connected components, so no value can reach all nodes; connect the components, or pass --max-rounds to run the simulation anyway`,
    );
  }
  const addresses = nodes.map(({ name, address }) => address ?? `${name}:${options.port}`);
  await resolveAll(addresses);
  signal.throwIfAborted();
  const clients = nodes.map((node, index) =>
    createPublishedClient(node, addresses[index], callDeadline),
  );
  const close = () => clients.forEach((client) => void client.close());
  signal.addEventListener('abort', close);
  try {
    const hosts = createPublishedHosts(clients);
    const settings = {
      maxRounds: maxRounds ?? DEFAULT_MAX_ROUNDS,
      history: 'rounds',
      aggregate: 'minimum',
      pictureRounds: variables.VISUALIZE ? maxPicturedRounds(graph) : 0,
      numbers: Float64Array.from(nodes, ({ number }) => number),
    } as const;
    const drawer = variables.VISUALIZE ? await createPublishedDrawer(environment, options) : null;
    const rows: RunRow[] = [];
    for (const [index, parameters] of executions.entries()) {
      const recorded = recordedPublishedExecution(
        environment,
        index + 1,
        parameters,
        options.timestamp,
      );
      const recorder = createRecorder(storage, recorded, drawer);
      for (let repetition = 1; repetition <= variables.REPETITIONS; repetition++) {
        const rounds = createRoundsRecorder(settings);
        const outcome = await executeRun(hosts, settings, repetition, signal, rounds.onRound);
        signal.throwIfAborted();
        const { history, valuesByRound } = rounds.recorded();
        const [row] = await recorder.record(repetition, {
          ...outcome,
          counts: { ...outcome.counts, useful: hosts.useful },
          history,
          valuesByRound: valuesByRound?.map((values) => toNodeOrder(environment, values)) ?? null,
        });
        rows.push(row);
        options.onRun(row);
      }
      await recorder.average(rows.slice(-variables.REPETITIONS));
    }
    const others = variables.SERIES_SIMULATION
      ? await readOtherGraphRows(environment, storage)
      : [];
    await storage.put(runsCsvKey(environment.folder), runsCsv([...others, ...rows]), {
      contentType: 'text/csv',
    });
    for (const problem of await hosts.stopAll()) options.notice(problem);
    return rows;
  } finally {
    signal.removeEventListener('abort', close);
    close();
  }
}

async function createPublishedDrawer(
  environment: PublishedEnvironment,
  { storage, timestamp, signal, notice }: PublishedRunOptions,
): Promise<Drawer | null> {
  const { graph, adjacencyText, variables } = environment;
  const { GRAPH_NAME: name, NODE_COMMUNITIES: communities } = variables;
  const left = describeSkippedPictures(name, graph);
  if (left !== null) notice(left);
  const known = communities === null ? null : new Map(communities);
  return createDrawer({
    storage,
    source: { name, graph, adjacencyText },
    communities:
      known && Array.from({ length: graph.nodeCount }, (_, i) => known.get(numberOf(graph, i))!),
    timestamp,
    signal,
    notice,
  });
}

/** Reorders values from the order in which the nodes take turns to the order of the nodes in the graph. */
function toNodeOrder({ graph, nodes }: PublishedEnvironment, values: Float64Array): Float64Array {
  const known = new Map(nodes.map(({ number }, index) => [number, values[index]]));
  return Float64Array.from({ length: graph.nodeCount }, (_, i) => known.get(numberOf(graph, i))!);
}

function recordedPublishedExecution(
  { variables, folder, executions, adjacencyText }: PublishedEnvironment,
  execution: number,
  parameters: Parameters,
  timestamp: string,
): RecordedExecution {
  const algorithm = toConfiguredAlgorithm(variables.ALGORITHM, parameters);
  return {
    place: {
      simulation: variables.SIMULATION,
      folder,
      graph: variables.GRAPH_NAME,
      execution,
      executions: executions.length,
      repetitions: variables.REPETITIONS,
    },
    history: 'rounds',
    hasCurves: true,
    aggregate: 'minimum',
    seed: variables.SEED ?? null,
    played: algorithm,
    outcomes: COMMON_OUTCOMES,
    summarize: () => ({
      timestamp,
      ...algorithm,
      adjacencyText,
      graphMetadata: {
        properties: variables.GRAPH_PROPERTIES,
        graphType: null, // included in `properties`
        nodeCommunities: variables.NODE_COMMUNITIES,
      },
      algorithmMetadata: variables.SIMULATION_PROPERTIES,
    }),
  };
}

/** Reads the runs on other graphs of the series, which other runners have stored in the same folder. */
async function readOtherGraphRows(
  { folder, variables }: PublishedEnvironment,
  storage: Storage,
): Promise<RunRow[]> {
  const rows: RunRow[] = [];
  for await (const key of storage.list(`${folder}/_gossip/`)) {
    if (!key.endsWith('_run.json')) continue;
    const row = parseRunObject((await storage.get(key)) ?? new Uint8Array(), key);
    if (row.graph !== variables.GRAPH_NAME) rows.push(row);
  }
  const byGraph = (a: RunRow, b: RunRow) => (a.graph < b.graph ? -1 : a.graph > b.graph ? 1 : 0);
  return rows.sort((a, b) => byGraph(a, b) || a.execution - b.execution || a.run - b.run);
}
