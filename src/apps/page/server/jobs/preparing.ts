import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { Code, ConnectError } from '@connectrpc/connect';
import pLimit from 'p-limit';
import { ownModule } from '../../../../base/runtime/index.ts';
import { refusal } from './admission.ts';
import type { Preparation, PrepareRequest } from './prepare.ts';
import { ofRequest } from './problems.ts';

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

/** Memory limit for reading and planning, without the graphs. Small files can be designed to fill any memory. */
const MEBIBYTES = 512;

/** A thread that prepares simulations, one request after the other. */
interface PreparingThread {
  /** Returns the number of requests, including the current one. */
  waiting(): number;
  /** Throws ConnectError if a request needs too much memory or time, and the signal's reason after it aborts. */
  prepare(request: PrepareRequest): Promise<Preparation>;
}

/**
 * Creates a thread that starts with its first request.
 *
 * @param seconds the time limit per request
 * @param signal stops the current request
 */
function createPreparingThread(seconds: number, signal: AbortSignal): PreparingThread {
  const inTurn = pLimit(1);
  /** Kept for the next request, since starting a thread takes longer than most requests. */
  let thread: Worker | null = null;

  async function open(): Promise<Worker> {
    const opened = new Worker(ownModule('src/apps/page/server/jobs/prepare.worker'), {
      resourceLimits: { maxOldGenerationSizeMb: MEBIBYTES },
    });
    // The thread can fail between requests too.
    opened.on('error', () => close(opened));
    opened.on('exit', () => close(opened));
    thread = opened;
    // Waits without a time limit, since starting can take long on a busy machine.
    await once(opened, 'message', { signal }).catch((error) => {
      signal.throwIfAborted();
      throw error;
    });
    return opened;
  }

  function close(ended: Worker): void {
    void ended.terminate();
    if (thread === ended) thread = null;
  }

  async function ask(request: PrepareRequest): Promise<Preparation> {
    signal.throwIfAborted();
    const asked = thread ?? (await open());
    const { promise, resolve, reject } = Promise.withResolvers<Preparation>();
    const abort = () => reject(signal.reason);
    const fail = (error: NodeJS.ErrnoException) =>
      reject(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? tooMuch(`${MEBIBYTES} MiB`) : error);
    const exit = () => reject(new Error('the thread that reads files has exited'));
    const timer = setTimeout(() => reject(tooMuch(`${seconds} seconds`)), seconds * 1000);
    signal.addEventListener('abort', abort);
    asked.on('message', resolve).on('error', fail).on('exit', exit);
    try {
      asked.postMessage(request);
      return await promise;
    } catch (error) {
      close(asked);
      throw error;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', abort);
      asked.off('message', resolve).off('error', fail).off('exit', exit);
    }
  }

  signal.addEventListener('abort', () => {
    if (thread !== null) close(thread);
  });
  return {
    waiting: () => inTurn.activeCount + inTurn.pendingCount,
    prepare: (request) => inTurn(ask, request),
  };
}

function tooMuch(what: string): ConnectError {
  return refusal([
    ofRequest(
      `reading these files takes more than ${what}: store large graphs as edge lists, or use gossip run`,
    ),
  ]);
}
