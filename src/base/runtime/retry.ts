// p-retry is not used here, because it cannot wait for a delay that a server requests, and it drops a successful result
// after an abort.
import { setTimeout as sleep } from 'node:timers/promises';

/** Options for retries. */
export interface RetryOptions {
  /**
   * Returns the retry delay that the server requested, in milliseconds (0 if it requested none), or null if the error
   * is permanent.
   */
  readonly delayOf: (error: unknown) => number | null;
  /** How long to keep retrying after the first error, in milliseconds. */
  readonly patience: number;
  /** The backoff starts at `firstPause` and doubles after each error, up to `longestPause`. Both are in milliseconds. */
  readonly firstPause: number;
  readonly longestPause: number;
  /** Called with each error before a retry. */
  readonly onRetry: (error: unknown) => void;
  /** Aborts the wait between attempts. The signal's reason is thrown. */
  readonly signal?: AbortSignal;
}

/**
 * Retries a call with exponential backoff until it succeeds. Rethrows a permanent error immediately, and rethrows the
 * last error once the time limit is reached.
 */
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
      // Add jitter, so that clients do not all retry at the same moment.
      const wait = Math.min(Math.max(asked, pause * (0.5 + Math.random() / 2)), longestPause);
      if (performance.now() + wait > end) throw error;
      onRetry(error);
      await sleep(wait, undefined, { signal }).catch((reason) => {
        throw signal?.aborted ? signal.reason : reason;
      });
    }
  }
}
