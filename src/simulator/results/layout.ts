/**
 * The keys of a simulation's stored objects. Some keys match those of the original Python implementation, so that the
 * Python tools can find the objects. Those tools list `<simulation folder>/<graph>/`, so Gossip stores its additional
 * files outside that folder, under `_gossip/`. The name `_gossip` cannot collide with a graph's folder, because graph
 * names are DNS-1123 subdomains and never start with '_'.
 */
import { inputError } from '../../base/errors/index.ts';
import { isKey } from '../../storage/storage.ts';

/** Identifies one run among the objects of its simulation. */
export interface RunPlace {
  /** The simulation's name. It is the prefix of the simulation's file names. */
  readonly simulation: string;
  /** The simulation's folder, as returned by `simulationFolder`. */
  readonly folder: string;
  /** The graph's name. */
  readonly graph: string;
  /** The 1-based number of the execution (one combination of parameters), and the total number of executions. */
  readonly execution: number;
  readonly executions: number;
  /** The 1-based number of the repetition, and the total number of repetitions. */
  readonly run: number;
  readonly repetitions: number;
}

/** The files that Gossip writes directly in a simulation's folder. Graphs cannot have these names. */
const RESERVED_FILES = ['manifest.json', 'runs.csv', 'timings.csv'];

/** Returns the folder of all objects of a simulation. */
export function simulationFolder(simulation: string, id: string): string {
  return `${simulation}-${id}`;
}

/**
 * Returns the folder of an execution in the layout of the original Python implementation. It ends in exec-<i> if there
 * are several executions.
 *
 * @throws GossipError `input` if the graph's name is one of `RESERVED_FILES`
 */
export function executionFolder(
  place: Omit<RunPlace, 'simulation' | 'run' | 'repetitions'>,
): string {
  const { folder, graph } = place;
  if (RESERVED_FILES.includes(graph)) {
    throw inputError(
      `a graph cannot be named "${graph}": that name is reserved for a file in the results folder; rename the graph`,
    );
  }
  return `${folder}/${graph}${executionPart(place)}`;
}

/**
 * Returns the folder of a run in the layout of the original Python implementation. It ends in run-<j> if there are
 * several repetitions. Throws like `executionFolder`.
 */
export function runFolder(place: Omit<RunPlace, 'simulation'>): string {
  return executionFolder(place) + runPart(place);
}

/** Returns the key of a run's summary, which holds its parameters and its number of rounds. See `summaryObject`. */
export function summaryKey(place: RunPlace): string {
  return `${runFolder(place)}/${place.simulation}_summary.json`;
}

/** Returns the key of a run's history, which holds all node values after each round. See `historyWriter`. */
export function historyKey(place: RunPlace): string {
  return `${runFolder(place)}/${place.simulation}_node_value_history.json`;
}

/**
 * Returns the key of a GEXF file that holds the graph and all node values after one round of a run. Rounds count from
 * 0.
 */
export function gexfKey(place: RunPlace, round: number): string {
  return `${runFolder(place)}/rounds/${place.graph}-round-${round}.gexf`;
}

/**
 * Returns the key of the average over an execution's repetitions (`averageObject`). The object exists only if there are
 * several repetitions.
 */
export function averageKey(place: RunPlace): string {
  return `${executionFolder(place)}/${place.simulation}_averaged_result.json`;
}

/**
 * Returns the key of the object that holds a run's row and curve (see `recordLine`). It is the last object written for
 * the run, so its presence marks the run as finished.
 */
export function runKey(place: RunPlace): string {
  return `${gossipRunFolder(place)}/${place.simulation}_run.json`;
}

/** Returns the key of the file that lists the node values that changed in each round of a run. */
export function changesKey(place: RunPlace): string {
  return `${gossipRunFolder(place)}/${place.simulation}_changes.jsonl`;
}

/** Returns the key of the trace of a live run. It is written before the run's row, and never replaced. */
export function traceKey(place: RunPlace): string {
  return `${gossipRunFolder(place)}/${place.simulation}_trace.csv.gz`;
}

/** Returns the key of an animated picture of a run's rounds. */
export function gifKey(place: RunPlace): string {
  return `${gossipRunFolder(place)}/${place.simulation}_rounds.gif`;
}

/** Returns the key of a picture of some rounds of a run, side by side. */
export function pngKey(place: RunPlace): string {
  return `${gossipRunFolder(place)}/${place.simulation}_rounds.png`;
}

/** Returns the key of the table that maps a graph's numeric node ids to labels. */
export function nodesKey({ folder, graph }: Pick<RunPlace, 'folder' | 'graph'>): string {
  return `${folder}/_gossip/${graph}/nodes.csv`;
}

/** Returns the key of the graph that the runs used, as a Graph resource. */
export function graphKey({ folder, graph }: Pick<RunPlace, 'folder' | 'graph'>): string {
  return `${folder}/_gossip/${graph}/graph.json`;
}

/** The kinds of custom code that a simulation can have. */
export type CodeKind = 'strategy' | 'protocol';

const CODE_FOLDERS = { strategy: '_strategies', protocol: '_protocols' } as const;

/** Custom code as a manifest records it. `file` is its name or, in older manifests, its POSIX or Windows path. */
interface StoredCode {
  readonly kind: CodeKind;
  readonly file: string;
  readonly sha256: string;
  readonly imports?: Readonly<Record<string, string>>;
}

/**
 * Returns the key of the entry file of a simulation's custom code. If the code's imports go up n levels with `..`, the
 * key includes n parent folders, which are named `_` unless `file` has their names. The relative imports of the stored
 * copy then have a place inside `_strategies` or `_protocols`.
 */
export function codeKey(folder: string, { kind, file, imports }: StoredCode): string {
  const [name, ...parents] = file.split(/[/\\]/).reverse();
  const kept = Array.from({ length: countParentFolders(imports) }, (_, level) =>
    isKey(parents[level] ?? '') ? parents[level] : '_',
  );
  return [folder, '_gossip', CODE_FOLDERS[kind], ...kept.reverse(), name].join('/');
}

/** Returns how many levels the imports of custom code go up with `..`. */
export function countParentFolders(imports: StoredCode['imports'] = {}): number {
  return Math.max(0, ...Object.keys(imports).map((path) => splitImport(path)?.up ?? 0));
}

/** Checks whether a key is in one of the folders that hold a simulation's custom code. */
export function isCodeKey(key: string): boolean {
  const [, hidden, folder] = key.split('/');
  return hidden === '_gossip' && Object.values<string>(CODE_FOLDERS).includes(folder);
}

/**
 * Returns the SHA-256 of each file of custom code that may be stored, by key. Imports whose paths do not form a valid key are not
 * stored.
 */
export function codeObjects(folder: string, code: StoredCode): Map<string, string> {
  const entryKey = codeKey(folder, code);
  const objects = new Map<string, string>();
  for (const [path, sha256] of Object.entries(code.imports ?? {})) {
    const parts = splitImport(path);
    if (parts === null) continue;
    const key = [...entryKey.split('/').slice(0, -1 - parts.up), parts.down].join('/');
    if (isKey(key)) objects.set(key, sha256);
  }
  return objects.set(entryKey, code.sha256);
}

/** Returns the files of custom code that results record only by their hashes, with their paths from its folder. */
export function listUnstoredFiles(
  folder: string,
  code: StoredCode,
  isStored: (key: string) => boolean,
): string[] {
  const stored = new Set<string>();
  // `folder` may be a path, which is no valid key.
  for (const [key, sha256] of codeObjects('_', code))
    if (isStored(folder + key.slice(1))) stored.add(sha256);
  const files = { [code.file.split(/[/\\]/).at(-1)!]: code.sha256, ...code.imports };
  return Object.keys(files).filter((path) => !stored.has(files[path]));
}

/**
 * Splits an import path into `up`, the number of leading `../` segments (at most 32), and `down`, the rest of the path.
 * Returns null if the rest is not a valid key.
 */
function splitImport(path: string): { up: number; down: string } | null {
  const down = path.replace(/^(\.\.\/){0,32}/, '');
  return isKey(down) ? { up: (path.length - down.length) / '../'.length, down } : null;
}

/**
 * Returns the folder for the logs of failed runners in a cluster. Each failed pod stores the tail of its log there in
 * one file. Logs are not results, so all code that reads, compares or packs results ignores them.
 */
export function logsFolder(folder: string): string {
  return `${folder}/_gossip/_logs`;
}

/** Returns the key of the simulation's manifest, which is written first. */
export function manifestKey(folder: string): string {
  return `${folder}/manifest.json`;
}

/** Returns the key of the table of all runs (runsCsv), which is written last. */
export function runsCsvKey(folder: string): string {
  return `${folder}/runs.csv`;
}

/**
 * Returns the key of timings.csv, which has the wall-clock timings of runs whose nodes were in other processes. It is
 * the only object that differs when a simulation is repeated.
 */
export function timingsCsvKey(folder: string): string {
  return `${folder}/timings.csv`;
}

function gossipRunFolder(place: RunPlace): string {
  return `${place.folder}/_gossip/${place.graph}${executionPart(place)}${runPart(place)}`;
}

function executionPart({
  execution,
  executions,
}: Pick<RunPlace, 'execution' | 'executions'>): string {
  return executions > 1 ? `/exec-${execution}` : '';
}

function runPart({ run, repetitions }: Pick<RunPlace, 'run' | 'repetitions'>): string {
  return repetitions > 1 ? `/run-${run}` : '';
}

/**
 * A worker's claim on a stretch, that is, a contiguous range of a simulation's runs. `worker` and `stretch` are 0-based
 * indices. The runs that these indices refer to depend on `workers`, the total number of workers.
 */
export interface RunLease {
  readonly workers: number;
  readonly worker: number;
  readonly stretch: number;
  /**
   * Identifies the worker's process, as 8 hex digits. The worker index is not enough, because a worker that has been
   * replaced may still be running.
   */
  readonly holder: string;
}

const NAME = /\/_gossip\/_lease-(\d{1,9})-(\d{1,9})-(\d{1,9})-([0-9a-f]{8})$/;

/**
 * Returns the key of a lease. The key encodes all of the lease's data. The object is deleted when the simulation is
 * complete.
 */
export function leaseKey(folder: string, lease: RunLease): string {
  const { workers, worker, stretch, holder } = lease;
  return `${leasesPrefix(folder)}${workers}-${worker}-${stretch}-${holder}`;
}

/** Returns the common prefix of the keys of a simulation's leases. */
export function leasesPrefix(folder: string): string {
  return `${folder}/_gossip/_lease-`;
}

/** Returns the lease that a key describes, or null if it is the key of another object. */
export function parseLeaseKey(key: string): RunLease | null {
  const match = NAME.exec(key);
  if (match === null) return null;
  const [workers, worker, stretch] = match.slice(1, 4).map(Number);
  return { workers, worker, stretch, holder: match[4] };
}
