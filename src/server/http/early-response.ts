import type { HttpHandler } from './handler.ts';

/** The longest wait between two looks at a response whose end is not sent yet, in milliseconds. */
const MAX_WAIT_MS = 1000;

/** Ends the rest of a request if its response ends first, as after a rejection. Call it before the handler. */
export function endRequestWithResponse(...[request, response]: Parameters<HttpHandler>): void {
  if (!('stream' in response)) {
    // The caller may keep sending. Deno would leave that data unread, and the caller would hang.
    response.on('finish', () => request.resume());
    return;
  }
  const { stream } = response;

  // grpc-go neither ends nor resets such a stream, which would then count against the connection's limit permanently.
  // RFC 9113, section 8.1, has the server reset it without an error. No event says that the trailers are sent.
  function resetOnceSent(waitMs: number): void {
    if (stream.closed || stream.destroyed) return;
    if (stream.state.localClose) stream.close();
    else setTimeout(resetOnceSent, waitMs, Math.min(2 * waitMs, MAX_WAIT_MS)).unref();
  }

  stream.once('finish', () => {
    if (!request.readableEnded) setImmediate(resetOnceSent, 1);
  });
}
