import { Code, ConnectError } from '@connectrpc/connect';
import type { Preparation, PrepareRequest } from './prepare.ts';
import { createPreparingThread } from './preparing-thread.ts';

/** Number of threads. Slow files block other requests only if they occupy all threads. */
const THREADS = 3;
/** Time limit for reading and planning a request. */
const SECONDS = 30;
/** Maximum number of requests in progress. Further ones are rejected. */
const MOST_WAITING = 16;

/** Prepares simulations in a few threads, so that the server stays responsive. */
export interface Preparing {
  /** Throws ConnectError if a request needs too much memory or time, or if too many requests are waiting. */
  prepare(request: PrepareRequest): Promise<Preparation>;
  /** Stops all requests. */
  stop(): void;
}

/** Creates the threads; `seconds` is the time limit per request. */
export function createPreparing(seconds = SECONDS): Preparing {
  const stopped = new AbortController();
  const threads = Array.from({ length: THREADS }, () =>
    createPreparingThread(seconds, stopped.signal),
  );
  return {
    async prepare(request) {
      if (threads.reduce((sum, thread) => sum + thread.waiting(), 0) >= MOST_WAITING) {
        throw new ConnectError(
          'too many requests are being processed; try again in a moment',
          Code.ResourceExhausted,
        );
      }
      // The first thread with the fewest requests, so that threads start only if needed.
      const [thread] = threads.toSorted((a, b) => a.waiting() - b.waiting());
      return thread.prepare(request);
    },
    stop() {
      stopped.abort(new ConnectError('the server is shutting down', Code.Unavailable));
    },
  };
}
