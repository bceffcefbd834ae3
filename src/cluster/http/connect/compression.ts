/**
 * Decompression of requests in bounded memory. The gate counts only compressed bytes, which can grow a thousandfold, and its
 * queue covers neither streams nor the work that continues after a caller has disconnected.
 */
import { promisify } from 'node:util';
import { brotliDecompress, gunzip } from 'node:zlib';
import { Code, ConnectError } from '@connectrpc/connect';
import type { Compression } from '@connectrpc/connect/protocol';
import { compressionBrotli, compressionGzip } from '@connectrpc/connect-node';
import { NO_ROOM, SMALL } from '../gate/message.ts';

/** How many times larger a message may always become. Without a limit, tiny requests make garbage faster than it is collected. */
const MAX_RATIO = 100;
/** Up to this size, any ratio is allowed: it holds the equal start values of two million nodes. */
const MAX_BYTES_AT_ANY_RATIO = 16 * 2 ** 20;
/** One message may exceed both in this many milliseconds, since a valid one can consist of equal numbers. */
const EXCESS_INTERVAL_MS = 10_000;

/** Creates gzip and Brotli for a server. Messages that grow beyond 64 KiB are decompressed one at a time. */
export function createCompressions(): Compression[] {
  let queue: Promise<void> = Promise.resolve();
  let queuedBytes = 0;
  let lastExcess = -Infinity;

  async function decompressNext(codec: typeof gunzip, bytes: Uint8Array, maxBytes: number) {
    const limit = Math.min(maxBytes, Math.max(MAX_BYTES_AT_ANY_RATIO, MAX_RATIO * bytes.length));
    try {
      return await decompressLarge(codec, bytes, limit);
    } catch (error) {
      if (limit === maxBytes || ConnectError.from(error).code !== Code.ResourceExhausted)
        throw error;
      if (performance.now() - lastExcess < EXCESS_INTERVAL_MS)
        throw new ConnectError(
          `${NO_ROOM.message}, or send it uncompressed`,
          Code.ResourceExhausted,
        );
      lastExcess = performance.now();
      return decompressLarge(codec, bytes, maxBytes);
    }
  }

  function enqueue(codec: typeof gunzip, bytes: Uint8Array, maxBytes: number) {
    if (queuedBytes + bytes.length > maxBytes)
      throw new ConnectError(NO_ROOM.message, Code.ResourceExhausted);
    queuedBytes += bytes.length;
    const release = () => {
      queuedBytes -= bytes.length;
    };
    const result = queue.then(() => decompressNext(codec, bytes, maxBytes));
    queue = result.then(release, release);
    return result;
  }

  const withQueue = (compression: Compression, codec: typeof gunzip): Compression => ({
    ...compression,
    decompress: (bytes, maxBytes) =>
      compression.decompress(bytes, Math.min(SMALL, maxBytes)).catch((error: ConnectError) => {
        if (maxBytes <= SMALL || error.code !== Code.ResourceExhausted) throw error;
        return enqueue(codec, bytes, maxBytes);
      }),
  });
  return [withQueue(compressionGzip, gunzip), withQueue(compressionBrotli, brotliDecompress)];
}

async function decompressLarge(codec: typeof gunzip, bytes: Uint8Array, limit: number) {
  try {
    // A single chunk takes memory only where it is written. Small chunks would be joined in a second copy.
    return await promisify(codec)(bytes, { chunkSize: limit + 1, maxOutputLength: limit });
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
      ? new ConnectError(
          `the decompressed message is larger than ${limit} bytes`,
          Code.ResourceExhausted,
        )
      : ConnectError.from(error, Code.InvalidArgument);
  }
}
