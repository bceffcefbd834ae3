import { startWorkThread } from '../../../base/runtime/threads.ts';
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
  const { thread, answer } = startWorkThread<Tried>(
    'src/apps/cli/fuzz/series.worker',
    data,
    signal,
  );
  return (series) => {
    thread.postMessage(series);
    return answer();
  };
}
