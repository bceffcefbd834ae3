import { basename, dirname, resolve } from 'node:path';
import { manifestKey } from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import { runOfKey } from './stored-run.ts';

/** A storage, or the folder of one simulation in it. */
export interface ResultsLocation {
  readonly storage: Storage;
  /** The folder of the simulation, or null for the whole storage. */
  readonly folder: string | null;
}

/** Opens the results at `where`, which is either a whole storage or the folder of one simulation inside a storage. */
export async function openResults(
  where: string,
  open: (where: string) => Promise<Storage>,
): Promise<ResultsLocation> {
  const storage = await open(where);
  const split = splitLocation(where);
  if (split === null || !(await isSimulation(storage, split.folder))) {
    return { storage, folder: null };
  }
  return { storage: await open(split.parent), folder: split.folder };
}

/** Splits a location into its parent and its last path segment. Returns null if there is only one segment. */
function splitLocation(where: string): { parent: string; folder: string } | null {
  const bucket = /^(s3:\/\/[^/]+(?:\/.+)?)\/([^/]+)\/*$/.exec(where);
  if (bucket !== null) return { parent: bucket[1], folder: bucket[2] };
  if (where.startsWith('s3://')) return null;
  const path = /^\.*$/.test(basename(where)) ? resolve(where) : where;
  return basename(path) === '' ? null : { parent: dirname(path), folder: basename(path) };
}

/**
 * Checks whether the root of the storage is the folder of a single simulation, rather than a folder that contains
 * simulations. `folder` is the name of the root folder.
 */
async function isSimulation(storage: Storage, folder: string): Promise<boolean> {
  const file = manifestKey(folder).slice(folder.length + 1);
  if ((await storage.get(file)) !== null) return true;
  for await (const key of storage.list('')) {
    const run = runOfKey(`${folder}/${key}`);
    if (run !== null && folder.startsWith(`${run.simulation}-`)) return true;
    if (runOfKey(key) !== null) return false;
  }
  return false;
}
