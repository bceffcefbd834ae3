import { findSimulations, type StoredSimulation } from '../../../../analysis/results/index.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { nameProblem } from '../../../../graph/formats/index.ts';
import { type Manifest, timedKindOf } from '../../../../simulator/manifests/index.ts';
import type { TimedKind } from '../../../../simulator/record/timed-outcomes.ts';
import type { Storage } from '../../../../storage/index.ts';
import { failedPrecondition, invalid, missing } from './rpc-errors.ts';

/** Finds a stored simulation by its folder name. Throws ConnectError if the name is invalid or unknown. */
export type FindSimulation = (folder: string) => Promise<StoredSimulation>;

/** A stored simulation that is timed. */
export interface TimedSimulation extends StoredSimulation {
  readonly manifest: Manifest & { readonly timedKind: TimedKind };
}

/**
 * How long a simulation stays cached, in milliseconds. This is long enough for all requests of one page load to share a
 * single read from storage.
 */
const CACHE_TTL_MS = 2000;
const MAX_CACHED = 8;
/** The maximum length of a request field that is quoted in an error message. */
const MAX_QUOTED_LENGTH = 80;

/**
 * Creates a caching `FindSimulation`.
 *
 * @param ended returns the number of jobs that have ended. A change in this number invalidates the cache.
 */
export function createFindSimulation(storage: Storage, ended: () => number): FindSimulation {
  const found = createCache<StoredSimulation>({
    most: MAX_CACHED,
    sizeOf: () => 1,
    age: CACHE_TTL_MS,
  });
  return async (folder) => {
    checkFolderName(folder);
    return found.get(`${ended()} ${folder}`, () => find(storage, folder));
  };
}

/** Throws ConnectError if a simulation is round-based. */
export function checkIsTimed(simulation: StoredSimulation): asserts simulation is TimedSimulation {
  if (timedKindOf(simulation.manifest) !== undefined) return;
  throw failedPrecondition(
    `${simulation.folder} is a round-based simulation, but this request needs a timed simulation: open it from the overview page`,
  );
}

/** Throws ConnectError if a simulation is timed. */
export function checkIsRoundBased({ folder, manifest }: StoredSimulation): void {
  if (timedKindOf(manifest) === undefined) return;
  throw failedPrecondition(
    `${folder} is a timed simulation, but this request needs a round-based simulation: open it from the overview page`,
  );
}

async function find(storage: Storage, folder: string): Promise<StoredSimulation> {
  // Accept a folder only if it appears in the storage's listing. A storage can also read folders that it does not list,
  // such as the targets of symbolic links, and those must not be served.
  if (await isListed(storage, folder)) {
    const wanted = { folder, simulations: null, algorithms: null };
    const fail = (problem: Error) => {
      throw problem;
    };
    for await (const simulation of findSimulations(storage, wanted, fail)) return simulation;
  }
  throw missing(`the results contain no simulation ${quoteField(folder)}`);
}

async function isListed(storage: Storage, folder: string): Promise<boolean> {
  for await (const found of storage.folders(folder)) if (found === folder) return true;
  return false;
}

/** Throws ConnectError if a name is not a valid folder name. */
function checkFolderName(folder: string): void {
  const isName =
    folder !== '' &&
    folder !== '.' &&
    folder !== '..' &&
    !/[/\\\0]/.test(folder) &&
    folder.isWellFormed();
  if (isName && folder.length <= 255) return;
  throw invalid(
    `folder: ${quoteField(folder)} is invalid. Use a folder that ListSimulations returns`,
  );
}

/** Throws ConnectError if a simulation does not have this graph. */
export function checkGraphExists(
  { folder, graphs, manifest }: StoredSimulation,
  graph: string,
): void {
  const isThere = graphs.includes(graph);
  // Without a manifest, the graph names come from storage keys, so they are known to be safe. The names in a manifest
  // can be arbitrary strings, so they are validated below.
  if (isThere && manifest === null) return;
  const problem = nameProblem(graph);
  if (problem !== null) throw invalid(`graph: ${quoteField(graph)} ${problem}`);
  if (!isThere) throw missing(`there is no graph ${graph} in ${folder}`);
}

/** Truncates and quotes a request field for use in an error message. */
export function quoteField(text: string): string {
  const short = text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text;
  return JSON.stringify(short).replace(/[\p{Cc}\p{Cf}]/gu, '\ufffd');
}
