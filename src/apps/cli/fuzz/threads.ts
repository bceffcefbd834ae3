import type { FuzzWorker } from '../../../analysis/explain/finding.ts';
import { startWorkThread } from '../../../base/runtime/threads.ts';
import type { FuzzRequest } from '../../../simulator/fuzz/target.ts';
import type { CodeFlags } from '../flags/code-folders.ts';

/** What a thread needs to load the protocol and to plan its cases. */
export interface ThreadData {
  readonly request: FuzzRequest;
  readonly code: CodeFlags;
}

/** A call of a method of the thread's worker. */
export interface ThreadCall {
  readonly method: keyof FuzzWorker;
  readonly argument: unknown;
}

/** Starts a worker in a new thread. It ends when the signal aborts, even in the middle of a handler. */
export function startFuzzThread(data: ThreadData, signal: AbortSignal): FuzzWorker {
  const { thread, answer } = startWorkThread<never>(
    'src/apps/cli/fuzz/search.worker',
    data,
    signal,
  );
  const forward =
    (method: keyof FuzzWorker) => (argument: unknown, onProgress: (progress: never) => void) => {
      thread.postMessage({ method, argument } satisfies ThreadCall);
      return answer(onProgress);
    };
  return { runSeries: forward('runSeries'), diagnose: forward('diagnose') };
}
