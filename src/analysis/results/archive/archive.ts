import { createReadStream } from 'node:fs';
import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { extract, pack } from 'tar-stream';
import { GossipError, inputError, msg, setting } from '../../../base/errors/index.ts';
import { keySegments } from '../../../storage/index.ts';

/** An object in an archive. */
export interface ArchivedObject {
  readonly key: string;
  /** Size in bytes. */
  readonly size: number;
  /**
   * The content, in chunks. It can only be read before the iteration advances to the next object. Callers do not have
   * to read it.
   */
  readonly pieces: AsyncIterable<Uint8Array>;
}

/** Maximum size of an object in bytes. Storing an object requires holding all of it in memory. */
const MAX_OBJECT_BYTES = 2 ** 30;
/** Limits on the overhead of the tar format, in bytes: the header of each entry, and the zero padding at the end. */
const MAX_ENTRY_OVERHEAD_BYTES = 4096;
const MAX_END_PADDING_BYTES = 2 ** 20;
/** Attributes of every file in an archive. They are constant, so that the same objects produce the same archive. */
const FILE = { mode: 0o644, mtime: new Date(0) };

/** Writes objects to a .tar.gz, one at a time. */
export async function writeArchive(
  to: Writable,
  objects: AsyncIterable<{ readonly key: string; readonly bytes: Uint8Array }>,
  signal?: AbortSignal,
): Promise<void> {
  const tar = pack();
  const written = pipeline(tar, createGzip(), to, { signal });
  const packed = (async () => {
    for await (const { key, bytes } of objects) {
      if (bytes.length > MAX_OBJECT_BYTES) throw tooLarge(key, bytes.length);
      await new Promise<void>((resolve, reject) => {
        const content = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
        const header = { ...FILE, name: key, size: bytes.length };
        const entry = tar.entry(header, content, (error) => (error ? reject(error) : resolve()));
        // If `to` fails, the entry emits its error too, which would end the process.
        entry.on('error', reject);
      });
    }
    tar.finalize();
  })();
  // If packing fails, abort the write pipeline as well.
  packed.catch((error) => tar.destroy(error));
  await Promise.all([written, packed]);
}

/**
 * Yields the objects in a .tar.gz, one at a time. The archive is untrusted, so every entry must be a file whose name is
 * a valid storage key. The total unpacked size, the tar overhead and the size of each object are limited.
 *
 * @param maxBytes maximum unpacked size, in bytes
 * @throws GossipError `input` if an entry is invalid or the archive is incomplete
 */
export async function* readArchive(file: string, maxBytes: number): AsyncGenerator<ArchivedObject> {
  const tar = extract();
  const source = createReadStream(file);
  const budget = { all: maxBytes, beyondObjects: MAX_END_PADDING_BYTES };
  const read = pipeline(source, createGunzip(), limitSize(budget, file, maxBytes), tar);
  // The error is handled below. Without this handler, it would first be reported as an unhandled rejection.
  read.catch(() => {});
  try {
    for await (const entry of tar) {
      const { name, type, size = 0 } = entry.header;
      const shown = `${file}: the entry ${JSON.stringify(name.slice(0, 200))}`;
      budget.beyondObjects += MAX_ENTRY_OVERHEAD_BYTES;
      if (type === 'directory') {
        entry.resume();
        continue;
      }
      if (type !== 'file') {
        throw inputError(
          `${shown} is not a file (${type}); an archive of results contains only files`,
        );
      }
      keySegments(name);
      if (size > MAX_OBJECT_BYTES) throw tooLarge(shown, size);
      budget.beyondObjects += size;
      let taken = false;
      async function* pieces() {
        taken = true;
        try {
          for await (const piece of entry) yield piece as Uint8Array;
        } catch (error) {
          throw toReadError(error, file);
        }
      }
      yield { key: name, size, pieces: pieces() };
      if (!taken) entry.resume();
    }
    await read;
  } catch (error) {
    throw toReadError(error, file);
  } finally {
    tar.destroy();
    source.destroy();
  }
}

/**
 * Passes bytes through, and throws once a size limit is exceeded. A small archive can unpack to more than a disk can
 * store.
 */
function limitSize(budget: { all: number; beyondObjects: number }, file: string, maxBytes: number) {
  return async function* (source: AsyncIterable<Buffer>) {
    for await (const piece of source) {
      budget.all -= piece.length;
      budget.beyondObjects -= piece.length;
      if (budget.all < 0) {
        throw inputError(
          msg`${file} unpacks to more than ${maxBytes / 1e9} GB; if you expect this size, raise the limit with ${setting('maxSize')}`,
        );
      }
      if (budget.beyondObjects < 0) {
        throw inputError(
          `${file} is not an archive of results: it contains too much overhead (data outside its files, such as tar headers or padding)`,
        );
      }
      yield piece;
    }
  };
}

function tooLarge(what: string, size: number): GossipError {
  return inputError(
    `${what} has ${size} bytes, but a file in an archive can have at most ${MAX_OBJECT_BYTES}; copy the folder instead of using an archive`,
  );
}

function toReadError(error: unknown, file: string): unknown {
  if (error instanceof GossipError) return error;
  const { syscall, code, message } = error as NodeJS.ErrnoException;
  if (syscall !== undefined) {
    const reason = code === 'ENOENT' ? 'there is no such file' : message;
    return inputError(`cannot read ${file}: ${reason}`, { cause: error });
  }
  return inputError(
    `${file} is incomplete, or was not created by the command "gossip results export": ${message}`,
    {
      cause: error,
    },
  );
}
