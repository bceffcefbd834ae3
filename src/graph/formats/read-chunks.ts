import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { GossipError, inputError } from '../../base/errors/index.ts';

const chunkBytes = 1 << 18;

/**
 * Reads the bytes of a file, uncompressed if its name ends in .gz.
 *
 * @throws GossipError with the file's name if it cannot be read
 */
export async function* readChunks(file: string): AsyncGenerator<Uint8Array> {
  try {
    const stats = await stat(file);
    if (stats.isDirectory()) throw inputError(`${file} is a folder, not a file`);
    if (!stats.isFile()) throw inputError(`${file} is not a regular file`);
    yield* unpacked(file, createReadStream(file, { highWaterMark: chunkBytes }));
  } catch (error) {
    throw error instanceof GossipError ? error : readError(file, error as NodeJS.ErrnoException);
  }
}

/** Reads bytes that are already in memory like readChunks. The name only determines whether they are compressed. */
export async function* chunksOf(file: string, bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  if (!isPacked(file)) return yield bytes;
  try {
    yield* unpacked(file, Readable.from([bytes], { objectMode: false }));
  } catch (error) {
    throw readError(file, error as NodeJS.ErrnoException);
  }
}

async function* unpacked(file: string, stream: Readable): AsyncGenerator<Uint8Array> {
  if (!isPacked(file)) return yield* stream;
  const gunzip = createGunzip({ chunkSize: chunkBytes });
  stream.on('error', (error) => gunzip.destroy(error));
  try {
    yield* stream.pipe(gunzip);
  } finally {
    stream.destroy();
  }
}

function isPacked(file: string): boolean {
  return /\.gz$/i.test(file);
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
