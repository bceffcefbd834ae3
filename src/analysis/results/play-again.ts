import { setImmediate } from 'node:timers/promises';
import { RULES, VERSION } from '../../base/runtime/index.ts';
import type { Strategies } from '../../model/strategies/index.ts';
import {
  createMeasurer,
  createPlayer,
  type RecordingPlayer,
  type RecordingSetup,
  recordedExecution,
  recordOf,
  recordRounds,
  setupOf,
} from '../../simulation/index.ts';
import {
  parseManifest,
  planOfManifest,
  refuseUnnamedCode,
  rulesOf,
  runsPerBlockOf,
  sampleOf,
} from '../../simulation/plan/index.ts';
import { manifestKey, rowOfRecord, type Storage } from '../../simulation/storage/index.ts';
import { compareLines, compareObjects, createCompareRow } from './compare-run.ts';
import type { Difference } from './difference.ts';
import { graphsOf } from './graphs.ts';
import { objectOf } from './object.ts';
import type { StoredRun } from './run-key.ts';

/** Options for repeating runs. */
export interface PlayAgainOptions {
  /** Files and folders with the graphs. Other graphs are read from the results or from the files in the manifest. */
  readonly paths: readonly string[];
  readonly strategies: Strategies;
  /** Number of threads for betweenness. */
  readonly jobs: number;
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
}

/**
 * Repeats finished runs in memory from the manifests of their simulations. Yields for each run the first difference
 * between the stored results and the new ones, or null if all bytes are equal, including its line of runs.csv.
 *
 * @throws GossipError `input` if a simulation cannot be repeated, because its manifest, graph or strategy is missing
 */
export async function* playAgain(
  storage: Storage,
  runs: readonly StoredRun[],
  options: PlayAgainOptions,
): AsyncGenerator<Difference | null> {
  let compare: Compare | null = null;
  let folder: string | null = null;
  const player = recordRounds(createPlayer());
  const close = () => void player.close();
  options.signal.addEventListener('abort', close);
  try {
    for (const run of runs) {
      if (compare === null || run.folder !== folder) {
        compare = await comparer(storage, run.folder, player.play, options);
        folder = run.folder;
      }
      yield await compare(run);
      // Gives the event loop time to handle Ctrl-C.
      await setImmediate();
      options.signal.throwIfAborted();
    }
  } catch (error) {
    options.signal.throwIfAborted();
    throw error;
  } finally {
    options.signal.removeEventListener('abort', close);
    await player.close();
  }
}

type Compare = (run: StoredRun) => Promise<Difference | null>;

/** Creates a function that compares the runs of one simulation. */
async function comparer(
  storage: Storage,
  folder: string,
  play: RecordingPlayer['play'],
  { paths, strategies, jobs, signal, notice }: PlayAgainOptions,
): Promise<Compare> {
  const key = manifestKey(folder);
  const place = `${storage.describe()}/${key}`;
  const manifest = parseManifest(await objectOf(storage, key), place);
  if (rulesOf(manifest) !== RULES) {
    notice(
      `${folder} was played by gossip ${manifest.versions.gossip}; this version (${VERSION.gossip}) has different simulation rules, so the runs differ`,
    );
  }
  refuseUnnamedCode(manifest, strategies, `${storage.describe()}/${folder}`);
  const graphs = await graphsOf(storage, folder, manifest, paths);
  const plan = await planOfManifest(manifest, place, graphs, strategies);
  const measurer = createMeasurer({
    ...{ jobs, signal, notice, exact: true, anew: true, sample: sampleOf(manifest) },
  });
  const setups = new Map<string, Promise<RecordingSetup>>();
  const compareRun = runsPerBlockOf(manifest) === null ? compareObjects : compareLines;
  const compare = compareRun(storage, { plan, manifest, signal, notice });
  const compareRow = await createCompareRow(storage, manifest, folder);

  return async (run) => {
    const graph = manifest.graphs.findIndex(({ name }) => name === run.graph);
    const { repetitions } = plan.spec;
    const isPlanned = graph >= 0 && run.execution <= plan.executions.length;
    if (!isPlanned || run.run > repetitions) return unplanned(run);
    const of = `${graph} ${run.execution}`;
    if (!setups.has(of)) {
      setups.clear();
      const options = { measurer, notice };
      setups.set(of, setupOf(plan, manifest, graph, run.execution - 1, options, false));
    }
    const outcome = await play(await setups.get(of)!, run.run);
    const recorded = recordedExecution(plan, manifest, graph, run.execution);
    const difference = await compare(run, graph, recorded, outcome);
    if (difference !== null) return difference;
    const record = (graph * plan.executions.length + run.execution - 1) * repetitions + run.run;
    return compareRow(record, rowOfRecord(recordOf(recorded, run.run, outcome)));
  };
}

function unplanned({ key }: StoredRun): Difference {
  return { key, where: '', stored: 'a run', played: 'nothing: its manifest has no such run' };
}
