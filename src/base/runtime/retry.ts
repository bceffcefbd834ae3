// The p-retry library is not used here, for two reasons. It cannot honor a retry delay that the server requests, and it
// discards a successful result if the signal was aborted in the meantime.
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
  /** The backoff starts at `initialBackoffMs` and doubles after each error, up to `maxBackoffMs`. */
  readonly initialBackoffMs: number;
  readonly maxBackoffMs: number;
  /** Called with each error before a retry. */
  readonly onRetry: (error: unknown) => void;
  /** Aborts the wait between attempts, in which case `retry` throws the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Retries a call with exponential backoff until it succeeds. Rethrows a permanent error immediately, and rethrows the
 * last error once the time limit is reached.
 */
export async function retry<T>(call: () => Promise<T>, options: RetryOptions): Promise<T> {
  const { delayOf, patience, initialBackoffMs, maxBackoffMs, onRetry, signal } = options;
  let deadline: number | null = null;
  for (let backoff = initialBackoffMs; ; backoff = Math.min(2 * backoff, maxBackoffMs)) {
    try {
      return await call();
    } catch (error) {
      const requestedDelay = delayOf(error);
      if (requestedDelay === null) throw error;
      signal?.throwIfAborted();
      deadline ??= performance.now() + patience;
      // Add jitter, so that clients do not all retry at the same moment.
      const wait = Math.min(
        Math.max(requestedDelay, backoff * (0.5 + Math.random() / 2)),
        maxBackoffMs,
      );
      if (performance.now() + wait > deadline) throw error;
      onRetry(error);
      await sleep(wait, undefined, { signal }).catch((reason) => {
        throw signal?.aborted ? signal.reason : reason;
      });
    }
  }
}
