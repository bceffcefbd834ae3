// Custom code, because p-retry cannot wait for a delay that a server requests, and drops a successful result after an
// abort.
import { setTimeout as sleep } from 'node:timers/promises';

/** Options for retries. */
export interface RetryOptions {
  /** Returns the delay that the other side requests, in milliseconds (0: none), or null if the error is permanent. */
  readonly delayOf: (error: unknown) => number | null;
  /** Time limit for retries after the first error, in milliseconds. */
  readonly patience: number;
  /** Pause after the first error, which doubles up to the longest pause; both in milliseconds. */
  readonly firstPause: number;
  readonly longestPause: number;
  /** Is called with each error before a retry. */
  readonly onRetry: (error: unknown) => void;
  /** Stops the wait; its reason is thrown. */
  readonly signal?: AbortSignal;
}

/** Repeats a call until it succeeds. Throws a permanent error immediately, and the last error at the time limit. */
export async function retry<T>(call: () => Promise<T>, options: RetryOptions): Promise<T> {
  const { delayOf, patience, firstPause, longestPause, onRetry, signal } = options;
  let end: number | null = null;
  for (let pause = firstPause; ; pause = Math.min(2 * pause, longestPause)) {
    try {
      return await call();
    } catch (error) {
      const asked = delayOf(error);
      if (asked === null) throw error;
      signal?.throwIfAborted();
      end ??= performance.now() + patience;
      // The random part prevents that many clients retry at the same moment.
      const wait = Math.min(Math.max(asked, pause * (0.5 + Math.random() / 2)), longestPause);
      if (performance.now() + wait > end) throw error;
      onRetry(error);
      await sleep(wait, undefined, { signal }).catch((reason) => {
        throw signal?.aborted ? signal.reason : reason;
      });
    }
  }
}
