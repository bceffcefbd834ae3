import { pMapIterable } from 'p-map';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { type Manifest, parseManifest } from '../../simulator/manifests/index.ts';
import {
  manifestKey,
  parseBlockKey,
  parseRunObject,
  runAt,
  runsCsvKey,
} from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import { isInLayout, publishedFolder, readObject, runOfKey, type StoredRun } from './stored-run.ts';
import { parseSummary } from './summary.ts';

/** A simulation in a storage. */
export interface StoredSimulation {
  readonly folder: string;
  readonly name: string;
  /** The part of the folder's name after the simulation's name. */
  readonly id: string;
  readonly algorithm: string;
  /** Null if the seed is unknown, as in results of the original Python implementation. */
  readonly seed: number | null;
  /** When the simulation started, as YYYY-MM-DD-HH-MM-SS. If that is unknown, this is when its first run ended. */
  readonly timestamp: string;
  readonly graphs: readonly string[];
  /** Number of finished runs. */
  readonly finished: number;
  /** Total number of runs, or null if unknown. */
  readonly runs: number | null;
  /**
   * Null for results of the original Python implementation. Also null for results that a runner recorded from nodes
   * that use the Python implementation's protocol.
   */
  readonly manifest: Manifest | null;
  /**
   * The kind of stored object that is used to find the simulation's runs. `finished` means Gossip's run records.
   * `summary` means the summaries that the original Python implementation writes.
   */
  readonly kind: StoredRun['kind'];
  /**
   * Whether runs.csv exists and contains all runs. This is always false without a manifest, because the file may then
   * be incomplete. Several runners (one per graph) may each write the file, and the runner that writes last may not
   * have seen all runs of the other runners.
   */
  readonly hasRunsCsv: boolean;
}

/** A stored simulation that has a manifest. */
export interface SimulationWithManifest extends StoredSimulation {
  readonly manifest: Manifest;
}

/** Checks whether a stored simulation has a manifest. */
export function hasManifest(simulation: StoredSimulation): simulation is SimulationWithManifest {
  return simulation.manifest !== null;
}

/** A filter for simulations. A null field matches all simulations. */
export interface SimulationFilter {
  /** The only folder to search. */
  readonly folder: string | null;
  /** Names of simulations or of their folders. */
  readonly simulations: readonly string[] | null;
  readonly algorithms: readonly string[] | null;
}

/** Number of folders to search concurrently, which helps with a remote storage. */
const SEARCH_CONCURRENCY = 8;

/**
 * Yields the simulations in a storage, in the order of their folders. For a finished simulation, only the manifest is
 * read. If a simulation is unfinished or has no manifest, its storage keys are listed to count the finished runs.
 * Invalid simulations are reported to `onProblem` and skipped.
 */
export async function* findSimulations(
  storage: Storage,
  filter: SimulationFilter,
  onProblem: (problem: GossipError) => void,
): AsyncGenerator<StoredSimulation> {
  const folders = filter.folder === null ? storage.folders('') : [filter.folder];
  const find = async (folder: string) => {
    if (!mayBeWanted(folder, filter)) return null;
    try {
      return await readSimulation(storage, folder);
    } catch (error) {
      if (error instanceof GossipError && error.code === 'input') return error;
      throw error;
    }
  };
  for await (const simulation of pMapIterable(folders, find, { concurrency: SEARCH_CONCURRENCY })) {
    if (simulation instanceof GossipError) onProblem(simulation);
    else if (simulation !== null && isWanted(simulation, filter)) yield simulation;
  }
}

/** Returns the simulation in a folder, or null if there is none. */
async function readSimulation(storage: Storage, folder: string): Promise<StoredSimulation | null> {
  const key = manifestKey(folder);
  const bytes = await storage.get(key);
  if (bytes === null) return readWithoutManifest(storage, folder);
  const manifest = parseManifest(bytes, `${storage.describe()}/${key}`);
  const { simulation, id, spec, seed, timestamp, graphs, executions } = manifest;
  const runs = graphs.length * executions.length * spec.repetitions;
  const hasRunsCsv = await exists(storage, runsCsvKey(folder));
  const found = hasRunsCsv ? null : await countRuns(storage, `${folder}/_gossip/`, manifest);
  return {
    folder,
    name: simulation,
    id,
    algorithm: spec.algorithm,
    seed,
    timestamp,
    graphs: graphs.map(({ name }) => name),
    finished: found?.finished.count ?? runs,
    runs,
    manifest,
    kind: 'finished',
    hasRunsCsv,
  };
}

async function readWithoutManifest(
  storage: Storage,
  folder: string,
): Promise<StoredSimulation | null> {
  const found = await countRuns(storage, `${folder}/`, null);
  const kind = found.finished.count > 0 ? 'finished' : 'summary';
  const { first, count, graphs } = found[kind];
  if (first === null) {
    if (count === 0) return null;
    throw inputError(
      `${storage.describe()}/${folder} has runs, but their manifest.json is missing; repeat the simulation to restore that file`,
    );
  }
  const name = first.simulation;
  const describeKey = (key: string) => `${storage.describe()}/${key}`;
  const key = `${publishedFolder(first)}${name}_summary.json`;
  const { algorithm, timestamp } = parseSummary(await readObject(storage, key), describeKey(key));
  const row =
    kind === 'summary'
      ? null
      : parseRunObject(await readObject(storage, first.key), describeKey(first.key), first);
  return {
    folder,
    name,
    algorithm,
    seed: row?.seed ?? null,
    timestamp,
    id: folder.startsWith(`${name}-`) ? folder.slice(name.length + 1) : '',
    graphs: [...graphs],
    finished: count,
    runs: null,
    manifest: null,
    kind,
    hasRunsCsv: false,
  };
}

interface FoundRuns {
  count: number;
  first: StoredRun | null;
  readonly graphs: Set<string>;
}

async function countRuns(
  storage: Storage,
  prefix: string,
  manifest: Manifest | null,
): Promise<Record<StoredRun['kind'], FoundRuns>> {
  const found = {
    finished: { count: 0, first: null, graphs: new Set<string>() } as FoundRuns,
    summary: { count: 0, first: null, graphs: new Set<string>() } as FoundRuns,
  };
  for await (const key of storage.list(prefix)) {
    if (!isInLayout(manifest, key)) continue;
    const block = parseBlockKey(key);
    if (block !== null) {
      found.finished.count += block.last - block.first + 1;
      found.finished.graphs.add(block.graph);
    }
    const run = runOfKey(key);
    if (run === null) continue;
    const runs = found[run.kind];
    runs.count++;
    runs.first ??= run;
    runs.graphs.add(run.graph);
  }
  return found;
}

/** Checks whether an object exists, without reading it. */
async function exists(storage: Storage, key: string): Promise<boolean> {
  for await (const found of storage.list(key)) return found === key;
  return false;
}

/** Checks, from its name alone, whether a folder could contain a simulation that matches the filter. */
function mayBeWanted(folder: string, { simulations }: SimulationFilter): boolean {
  return (
    simulations === null ||
    simulations.some((name) => folder === name || folder.startsWith(`${name}-`))
  );
}

function isWanted(
  simulation: StoredSimulation,
  { simulations, algorithms }: SimulationFilter,
): boolean {
  const { name, folder, algorithm } = simulation;
  return (
    (simulations === null || simulations.includes(name) || simulations.includes(folder)) &&
    (algorithms === null || algorithms.includes(algorithm))
  );
}

/** Yields the finished runs of a simulation that has a manifest, in the order of their storage keys. */
export async function* finishedRuns(
  storage: Storage,
  { folder, name, manifest }: StoredSimulation,
): AsyncGenerator<StoredRun> {
  const repetitions = manifest?.spec.repetitions ?? 1;
  for await (const key of storage.list(`${folder}/_gossip/`)) {
    if (!isInLayout(manifest, key)) continue;
    const run = runOfKey(key);
    if (run !== null) yield run;
    const block = parseBlockKey(key);
    if (block === null) continue;
    for (let position = block.first; position <= block.last; position++) {
      yield {
        folder,
        simulation: name,
        key,
        kind: 'finished',
        ...runAt(block, position, repetitions),
      };
    }
  }
}
