import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { Code, ConnectError } from '@connectrpc/connect';
import pLimit from 'p-limit';
import { resolveProgramModule } from '../../../../base/runtime/index.ts';
import { createRequestError } from './admission.ts';
import type { Preparation, PrepareRequest } from './prepare.ts';
import type { SearchPreparation } from './prepare-search.ts';
import { requestProblem } from './problems.ts';

/**
 * The number of threads in the pool. With several threads, a request whose files are slow to read does not block other
 * requests unless all threads are busy.
 */
const THREADS = 3;
/** The time limit for reading and planning one request, in seconds. */
const TIMEOUT_SECONDS = 30;
/** The maximum number of running and queued requests. Further requests are rejected. */
const MAX_WAITING = 16;

/** A message to a thread of the pool. */
export interface PrepareTask {
  readonly kind: 'simulations' | 'search';
  readonly request: PrepareRequest;
}

/** Prepares simulations and searches in a few threads, so that the server stays responsive. */
export interface PreparePool {
  /** Throws ConnectError if a request needs too much memory or time, or if too many requests are waiting. */
  prepare(request: PrepareRequest): Promise<Preparation>;
  /** Throws like `prepare`. */
  prepareSearch(request: PrepareRequest): Promise<SearchPreparation>;
  /** Aborts all running and queued requests. */
  stop(): void;
}

/** Creates the thread pool. `seconds` is the time limit per request. */
export function createPreparePool(seconds = TIMEOUT_SECONDS): PreparePool {
  const stopped = new AbortController();
  const threads = Array.from({ length: THREADS }, () =>
    createPrepareThread(seconds, stopped.signal),
  );

  async function submit<Result>(task: PrepareTask): Promise<Result> {
    if (threads.reduce((sum, thread) => sum + thread.waiting(), 0) >= MAX_WAITING) {
      throw new ConnectError(
        'too many requests are being processed; try again in a moment',
        Code.ResourceExhausted,
      );
    }
    // Pick the least busy thread. Threads are started lazily, and ties go to the first thread, so the others are
    // started only under load.
    const [thread] = threads.toSorted((a, b) => a.waiting() - b.waiting());
    return (await thread.prepare(task)) as Result;
  }

  return {
    prepare: (request) => submit({ kind: 'simulations', request }),
    prepareSearch: (request) => submit({ kind: 'search', request }),
    stop() {
      stopped.abort(new ConnectError('the server is shutting down', Code.Unavailable));
    },
  };
}

/**
 * The heap limit of a thread, in MiB. Without it, a small malicious file could exhaust all memory. The data of the
 * graphs themselves does not count toward this limit.
 */
const MAX_HEAP_MIB = 512;

/** A thread that prepares simulations, one request at a time. */
interface PrepareThread {
  /** Returns the number of queued requests plus the request in progress. */
  waiting(): number;
  /**
   * Throws ConnectError if the request needs too much memory or time. Once the signal has aborted, throws the signal's
   * reason.
   */
  prepare(task: PrepareTask): Promise<unknown>;
}

/**
 * Creates a thread that is started lazily, on its first request.
 *
 * @param seconds the time limit per request
 * @param signal aborts the request in progress
 */
function createPrepareThread(seconds: number, signal: AbortSignal): PrepareThread {
  const enqueue = pLimit(1);
  /** Reused across requests, because starting a worker takes longer than handling a typical request. */
  let thread: Worker | null = null;

  async function open(): Promise<Worker> {
    const opened = new Worker(resolveProgramModule('src/apps/web-ui/server/jobs/prepare.worker'), {
      resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MIB },
    });
    // The thread can also crash or exit while it is idle between requests.
    opened.on('error', () => close(opened));
    opened.on('exit', () => close(opened));
    thread = opened;
    // Wait for the thread's "ready" message without a timeout, because startup can be slow on a busy machine.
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

  async function sendRequest(task: PrepareTask): Promise<unknown> {
    signal.throwIfAborted();
    const worker = thread ?? (await open());
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    const abort = () => reject(signal.reason);
    const fail = (error: NodeJS.ErrnoException) =>
      reject(
        error.code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? limitExceededError(`${MAX_HEAP_MIB} MiB`)
          : error,
      );
    const exit = () => reject(new Error('the thread that reads files has exited'));
    const timer = setTimeout(
      () => reject(limitExceededError(`${seconds} seconds`)),
      seconds * 1000,
    );
    signal.addEventListener('abort', abort);
    worker.on('message', resolve).on('error', fail).on('exit', exit);
    try {
      worker.postMessage(task);
      return await promise;
    } catch (error) {
      close(worker);
      throw error;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', abort);
      worker.off('message', resolve).off('error', fail).off('exit', exit);
    }
  }

  signal.addEventListener('abort', () => {
    if (thread !== null) close(thread);
  });
  return {
    waiting: () => enqueue.activeCount + enqueue.pendingCount,
    prepare: (task) => enqueue(sendRequest, task),
  };
}

function limitExceededError(what: string): ConnectError {
  return createRequestError([
    requestProblem(
      `reading these files takes more than ${what}: store large graphs as edge lists, or use the command gossip run`,
    ),
  ]);
}
