import { inputError } from '../../../base/errors/index.ts';
import { type Reply, startThread } from '../../../base/runtime/threads.ts';
import type { Tried, Worker } from '../../../simulation/fuzz/search.ts';
import type { FuzzRequest } from '../../../simulation/fuzz/target.ts';
import type { CodeFlags } from '../flags/code-folders.ts';

/** What a thread needs to load the protocol and to plan its cases. */
export interface ThreadData {
  readonly request: FuzzRequest;
  readonly code: CodeFlags;
}

/** Starts a thread that runs series. It ends when the signal aborts, even in the middle of a handler. */
export function startSeriesThread(data: ThreadData, signal: AbortSignal): Worker {
  const failed = Promise.withResolvers<never>();
  failed.promise.catch(() => {});
  const thread = startThread('src/apps/cli/fuzz/series.worker', data, failed.reject);
  signal.addEventListener('abort', () => {
    failed.reject(signal.reason);
    thread.terminate();
  });
  return (series) =>
    new Promise((resolve, reject) => {
      failed.promise.catch(reject);
      thread.once('message', (reply: Reply<Tried>) =>
        'done' in reply ? resolve(reply.done) : reject(inputError(reply.refused)),
      );
      thread.postMessage(series);
    });
}
