import { createHash, randomUUID } from 'node:crypto';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { Deserializer, Serializer } from 'node:v8';

/**
 * A cache in a folder, which several processes can use concurrently. If the folder is not writable, nothing is stored.
 * Corrupted files are treated as missing. Neither method throws.
 */
export interface DiskCache {
  /** Returns the value of a key, or undefined if it is missing. */
  read(key: string): unknown;
  /**
   * Stores a value under a key.
   *
   * @param value plain data and typed arrays, as for structuredClone
   */
  write(key: string, value: unknown): void;
}

/** The file extension of cache entries. Other files in the folder are ignored. */
const EXTENSION = '.kept';

/** The length of the SHA-256 checksum that precedes each value. */
const HASH_BYTES = 32;

/**
 * Creates a cache in `folder`.
 *
 * @param maxBytes the maximum total size of the files, in bytes. The least recently used files are evicted
 */
export function createDiskCache(folder: string, maxBytes: number): DiskCache {
  const getEntryPath = (key: string) =>
    join(folder, sha256(Buffer.from(key)).toString('hex') + EXTENSION);

  function makeRoom(size: number): void {
    const files = readdirSync(folder)
      .filter((name) => name.endsWith(EXTENSION))
      .map((name) => join(folder, name))
      // Another process may have removed the file in the meantime.
      .map((path) => ({ path, found: statSync(path, { throwIfNoEntry: false }) }))
      .sort((a, b) => (b.found?.mtimeMs ?? 0) - (a.found?.mtimeMs ?? 0));
    let room = maxBytes - size;
    for (const { path, found } of files) {
      room -= found?.size ?? 0;
      if (room < 0) rmSync(path, { force: true });
    }
  }

  return {
    read(key) {
      const file = getEntryPath(key);
      const value = attempt(() => unpack(readFileSync(file)));
      const now = new Date();
      if (value !== undefined) attempt(() => utimesSync(file, now, now));
      return value;
    },
    write(key, value) {
      const bytes = pack(value);
      if (bytes.length > maxBytes) return;
      const temporary = join(folder, randomUUID() + EXTENSION);
      attempt(() => {
        mkdirSync(folder, { recursive: true });
        makeRoom(bytes.length);
        writeFileSync(temporary, bytes);
        renameSync(temporary, getEntryPath(key));
      });
      attempt(() => rmSync(temporary, { force: true }));
    },
  };
}

/**
 * Serializes a value and prepends its checksum. This uses `Serializer` rather than `v8.serialize`. With `v8.serialize`,
 * the deserialized typed arrays would all share one buffer, which could not be transferred to another thread.
 */
function pack(value: unknown): Buffer {
  const serializer = new Serializer();
  serializer.writeHeader();
  serializer.writeValue(value);
  const bytes = serializer.releaseBuffer();
  return Buffer.concat([sha256(bytes), bytes]);
}

function unpack(file: Buffer): unknown {
  const bytes = file.subarray(HASH_BYTES);
  if (!sha256(bytes).equals(file.subarray(0, HASH_BYTES))) return undefined;
  const deserializer = new Deserializer(bytes);
  deserializer.readHeader();
  return deserializer.readValue();
}

function sha256(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
