import type { Http2Server } from 'node:http2';
import { collectGarbage } from '../../base/runtime/memory.ts';
import type { HttpHandler } from './handler.ts';

/** About how much garbage a reset stream leaves, in bytes. */
const STREAM_BYTES = 4096;
/** The garbage that may always build up, in bytes. */
const MIN_BUDGET_BYTES = 16 * 2 ** 20;
/**
 * The garbage that may build up, as a share of the heap in use. A collection takes longer in a large heap, so a fixed
 * budget would let strangers stall a large host.
 */
const HEAP_SHARE = 1 / 3;

/**
 * Passes the calls of an HTTP/2 server to `answer`, except those that are canceled (reset) as soon as they are made.
 *
 * @param onReset is called for each call that is skipped
 */
export function answerUnlessReset(
  server: Http2Server,
  answer: HttpHandler,
  onReset = limitResetGarbage(),
): void {
  server.on('request', (request, response) => {
    // The reset may be in the part of the read that is not parsed yet.
    setImmediate(() => (response.stream?.closed ? onReset() : answer(request, response)));
  });
  // The runtime's listener creates a request and a response even for a closed stream, which doubles its garbage.
  const [createRequest] = server.listeners('stream') as ((...args: unknown[]) => void)[];
  server.removeAllListeners('stream');
  server.on('stream', (stream, ...rest) => {
    if (!stream.closed) return createRequest.call(server, stream, ...rest);
    // Most codes of a reset are reported as errors.
    stream.on('error', () => {});
    onReset();
  });
}

/**
 * Bounds the garbage of reset streams. Returns a function to call for each of them.
 *
 * A connection can create over a thousand streams in one turn of the event loop before the rate limit closes it, and
 * the next connection starts over. So many are alive at once that V8 takes them for long-lived objects, and grows the
 * heap instead of freeing them.
 *
 * @param collect frees the garbage
 * @param measureHeap returns the bytes of the heap that are in use
 */
export function limitResetGarbage(
  collect = collectGarbage,
  measureHeap = (): number => process.memoryUsage().heapUsed,
): () => void {
  let budget = MIN_BUDGET_BYTES;
  return () => {
    budget -= STREAM_BYTES;
    if (budget > 0) return;
    budget = Infinity;
    // The streams of this turn of the event loop are still reachable.
    setImmediate(() => {
      collect();
      budget = Math.max(MIN_BUDGET_BYTES, HEAP_SHARE * measureHeap());
    });
  };
}
