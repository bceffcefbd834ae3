import type { Writable } from 'node:stream';
import { pMapIterable } from 'p-map';
import type { Message } from '../../../base/errors/index.ts';
import { manifestText, parseManifest, withoutPaths } from '../../../simulator/manifests/index.ts';
import {
  logsFolder,
  manifestKey,
  parseBlockKey,
  parseLeaseKey,
  runsCsvKey,
} from '../../../simulator/results/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { findSearches, isSearchKey, toSearchObject } from '../searches.ts';
import { writeArchive } from './archive.ts';
import { type ArchivedSimulation, createObjectClassifier } from './object-kind.ts';

/** Number of objects to read concurrently. It is low, because some objects are large. */
const READ_CONCURRENCY = 4;

/** An additional object for an archive. */
export interface PackedObject {
  readonly key: string;
  readonly bytes: Uint8Array;
}

/** Options for packing an archive. */
export interface PackOptions {
  readonly signal: AbortSignal;
  /** Additional objects that are not in the storage. */
  readonly more?: AsyncIterable<PackedObject>;
  /** Receives a message for each object that is not packed. */
  readonly notice: (text: Message) => void;
}

/**
 * Packs a simulation, and the searches that have it as a finalist, into a stream (.tar.gz), with a few objects in memory
 * at a time. Returns the number of objects.
 */
export async function packInto(
  storage: Storage,
  simulation: ArchivedSimulation,
  to: Writable,
  { signal, more = none(), notice }: PackOptions,
): Promise<number> {
  const classify = createObjectClassifier(simulation);
  let count = 0;
  async function* keys() {
    for await (const key of listResultKeys(storage, simulation.folder)) {
      if (classify(key) !== null) yield key;
      else notice(`${key} is not packed: it is not part of a simulation's results`);
    }
  }
  async function* objects() {
    const get = async (key: string) => ({ key, bytes: await storage.get(key) });
    for await (const { key, bytes } of pMapIterable(keys(), get, {
      concurrency: READ_CONCURRENCY,
    })) {
      if (bytes === null) continue;
      count++;
      yield { key, bytes: toArchived(simulation.folder, key, bytes) };
    }
    for await (const search of findSearches(storage, ({ message }) => notice(message))) {
      if (!search.folders.includes(simulation.folder)) continue;
      count++;
      yield toSearchObject(search);
    }
    for await (const object of more) {
      count++;
      yield object;
    }
  }
  await writeArchive(to, objects(), signal);
  return count;
}

/** Returns an object of a simulation as an archive has it: unchanged, except that the manifest has no paths. */
export function toArchived(folder: string, key: string, bytes: Uint8Array): Uint8Array {
  if (key !== manifestKey(folder)) return bytes;
  const manifest = parseManifest(bytes, key);
  const text = manifestText(withoutPaths(manifest));
  return text === manifestText(manifest) ? bytes : Buffer.from(text);
}

/**
 * The order in which the objects of a simulation are written: lower ranks first. The manifest comes first, because it
 * identifies the simulation. An object that marks other objects as complete is written after those objects. As a
 * result, a partially written simulation is recognized as incomplete, and its missing runs can be executed later.
 */
export const RANKS = [0, 1, 2, 3, 4] as const;

/** Returns the position of an object in the write order (see `RANKS`). */
export function rankOf(folder: string, key: string): (typeof RANKS)[number] {
  if (key === manifestKey(folder) || isSearchKey(key)) return 0;
  if (key === runsCsvKey(folder)) return 4;
  if (key.endsWith('_run.json') || parseBlockKey(key) !== null) return 3;
  return key.endsWith('_summary.json') ? 2 : 1;
}

/**
 * Yields the keys of a simulation's results. The objects that mark runs as finished come first. As a result, every run
 * that the archive marks as finished has all its objects, even if the simulation is still running.
 */
async function* listResultKeys(storage: Storage, folder: string): AsyncGenerator<string> {
  yield runsCsvKey(folder);
  for (const marks of [true, false]) {
    for await (const key of storage.list(marks ? `${folder}/_gossip/` : `${folder}/`)) {
      // Leases and logs are only useful in the original storage.
      if (parseLeaseKey(key) !== null || key.startsWith(`${logsFolder(folder)}/`)) continue;
      const rank = rankOf(folder, key);
      if (rank < 4 && (rank === 3) === marks) yield key;
    }
  }
}

async function* none(): AsyncGenerator<PackedObject> {}
