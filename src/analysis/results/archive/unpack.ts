import { GossipError, inputError, type Message, msg, setting } from '../../../base/errors/index.ts';
import type { Manifest } from '../../../simulator/manifests/index.ts';
import { timingsCsvKey } from '../../../simulator/results/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { isSearchKey } from '../searches.ts';
import { type ArchivedObject, readArchive } from './archive.ts';
import { checkObjects, simulationInArchive } from './check.ts';
import { RANKS, rankOf, toArchived } from './pack.ts';

/**
 * Limits on one batch of concurrent writes: the number of objects, and their approximate total size in bytes. Writing
 * concurrently is faster with remote storage.
 */
const MAX_BATCH_OBJECTS = 16;
const MAX_BATCH_BYTES = 16 * 2 ** 20;

/** The result of unpacking an archive. */
export interface Unpacked {
  readonly folder: string;
  /** Number of new objects. */
  readonly written: number;
  /** Number of objects that already existed with the same content. */
  readonly found: number;
  /** Null for results of the original Python implementation, which have no manifest. */
  readonly manifest: Manifest | null;
}

/** An archive was not unpacked, because the storage has other content under some of its keys. */
export class ArchiveConflictError extends GossipError {
  /** The folder of the archive's simulation. */
  readonly folder: string;
  /** The keys of all objects that differ. */
  readonly keys: readonly string[];

  constructor(storage: Storage, folder: string, keys: readonly string[]) {
    super('input', describeConflict(storage, keys[0]));
    this.folder = folder;
    this.keys = keys;
  }
}

/**
 * Restores a simulation from a file written by `packInto`. The file is untrusted, so nothing is written until all
 * objects have been validated and compared with existing objects. Objects are written in the order of `RANKS`, so after
 * an interruption the import can be repeated, or the missing runs can be executed.
 *
 * @param maxBytes maximum unpacked size of the archive, in bytes
 * @throws GossipError `input` if the archive is invalid
 * @throws ArchiveConflictError if existing objects differ
 */
export async function unpackSimulation(
  file: string,
  storage: Storage,
  maxBytes: number,
  signal?: AbortSignal,
): Promise<Unpacked> {
  const simulation = await simulationInArchive(file, maxBytes);
  const { folder, manifest, keys } = simulation;
  await checkObjects(file, maxBytes, simulation);
  const conflicts = await findConflicts(file, storage, folder, maxBytes);
  if (conflicts.length > 0) throw new ArchiveConflictError(storage, folder, conflicts);
  let written = 0;
  let found = 0;
  const ranks = new Set(keys.map((key) => rankOf(folder, key)));
  for (const rank of RANKS.filter((rank) => ranks.has(rank))) {
    for await (const batch of batches(readArchive(file, maxBytes), folder, rank)) {
      signal?.throwIfAborted();
      const done = await Promise.all(batch.map((object) => restore(storage, object, folder)));
      written += done.filter(Boolean).length;
      found += done.filter((wrote) => !wrote).length;
    }
  }
  return { folder, written, found, manifest };
}

/** Returns the keys of the archive's objects that already exist in a simulation's folder with different content. */
async function findConflicts(
  file: string,
  storage: Storage,
  folder: string,
  maxBytes: number,
): Promise<string[]> {
  const existing = new Set<string>();
  for await (const key of storage.list(`${folder}/`)) existing.add(key);
  if (existing.size === 0) return [];
  const conflicts: string[] = [];
  for await (const { key, pieces } of readArchive(file, maxBytes)) {
    if (!existing.has(key)) continue;
    const object = { key, pieces: await Array.fromAsync(pieces) };
    if (!(await isStored(storage, object, folder))) conflicts.push(key);
  }
  return conflicts;
}

interface BufferedObject {
  readonly key: string;
  readonly pieces: readonly Uint8Array[];
}

/**
 * Yields the objects that have the given position (`rank`) in the write order, in batches that can be written
 * concurrently.
 */
async function* batches(
  objects: AsyncIterable<ArchivedObject>,
  folder: string,
  rank: number,
): AsyncGenerator<readonly BufferedObject[]> {
  let batch: BufferedObject[] = [];
  let size = 0;
  for await (const object of objects) {
    const { key } = object;
    if (rankOf(folder, key) !== rank) continue;
    batch.push({ key, pieces: await Array.fromAsync(object.pieces) });
    size += object.size;
    if (batch.length < MAX_BATCH_OBJECTS && size < MAX_BATCH_BYTES) continue;
    yield batch;
    batch = [];
    size = 0;
  }
  if (batch.length > 0) yield batch;
}

/** Writes an object. Returns false if it already exists. */
async function restore(storage: Storage, object: BufferedObject, folder: string): Promise<boolean> {
  const { key, pieces } = object;
  const contentType = inferContentType(key);
  if (await storage.put(key, pieces, { ifAbsent: true, contentType })) return true;
  if (!(await isStored(storage, object, folder))) throw inputError(describeConflict(storage, key));
  return false;
}

/** Returns whether an object equals the stored object with the same key. */
async function isStored(
  storage: Storage,
  { key, pieces }: BufferedObject,
  folder: string,
): Promise<boolean> {
  // Timings are measured, and a search has its date, so they differ each time they are run.
  if (key === timingsCsvKey(folder) || isSearchKey(key)) return true;
  const stored = await storage.get(key);
  if (isEqual(stored, pieces)) return true;
  try {
    return isEqual(stored && toArchived(folder, key, stored), pieces);
  } catch {
    // An invalid manifest differs from the archive's, which has been validated.
    return false;
  }
}

function describeConflict(storage: Storage, key: string): Message {
  return msg`${storage.describe()}/${key} exists and differs from the archive; nothing was overwritten. Choose another location with ${setting('results')}`;
}

function isEqual(existing: Uint8Array | null, pieces: readonly Uint8Array[]): boolean {
  let end = 0;
  for (const piece of pieces) {
    const begin = end;
    end += piece.length;
    if (existing === null || Buffer.compare(existing.subarray(begin, end), piece) !== 0)
      return false;
  }
  return existing?.length === end;
}

function inferContentType(key: string): string {
  const types: Readonly<Record<string, string>> = {
    json: 'application/json',
    jsonl: 'application/json',
    csv: 'text/csv',
    gexf: 'application/xml',
    gif: 'image/gif',
    wasm: 'application/wasm',
    gz: 'application/gzip',
    png: 'image/png',
  };
  return types[key.slice(key.lastIndexOf('.') + 1)] ?? 'application/octet-stream';
}
