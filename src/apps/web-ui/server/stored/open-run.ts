import { Code, ConnectError } from '@connectrpc/connect';
import {
  hasManifest,
  parseRounds,
  type SimulationWithManifest,
  type StoredSimulation,
} from '../../../../analysis/results/index.ts';
import { inputError } from '../../../../base/errors/index.ts';
import type { RunPlace as AskedPlace } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { readRow } from '../../../../simulator/index.ts';
import { runsPerBlockOf } from '../../../../simulator/manifests/index.ts';
import { changesKey, historyKey, type RunPlace } from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { createReplay, type OpenedRun, type OpenRun, openReplay } from '../../replay/index.ts';
import { checkGraphExists, checkIsRoundBased, type FindSimulation } from './find.ts';
import type { PrepareRuns } from './prepared-runs.ts';
import { failedPrecondition, missing, tooLarge } from './rpc-errors.ts';
import { type LoadGraph, listNodeNames, type StoredGraph } from './stored-graphs.ts';

/**
 * Returns a function that opens a stored run. It replays the run from its seed if possible, and otherwise reads the
 * run's stored history.
 */
export function createOpenRun(
  storage: Storage,
  find: FindSimulation,
  loadGraph: LoadGraph,
  prepareRuns: PrepareRuns,
): OpenRun {
  async function openWithManifest(
    simulation: SimulationWithManifest,
    requested: AskedPlace,
  ): Promise<OpenedRun> {
    const place = toRunPlace(simulation, requested);
    const row = await readRow(storage, place, runsPerBlockOf(simulation.manifest));
    if (row === null && !simulation.hasRunsCsv) {
      throw failedPrecondition(`${describeRunPlace(requested)} is not finished yet`);
    }
    const graph = await tryLoadGraph(simulation, requested.graph);
    const setup =
      'problem' in graph ? graph : await prepareRuns(simulation, graph, requested.execution);
    if (!('problem' in setup)) {
      const replay = createReplay(
        { host: setup.host, maxRounds: setup.run.maxRounds },
        requested.run,
      );
      return openReplay(replay, listNodeNames(graph as StoredGraph), row?.num_rounds ?? null);
    }
    const history = await readStoredHistory(storage, historyKeys(place));
    if (history !== null) return fromHistory(simulation, graph, history, setup.problem);
    throw failedPrecondition(
      `${describeRunPlace(requested)} cannot be shown: it has no stored history and cannot be replayed: ${setup.problem}`,
    );
  }

  /** Returns the graph, or the reason why it is unavailable. */
  async function tryLoadGraph(simulation: StoredSimulation, name: string) {
    try {
      return await loadGraph(simulation, name);
    } catch (error) {
      if (ConnectError.from(error).code !== Code.FailedPrecondition) throw error;
      return { problem: ConnectError.from(error).rawMessage };
    }
  }

  async function openLegacy(
    simulation: StoredSimulation,
    requested: AskedPlace,
  ): Promise<OpenedRun> {
    const history = await readStoredHistory(storage, legacyHistoryKeys(simulation, requested));
    if (history === null) throw missing(`there is no history of ${describeRunPlace(requested)}`);
    const graph = await tryLoadGraph(simulation, requested.graph);
    const problem =
      'it has no manifest: the original Python implementation stores no seed, so the exchanges of this run cannot be reconstructed';
    return fromHistory(simulation, graph, history, problem);
  }

  return async (requested) => {
    const simulation = await find(requested.folder);
    checkIsRoundBased(simulation);
    checkGraphExists(simulation, requested.graph);
    checkRunExists(simulation, requested);
    return hasManifest(simulation)
      ? openWithManifest(simulation, requested)
      : openLegacy(simulation, requested);
  };
}

function fromHistory(
  { manifest }: StoredSimulation,
  graph: StoredGraph | { readonly problem: string },
  { numbers, values }: StoredHistory,
  problem: string,
): OpenedRun {
  // Even without the graph, the node values of each round can be shown.
  const names = 'problem' in graph ? numbers.map(String) : listNodeNames(graph);
  if (names.length !== numbers.length) {
    throw failedPrecondition(
      `the run's history has ${numbers.length} nodes, but its graph has ${names.length}`,
    );
  }
  return {
    names,
    // Results without a manifest come from the original Python implementation, which only computes the minimum.
    aggregate: (manifest?.spec.aggregate ?? 'minimum') as OpenedRun['aggregate'],
    tolerance: manifest?.spec.tolerance ?? 0,
    lastRound: values.length - 1,
    history: () => values.map((round) => ({ values: round })),
    replay: { problem },
  };
}

/** Throws ConnectError if the execution or run number is outside the range that the manifest defines. */
export function checkRunExists({ manifest }: StoredSimulation, requested: AskedPlace): void {
  const { execution, run } = requested;
  const isPlanned =
    manifest === null ||
    (execution <= manifest.executions.length && run <= manifest.spec.repetitions);
  if (isPlanned && execution >= 1 && run >= 1) return;
  throw missing(`there is no ${describeRunPlace(requested)}`);
}

/** Describes a run for use in error messages. */
export function describeRunPlace({ folder, graph, execution, run }: AskedPlace): string {
  return `run ${run} of execution ${execution} on ${graph} in ${folder}`;
}

/** Returns where a run is stored. */
export function toRunPlace(
  { folder, name, manifest }: SimulationWithManifest,
  requested: AskedPlace,
): RunPlace {
  const { graph, execution, run } = requested;
  const executions = manifest.executions.length;
  const { repetitions } = manifest.spec;
  return { simulation: name, folder, graph, execution, executions, run, repetitions };
}

/**
 * Returns the storage keys under which the original Python implementation may have stored a run's history. That
 * implementation creates a subfolder per execution only if there are several executions, and a subfolder per run only
 * if there are several runs. So execution 1 and run 1 may each be stored with or without a subfolder.
 */
function legacyHistoryKeys({ folder, name }: StoredSimulation, requested: AskedPlace): string[] {
  const { graph, execution, run } = requested;
  const several = (number: number) => (number === 1 ? [2, 1] : [number]);
  return several(execution).flatMap((executions) =>
    several(run).flatMap((repetitions) =>
      historyKeys({ simulation: name, folder, graph, execution, executions, run, repetitions }),
    ),
  );
}

/** The stored rounds of a run. */
interface StoredHistory {
  /** The node ids, in ascending order. */
  readonly numbers: readonly number[];
  /** The values of all nodes at the start and after each round. */
  readonly values: readonly Float64Array[];
}

/** The maximum size of a stored history file, in bytes. It is limited because parsing blocks the server. */
const MAX_HISTORY_BYTES = 64 * 2 ** 20;
/**
 * The maximum number of values in a decoded history, at 8 bytes each. The limit on the file size is not enough, because
 * a file that stores only changes can be much smaller than its decoded form.
 */
const MAX_VALUES = 2 ** 24;

/**
 * Returns the two storage keys under which a run's history may be stored: one for the full history, and one for a
 * history that contains only the changes.
 */
function historyKeys(place: RunPlace): string[] {
  return [historyKey(place), changesKey(place)];
}

/**
 * Reads the history that is stored under the first existing key. Returns null if none of the keys exists. Throws
 * GossipError `input` if the history is invalid, and ConnectError if it is too large.
 */
async function readStoredHistory(
  storage: Storage,
  keys: readonly string[],
): Promise<StoredHistory | null> {
  for (const key of keys) {
    const bytes = await storage.get(key);
    if (bytes === null) continue;
    if (bytes.length > MAX_HISTORY_BYTES) {
      throw tooLarge(
        `${key} has ${bytes.length} bytes: at most ${MAX_HISTORY_BYTES} can be read, so this run cannot be shown unless it can be replayed from its seed`,
      );
    }
    const place = `${storage.describe()}/${key}`;
    const rounds = parseRounds(key, new TextDecoder().decode(bytes));
    const nodes = Object.keys(rounds?.[0]?.nodes ?? {}).length;
    if (rounds !== null && rounds.length * nodes > MAX_VALUES) {
      throw tooLarge(
        `${key} has ${rounds.length} rounds of ${nodes} nodes: at most ${MAX_VALUES} values can be read, so this run cannot be shown unless it can be replayed from its seed`,
      );
    }
    return parseHistory(rounds, place);
  }
  return null;
}

function parseHistory(rounds: ReturnType<typeof parseRounds>, place: string): StoredHistory {
  const invalidHistory = (why: string) => inputError(`${place}: invalid run history: ${why}`);
  if (rounds === null || rounds.length === 0) throw invalidHistory('it has no rounds');
  const numbers = Object.keys(rounds[0].nodes).map(Number);
  numbers.sort((a, b) => a - b);
  const nodes = new Map(numbers.map((number, node) => [`${number}`, node]));
  const now = new Float64Array(numbers.length).fill(Number.NaN);
  const values = rounds.map(({ round, nodes: held }, index) => {
    if (round !== index) throw invalidHistory(`expected round ${index}, but found ${round}`);
    for (const [number, value] of Object.entries(held)) {
      const node = nodes.get(number);
      if (node === undefined || typeof value !== 'number') {
        throw invalidHistory(
          `round ${index} has a node that is unknown or has an invalid value: ${number.slice(0, 20)}`,
        );
      }
      now[node] = value;
    }
    return now.slice();
  });
  return { numbers, values };
}
