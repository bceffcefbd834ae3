import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { recordInput } from '../../base/runtime/input-files.ts';
import { joinBytes } from './read-text.ts';
import { peek, toStream } from './text.ts';

const chunkBytes = 1 << 18;

/**
 * Reads the bytes of a file, decompressing them if it is a gzip file.
 *
 * @throws GossipError with the file's name if it cannot be read
 */
export async function* readChunks(file: string): AsyncGenerator<Uint8Array> {
  try {
    const stats = await stat(file);
    if (stats.isDirectory()) throw inputError(`${file} is a folder, not a file`);
    if (!stats.isFile()) throw inputError(`${file} is not a regular file`);
    recordInput(file);
    yield* gunzipIfNeeded(createReadStream(file, { highWaterMark: chunkBytes }));
  } catch (error) {
    throw error instanceof GossipError ? error : readError(file, error as NodeJS.ErrnoException);
  }
}

/** Like `readChunks`, but for bytes that are already in memory. */
export async function* readChunksFromBytes(
  file: string,
  bytes: Uint8Array,
): AsyncGenerator<Uint8Array> {
  try {
    yield* gunzipIfNeeded([bytes]);
  } catch (error) {
    throw readError(file, error as NodeJS.ErrnoException);
  }
}

/**
 * Decompresses gzip data, and passes other data through. Detects gzip by content, because browsers decompress some
 * downloads without changing their names.
 */
async function* gunzipIfNeeded(
  bytes: AsyncIterable<Uint8Array> | Uint8Array[],
): AsyncGenerator<Uint8Array> {
  const chunks = toStream(bytes);
  try {
    const { first, stream } = await peek(chunks, 1);
    const [a, b] = joinBytes(first.map((chunk) => chunk.subarray(0, 2)));
    if (a !== 0x1f || b !== 0x8b) return yield* stream;
    // The error callback can be empty: an error in the source stream also reaches the gunzip stream, so this `yield*`
    // throws it.
    yield* pipeline(Readable.from(stream), createGunzip({ chunkSize: chunkBytes }), () => {});
  } finally {
    await chunks.return(undefined);
  }
}

function readError(file: string, cause: NodeJS.ErrnoException): GossipError {
  const { code = '' } = cause;
  const reason =
    code === 'ENOENT'
      ? 'the file does not exist'
      : code === 'EACCES' || code === 'EPERM'
        ? 'no permission to read the file'
        : code === 'ELOOP'
          ? 'the file is a symbolic link that refers to itself'
          : code.startsWith('Z_')
            ? `the gzip file is damaged or incomplete (${cause.message})`
            : cause.message;
  return inputError(reason, { place: file, cause });
}
