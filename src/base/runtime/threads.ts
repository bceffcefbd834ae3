import { parentPort, Worker } from 'node:worker_threads';
import { GossipError, inputError, type Message, msg, setting, withPlace } from '../errors/index.ts';
import { explainUncaught } from '../plugins/uncaught.ts';
import { HEAP_VARIABLE } from './memory.ts';
import { resolveProgramModule } from './program-files.ts';

const RESOURCE_ERROR_MESSAGES: Readonly<Record<string, Message>> = {
  ERR_WORKER_INIT_FAILED: msg`a thread could not be started: raise the limit on the number of processes and threads (ulimit -u), or lower ${setting('jobs')}`,
  ERR_WORKER_OUT_OF_MEMORY: msg`a thread ran out of memory: raise the heap limit (${HEAP_VARIABLE}=--max-old-space-size=…, in MB), or lower ${setting('jobs')} if the machine has no more memory`,
};

/** The last message of a thread that has called `reportUncaught`: an explanation, or else an error of Gossip itself. */
type Uncaught = { readonly uncaught: Message | null; readonly error?: unknown };

/**
 * Whether runs may get worker threads. With GOSSIP_THREADS=off, they stay in the main thread, where a debugger sees them.
 * That also saves the time in which each thread loads the program, but a run that blocks then blocks the process.
 */
export function mayUseThreads(): boolean {
  return process.env.GOSSIP_THREADS !== 'off';
}

/**
 * Starts one of the program's modules in a worker thread.
 *
 * @param module the module's path, in the form that `resolveProgramModule` expects
 * @param receive called with each message of the thread
 * @param fail called when the thread throws or exits, and so possibly twice. If the thread ran out of memory, the
 * system's thread limit was reached or custom code failed, the error is a GossipError
 * @throws GossipError `failed` if the thread cannot be started
 */
export function startThread<Received extends object>(
  module: string,
  workerData: unknown,
  receive: (message: Received) => void,
  fail: (error: unknown) => void,
): Worker {
  try {
    const thread = new Worker(resolveProgramModule(module), { workerData });
    thread.on('message', (message: Received | Uncaught) => {
      if (!('uncaught' in message)) receive(message);
      else fail(message.uncaught === null ? message.error : inputError(message.uncaught));
    });
    thread.on('error', (error) => fail(translateThreadError(error)));
    thread.on('exit', (code) =>
      fail(new GossipError('failed', `a thread exited with code ${code} before its work was done`)),
    );
    return thread;
  } catch (error) {
    throw translateThreadError(error);
  }
}

function translateThreadError(error: unknown): unknown {
  const message = RESOURCE_ERROR_MESSAGES[(error as NodeJS.ErrnoException | null)?.code ?? ''];
  return message === undefined ? error : new GossipError('failed', message, { cause: error });
}

/**
 * Makes the current worker thread end at an uncaught error, and pass it to `fail` of `startThread`. A thread that runs
 * custom code must call this, because Deno would pass the error without the stack that tells whose code it is.
 */
export function reportUncaught(): void {
  process.on('uncaughtException', (error) => {
    const explained = explainUncaught(error);
    const last = explained ? { uncaught: withPlace(explained) } : { uncaught: null, error };
    parentPort!.postMessage(last satisfies Uncaught);
    process.exit(1);
  });
}

/**
 * The reply of a worker thread. Errors are sent as messages, because an error object loses its class when it is posted
 * to another thread.
 */
type Reply<Done> =
  | { readonly done: Done }
  | { readonly progress: unknown }
  | { readonly refused: Message };

/** A thread that answers one task at a time with `answerWork`. */
export interface WorkThread<Done> {
  readonly thread: Worker;
  /**
   * Waits for the next answer.
   *
   * @param onProgress called with what the task reports until then
   * @throws GossipError `input` if the task throws such an error, or `failed` if the thread exits too early; the
   * signal's reason if it aborts
   */
  answer(onProgress?: (progress: never) => void): Promise<Done>;
}

/**
 * Starts a thread that the signal terminates, even in the middle of a task.
 *
 * @param module the path of a module that calls `answerWork`, in the form that `resolveProgramModule` expects
 * @throws GossipError `failed` if the thread cannot be started
 */
export function startWorkThread<Done>(
  module: string,
  workerData: unknown,
  signal: AbortSignal,
): WorkThread<Done> {
  signal.throwIfAborted();
  let pending: PromiseWithResolvers<Done> | undefined;
  let onProgress: ((progress: never) => void) | undefined;
  let failure: { readonly error: unknown } | undefined;

  function receive(reply: Reply<Done>): void {
    if ('done' in reply) pending?.resolve(reply.done);
    else if ('refused' in reply) pending?.reject(inputError(reply.refused));
    else if (failure === undefined) onProgress?.(reply.progress as never);
  }

  function fail(error: unknown): void {
    failure ??= { error };
    pending?.reject(error);
  }

  function abort(): void {
    fail(signal.reason);
    void thread.terminate();
  }

  const thread = startThread(module, workerData, receive, fail);
  signal.addEventListener('abort', abort);
  thread.on('exit', () => signal.removeEventListener('abort', abort));
  return {
    thread,
    answer(listener) {
      if (failure !== undefined) return Promise.reject(failure.error);
      onProgress = listener;
      pending = Promise.withResolvers();
      return pending.promise;
    },
  };
}

/** Runs one task in a new `WorkThread`, and then terminates the thread. */
export async function workInThread<Done>(
  module: string,
  workerData: unknown,
  signal: AbortSignal,
): Promise<Done> {
  const { thread, answer } = startWorkThread<Done>(module, workerData, signal);
  return answer().finally(() => thread.terminate());
}

/** The worker side of a `WorkThread`: runs the task, and posts its progress, and its result or its error. */
export async function answerWork(
  work: (report: (progress: unknown) => void) => Promise<unknown>,
): Promise<void> {
  const reply = await work((progress) => parentPort!.postMessage({ progress })).then(
    (done): Reply<unknown> => ({ done }),
    (error): Reply<unknown> | Uncaught => {
      if (error instanceof GossipError && error.code === 'input')
        return { refused: withPlace(error) };
      // If this threw, Deno would print the error, and pass it on without its stack.
      return { uncaught: null, error };
    },
  );
  parentPort!.postMessage(reply);
}
