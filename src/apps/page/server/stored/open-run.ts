import { Code, ConnectError } from '@connectrpc/connect';
import { roundsOf, type StoredSimulation } from '../../../../analysis/results/index.ts';
import { inputError } from '../../../../base/errors/index.ts';
import type { RunPlace as AskedPlace } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { readRow } from '../../../../simulation/index.ts';
import { runsPerBlockOf } from '../../../../simulation/plan/index.ts';
import {
  changesKey,
  historyKey,
  type RunPlace,
  type Storage,
} from '../../../../simulation/storage/index.ts';
import { createReplay, type OpenedRun, type OpenRun, openReplay } from '../../replay/index.ts';
import { type FindSimulation, refuseGraph } from './find.ts';
import type { PrepareRuns } from './prepared-runs.ts';
import { impossible, missing, tooLarge } from './refusals.ts';
import { type GraphOf, namesOf, type StoredGraph } from './stored-graphs.ts';

/**
 * Returns a function that opens a stored run. It replays the run from its seed if possible, and otherwise reads the
 * run's stored history.
 */
export function createOpenRun(
  storage: Storage,
  find: FindSimulation,
  graphOf: GraphOf,
  prepareRuns: PrepareRuns,
): OpenRun {
  async function openOwn(simulation: StoredSimulation, asked: AskedPlace): Promise<OpenedRun> {
    const place = placeOf(simulation, asked);
    const row = await readRow(storage, place, runsPerBlockOf(simulation.manifest!));
    if (row === null && !simulation.hasRunsCsv) {
      throw impossible(`${described(asked)} is not finished yet`);
    }
    const graph = await graphIn(simulation, asked.graph);
    const setup =
      'problem' in graph ? graph : await prepareRuns(simulation, graph, asked.execution);
    if (!('problem' in setup)) {
      const replay = createReplay({ host: setup.host, maxRounds: setup.run.maxRounds }, asked.run);
      return openReplay(replay, namesOf(graph as StoredGraph), row?.num_rounds ?? null);
    }
    const history = await readStoredHistory(storage, historyKeys(place));
    if (history !== null) return fromHistory(simulation, graph, history, setup.problem);
    throw impossible(
      `${described(asked)} cannot be shown: it has no stored history and cannot be replayed: ${setup.problem}`,
    );
  }

  /** Returns the graph, or the reason why it is unavailable. */
  async function graphIn(simulation: StoredSimulation, name: string) {
    try {
      return await graphOf(simulation, name);
    } catch (error) {
      if (ConnectError.from(error).code !== Code.FailedPrecondition) throw error;
      return { problem: ConnectError.from(error).rawMessage };
    }
  }

  async function openPublished(
    simulation: StoredSimulation,
    asked: AskedPlace,
  ): Promise<OpenedRun> {
    const history = await readStoredHistory(storage, publishedKeys(simulation, asked));
    if (history === null) throw missing(`there is no history of ${described(asked)}`);
    const graph = await graphIn(simulation, asked.graph);
    const problem =
      'it has no manifest: the original Python implementation stores no seed, so the exchanges of its rounds are unknown';
    return fromHistory(simulation, graph, history, problem);
  }

  return async (asked) => {
    const simulation = await find(asked.folder);
    refuseGraph(simulation, asked.graph);
    refuseRun(simulation, asked);
    return simulation.manifest === null
      ? openPublished(simulation, asked)
      : openOwn(simulation, asked);
  };
}

function fromHistory(
  { manifest }: StoredSimulation,
  graph: StoredGraph | { readonly problem: string },
  { numbers, values }: StoredHistory,
  problem: string,
): OpenedRun {
  // Even without the graph, the node values of each round can be shown.
  const names = 'problem' in graph ? numbers.map(String) : namesOf(graph);
  if (names.length !== numbers.length) {
    throw impossible(
      `the run's history has ${numbers.length} nodes, but its graph has ${names.length}`,
    );
  }
  return {
    names,
    // Results without a manifest come from the original Python implementation, which only computes the minimum.
    aggregate: (manifest?.spec.aggregate ?? 'minimum') as OpenedRun['aggregate'],
    tolerance: manifest?.spec.tolerance ?? 0,
    lastRound: values.length - 1,
    history: () => values,
    replay: { problem },
  };
}

/** Throws ConnectError if the execution or run number is outside the range that the manifest defines. */
export function refuseRun({ manifest }: StoredSimulation, asked: AskedPlace): void {
  const { execution, run } = asked;
  const isPlanned =
    manifest === null ||
    (execution <= manifest.executions.length && run <= manifest.spec.repetitions);
  if (isPlanned && execution >= 1 && run >= 1) return;
  throw missing(`there is no ${described(asked)}`);
}

/** Describes a run for use in error messages. */
export function described({ folder, graph, execution, run }: AskedPlace): string {
  return `run ${run} of execution ${execution} on ${graph} in ${folder}`;
}

/** Returns where a run is stored. The simulation must have a manifest. */
export function placeOf({ folder, name, manifest }: StoredSimulation, asked: AskedPlace): RunPlace {
  const { graph, execution, run } = asked;
  const executions = manifest!.executions.length;
  const { repetitions } = manifest!.spec;
  return { simulation: name, folder, graph, execution, executions, run, repetitions };
}

/**
 * Returns the storage keys under which the original Python implementation may have stored a run's history. It creates a
 * folder per execution or run only if there are several, so execution 1 and run 1 each have two possible paths.
 */
function publishedKeys({ folder, name }: StoredSimulation, asked: AskedPlace): string[] {
  const { graph, execution, run } = asked;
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
const LARGEST = 64 * 2 ** 20;
/**
 * The maximum number of values (8 bytes each) in a decoded history. The size limit does not cover this: a file that
 * stores only changes can be much smaller than its decoded form.
 */
const MOST_VALUES = 2 ** 24;

/** Returns the possible keys of a run's history. */
function historyKeys(place: RunPlace): string[] {
  return [historyKey(place), changesKey(place)];
}

/**
 * Reads the history under the first key that exists, or returns null if none does. Throws GossipError `input` if the
 * history is invalid, and ConnectError if it is too large.
 */
async function readStoredHistory(
  storage: Storage,
  keys: readonly string[],
): Promise<StoredHistory | null> {
  for (const key of keys) {
    const bytes = await storage.get(key);
    if (bytes === null) continue;
    if (bytes.length > LARGEST) {
      throw tooLarge(
        `${key} has ${bytes.length} bytes: at most ${LARGEST} can be read, so this run cannot be shown unless it can be replayed from its seed`,
      );
    }
    const place = `${storage.describe()}/${key}`;
    const rounds = roundsOf(key, new TextDecoder().decode(bytes));
    const nodes = Object.keys(rounds?.[0]?.nodes ?? {}).length;
    if (rounds !== null && rounds.length * nodes > MOST_VALUES) {
      throw tooLarge(
        `${key} has ${rounds.length} rounds of ${nodes} nodes: at most ${MOST_VALUES} values can be read, so this run cannot be shown unless it can be replayed from its seed`,
      );
    }
    return historyOf(rounds, place);
  }
  return null;
}

function historyOf(rounds: ReturnType<typeof roundsOf>, place: string): StoredHistory {
  const refuse = (why: string) => inputError(`${place}: invalid run history: ${why}`);
  if (rounds === null || rounds.length === 0) throw refuse('it has no rounds');
  const numbers = Object.keys(rounds[0].nodes).map(Number);
  numbers.sort((a, b) => a - b);
  const nodes = new Map(numbers.map((number, node) => [`${number}`, node]));
  const now = new Float64Array(numbers.length).fill(Number.NaN);
  const values = rounds.map(({ round, nodes: held }, index) => {
    if (round !== index) throw refuse(`expected round ${index}, but found ${round}`);
    for (const [number, value] of Object.entries(held)) {
      const node = nodes.get(number);
      if (node === undefined || typeof value !== 'number') {
        throw refuse(`round ${index} has an invalid value or node: ${number.slice(0, 20)}`);
      }
      now[node] = value;
    }
    return now.slice();
  });
  return { numbers, values };
}
