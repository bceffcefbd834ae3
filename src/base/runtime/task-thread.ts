import pLimit from 'p-limit';
import { startWorkThread, type WorkThread } from './threads.ts';

/** How long a thread without tasks keeps its memory, in milliseconds. */
const IDLE_MS = 2000;

/**
 * Returns a function that runs tasks in one thread, one after the other. The thread starts on demand. It ends when it is
 * idle, and after a task that fails or whose signal aborts.
 *
 * @param module the path of a module that calls `answerWork` for each message, as for `startWorkThread`
 */
export function createTaskThread<Task>(
  module: string,
): <Done>(task: Task, signal?: AbortSignal) => Promise<Done> {
  const inTurn = pLimit(1);
  let current: { readonly work: WorkThread<unknown>; readonly end: AbortController } | undefined;
  let idle: NodeJS.Timeout | undefined;

  function stop(reason?: unknown): void {
    current?.end.abort(reason);
    current = undefined;
  }

  function start(): NonNullable<typeof current> {
    const end = new AbortController();
    return { work: startWorkThread(module, null, end.signal), end };
  }

  async function run<Done>(task: Task, signal?: AbortSignal): Promise<Done> {
    signal?.throwIfAborted();
    clearTimeout(idle);
    current ??= start();
    const { thread, answer } = current.work;
    const abort = (): void => stop(signal!.reason);
    signal?.addEventListener('abort', abort);
    try {
      thread.ref();
      thread.postMessage(task);
      const done = (await answer()) as Done;
      thread.unref();
      idle = setTimeout(stop, IDLE_MS).unref();
      return done;
    } catch (error) {
      stop();
      throw error;
    } finally {
      signal?.removeEventListener('abort', abort);
    }
  }

  return (task, signal) => inTurn(() => run(task, signal));
}
