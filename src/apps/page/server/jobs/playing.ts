import { startThread } from '../../../../base/runtime/index.ts';
import { type Ending, failureOf, type PlayNews, type PlayRequest } from './play.ts';

/** A simulation that runs in a separate thread. */
export interface Playing {
  /** Resolves with the result. Finished runs stay stored after a failure. Never rejects. */
  readonly ended: Promise<Ending>;
  cancel(): void;
}

/** Time after which a canceled thread is terminated, in milliseconds. */
const PATIENCE = 5000;

/** Plays a simulation in a thread; `onNews` receives all messages but the last. */
export function startPlaying(request: PlayRequest, onNews: (news: PlayNews) => void): Playing {
  const { promise, resolve } = Promise.withResolvers<Ending>();
  let timer: NodeJS.Timeout | undefined;
  const thread = startThread('src/apps/page/server/jobs/play.worker', request, (error) =>
    end({ ...failureOf(error), cpuSeconds: 0 }),
  );
  let ending: Ending | null = null;

  function end(found: Ending): void {
    if (ending !== null) return;
    ending = found;
    clearTimeout(timer);
    // Resolves after the thread has terminated, so that it cannot write anymore.
    void thread.terminate().then(() => resolve(found));
  }

  thread.on('message', (news: PlayNews) => {
    if (news.kind === 'over') end(news);
    else onNews(news);
  });
  return {
    ended: promise,
    cancel() {
      thread.postMessage('cancel');
      timer ??= setTimeout(
        () => end({ state: 'canceled', problem: '', detail: '', cpuSeconds: 0 }),
        PATIENCE,
      );
    },
  };
}
