/**
 * Decompresses requests with a bound on memory use.
 *
 * The server's admission control (the gate) cannot provide this bound, for two reasons. First, the gate counts only
 * compressed bytes, which can expand a thousandfold. Second, the gate's queue for large messages does not cover
 * streams, or work that continues after a caller has disconnected.
 */
import { promisify } from 'node:util';
import { brotliDecompress, deflate, gunzip, inflate } from 'node:zlib';
import { Code, ConnectError } from '@connectrpc/connect';
import type { Compression } from '@connectrpc/connect/protocol';
import { compressionBrotli, compressionGzip } from '@connectrpc/connect-node';
import { MAX_SMALL_MESSAGE_BYTES, TOO_MANY_LARGE_MESSAGES } from '../gate/message.ts';

/**
 * A message may always expand by up to this factor when it is decompressed. Without a limit on the ratio, tiny requests
 * could allocate memory faster than the garbage collector frees it.
 */
const MAX_RATIO = 100;
/**
 * Up to this decompressed size, any compression ratio is allowed. The size is enough for the start values of two
 * million nodes, which compress extremely well if they are all equal.
 */
const MAX_BYTES_AT_ANY_RATIO = 16 * 2 ** 20;
/**
 * Once per this many milliseconds, a single message may exceed both `MAX_RATIO` and `MAX_BYTES_AT_ANY_RATIO`. This
 * exception exists because a valid message can consist of identical numbers, and then compresses extremely well.
 */
const EXCESS_INTERVAL_MS = 10_000;

/** Creates a server's codecs. Messages that expand beyond 64 KiB are decompressed one at a time. */
export function createCompressions(): Compression[] {
  let queue: Promise<void> = Promise.resolve();
  let queuedBytes = 0;
  let lastExcess = -Infinity;

  async function decompressNext(codec: typeof gunzip, bytes: Uint8Array, maxBytes: number) {
    const limit = Math.min(maxBytes, Math.max(MAX_BYTES_AT_ANY_RATIO, MAX_RATIO * bytes.length));
    try {
      return await decompress(codec, bytes, limit);
    } catch (error) {
      if (limit === maxBytes || ConnectError.from(error).code !== Code.ResourceExhausted)
        throw error;
      if (performance.now() - lastExcess < EXCESS_INTERVAL_MS)
        throw new ConnectError(
          `${TOO_MANY_LARGE_MESSAGES.message}, or send it uncompressed`,
          Code.ResourceExhausted,
        );
      lastExcess = performance.now();
      return decompress(codec, bytes, maxBytes);
    }
  }

  function enqueue(codec: typeof gunzip, bytes: Uint8Array, maxBytes: number) {
    if (queuedBytes + bytes.length > maxBytes)
      throw new ConnectError(TOO_MANY_LARGE_MESSAGES.message, Code.ResourceExhausted);
    queuedBytes += bytes.length;
    const release = () => {
      queuedBytes -= bytes.length;
    };
    const result = queue.then(() => decompressNext(codec, bytes, maxBytes));
    queue = result.then(release, release);
    return result;
  }

  const withQueue = (
    { name, compress }: Omit<Compression, 'decompress'>,
    codec: typeof gunzip,
  ): Compression => ({
    name,
    compress,
    decompress: (bytes, maxBytes) =>
      decompress(codec, bytes, Math.min(MAX_SMALL_MESSAGE_BYTES, maxBytes)).catch(
        (error: ConnectError) => {
          if (maxBytes <= MAX_SMALL_MESSAGE_BYTES || error.code !== Code.ResourceExhausted)
            throw error;
          return enqueue(codec, bytes, maxBytes);
        },
      ),
  });
  return [
    withQueue(compressionGzip, gunzip),
    withQueue(compressionBrotli, brotliDecompress),
    // In gRPC as in HTTP, deflate means the zlib format (RFC 1950).
    withQueue({ name: 'deflate', compress: promisify(deflate) }, inflate),
  ];
}

async function decompress(codec: typeof gunzip, bytes: Uint8Array, limit: number) {
  // Connect's protocol forbids decompressing an empty body.
  if (bytes.length === 0) return new Uint8Array(0);
  try {
    // Decompress a large message into a single chunk of the maximum size. The operating system commits the chunk's
    // memory only as data is written to it. With small chunks, the output would have to be concatenated into a second
    // copy.
    const chunkSize = limit > MAX_SMALL_MESSAGE_BYTES ? limit + 1 : undefined;
    return await promisify(codec)(bytes, { chunkSize, maxOutputLength: limit });
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
      ? new ConnectError(
          `the decompressed message is larger than ${limit} bytes`,
          Code.ResourceExhausted,
        )
      : ConnectError.from(error, Code.InvalidArgument);
  }
}
