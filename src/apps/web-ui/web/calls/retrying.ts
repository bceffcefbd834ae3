// This module does not use the package p-retry, because p-retry cannot end a backoff delay early and retry immediately.
import { Code, ConnectError } from '@connectrpc/connect';

const INITIAL_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 5000;

/** The options of `retrying`. */
export interface RetryingOptions {
  /** Stops the retries when it aborts. `retrying` then throws the signal's reason. */
  readonly signal: AbortSignal;
  /** Called before each backoff delay, with the error and the time of the next attempt as a `Date.now` timestamp. */
  readonly onUnreachable?: (error: unknown, nextAttempt: number) => void;
  /** The initial backoff delay, in milliseconds. The delay doubles after each failure, up to 20 times this value. */
  readonly initialBackoffMs?: number;
}

/**
 * Retries a call with exponential backoff while the server is unreachable, and rethrows all other errors. By default,
 * the delay grows up to 5 s. Calling `retryNow` ends the current delay early.
 *
 * The function `call` receives a callback `answered`, which resets the backoff. `call` can invoke `answered` once the
 * server responds, for example on the first message of a stream.
 *
 * @example
 * const answer = await retrying((signal) => client.getServer({}, { signal }), { signal });
 */
export async function retrying<T>(
  call: (signal: AbortSignal, answered: () => void) => Promise<T>,
  { signal, onUnreachable, initialBackoffMs = INITIAL_BACKOFF_MS }: RetryingOptions,
): Promise<T> {
  const maxBackoffMs = (MAX_BACKOFF_MS / INITIAL_BACKOFF_MS) * initialBackoffMs;
  let backoffMs = initialBackoffMs;
  for (;;) {
    try {
      return await call(signal, () => {
        backoffMs = initialBackoffMs;
      });
    } catch (error) {
      signal.throwIfAborted();
      if (!isUnreachable(error)) throw error;
      // Add jitter, so that many clients do not reconnect at the same time.
      const wait = backoffMs * (0.75 + Math.random() / 4);
      onUnreachable?.(error, Date.now() + wait);
      await sleep(wait, signal);
      backoffMs = Math.min(2 * backoffMs, maxBackoffMs);
    }
  }
}

/** Thrown for a stream that ended too early, because the server stopped or the connection was lost. */
export class StreamEnded extends Error {
  override readonly name = 'StreamEnded';
}

/** Returns whether an error means that the server is unreachable, as opposed to an error that the server returned. */
export function isUnreachable(error: unknown): boolean {
  if (error instanceof StreamEnded) return true;
  if (!(error instanceof ConnectError)) return false;
  return (
    error.code === Code.Unavailable ||
    // These two messages mean that the response was truncated. The Connect library has no dedicated error code for
    // that, so compare the message text.
    error.rawMessage === 'missing trailer' ||
    error.rawMessage === 'protocol error: incomplete envelope' ||
    // `fetch` throws a TypeError if it cannot connect.
    error.cause instanceof TypeError
  );
}

const waiting = new Set<() => void>();

/** Ends all backoff delays immediately. Called when the server is reachable again or the user clicks Retry. */
export function retryNow(): void {
  for (const go of [...waiting]) go();
}

function sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const over = () => {
      clearTimeout(timer);
      waiting.delete(over);
      signal.removeEventListener('abort', over);
      if (signal.aborted) reject(signal.reason);
      else resolve();
    };
    const timer = setTimeout(over, milliseconds);
    waiting.add(over);
    signal.addEventListener('abort', over);
    if (signal.aborted) over();
  });
}
