import { parentPort, Worker } from 'node:worker_threads';
import { GossipError, type Message, msg, setting, withPlace } from '../errors/index.ts';
import { explainUncaught } from '../plugins/uncaught.ts';
import { HEAP_VARIABLE } from './memory.ts';
import { resolveProgramModule } from './program-files.ts';

const RESOURCE_ERROR_MESSAGES: Readonly<Record<string, Message>> = {
  ERR_WORKER_INIT_FAILED: msg`a thread could not be started: raise the limit on the number of processes and threads (ulimit -u), or lower ${setting('jobs')}`,
  ERR_WORKER_OUT_OF_MEMORY: msg`a thread ran out of memory: raise the heap limit (${HEAP_VARIABLE}=--max-old-space-size=…, in MB), or lower ${setting('jobs')} if the machine has no more memory`,
};

/**
 * Starts one of the program's modules in a worker thread.
 *
 * @param module the module's path, in the form that `resolveProgramModule` expects
 * @param fail called when the thread throws or exits. If the thread ran out of memory or the system's thread limit was
 * reached, the error is a GossipError
 * @throws GossipError `failed` if the thread cannot be started
 */
export function startThread(
  module: string,
  workerData: unknown,
  fail: (error: unknown) => void,
): Worker {
  try {
    const thread = new Worker(resolveProgramModule(module), { workerData });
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
  if (message === undefined) return explainUncaught(error) ?? error;
  return new GossipError('failed', message, { cause: error });
}

/**
 * The reply of a worker thread. Errors are sent as messages, because an error object loses its class when it is posted
 * to another thread.
 */
export type Reply<Done> = { readonly done: Done } | { readonly refused: Message };

/**
 * Runs one task in a new worker thread, and then terminates the thread.
 *
 * @param module the path of a module that calls `answerWork`, in the form that `resolveProgramModule` expects
 * @param signal terminates the thread early
 * @throws GossipError `input` if the task throws such an error, or `failed` if the thread cannot start or exits too
 * early
 */
export async function workInThread<Done>(
  module: string,
  workerData: unknown,
  signal: AbortSignal,
): Promise<Done> {
  signal.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<Reply<Done>>();
  const thread = startThread(module, workerData, reject);
  const abort = () => reject(signal.reason);
  signal.addEventListener('abort', abort);
  thread.on('message', resolve);
  try {
    const reply = await promise;
    if ('done' in reply) return reply.done;
    throw new GossipError('input', reply.refused);
  } finally {
    signal.removeEventListener('abort', abort);
    await thread.terminate();
  }
}

/** The worker side of `workInThread`: runs the task, and posts its result or its `input` error. */
export async function answerWork(work: () => Promise<unknown>): Promise<void> {
  const reply = await work().then(
    (done): Reply<unknown> => ({ done }),
    (error): Reply<unknown> => {
      if (error instanceof GossipError && error.code === 'input')
        return { refused: withPlace(error) };
      throw error;
    },
  );
  parentPort!.postMessage(reply);
}
