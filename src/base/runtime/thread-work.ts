import { parentPort } from 'node:worker_threads';
import { GossipError } from '../errors/index.ts';
import { startThread } from './threads.ts';

/** The reply of a thread. Errors are sent as text, because they lose their class between threads. */
type Reply<Done> = { readonly done: Done } | { readonly refused: string };

/**
 * Runs one task in a new thread of the program, and then terminates the thread.
 *
 * @param module path for ownModule; the module calls answerWork
 * @param signal terminates the thread early
 * @throws GossipError `input` from the task; `failed` if the thread cannot start or exits too early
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

/** Runs the task in the thread, and sends its result or its `input` error. */
export async function answerWork(work: () => Promise<unknown>): Promise<void> {
  const reply = await work().then(
    (done): Reply<unknown> => ({ done }),
    (error): Reply<unknown> => {
      if (error instanceof GossipError && error.code === 'input') return { refused: error.message };
      throw error;
    },
  );
  parentPort!.postMessage(reply);
}
