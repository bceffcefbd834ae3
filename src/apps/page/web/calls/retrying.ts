// Not p-retry, since its pauses cannot be ended early.
import { Code, ConnectError } from '@connectrpc/connect';

const FIRST_PAUSE = 250;
const LONGEST_PAUSE = 5000;

/** The options of `retrying`. */
export interface RetryingOptions {
  /** Stops retrying; its reason is thrown. */
  readonly signal: AbortSignal;
  /** Called before each pause, with the error and the time of the next attempt in milliseconds like Date.now. */
  readonly onAway?: (error: unknown, nextAttempt: number) => void;
  /** The first pause in milliseconds. Pauses double up to 20 times this length. */
  readonly firstPause?: number;
}

/**
 * Repeats a call while the server is unreachable. Throws all other errors of the call. Pauses grow up to 5 s, and
 * `wake` ends them early. The call reports by `answered` that the server responds, for example at the first message of
 * a stream, which resets the length of pauses.
 *
 * @example
 * const answer = await retrying((signal) => client.getServer({}, { signal }), { signal });
 */
export async function retrying<T>(
  call: (signal: AbortSignal, answered: () => void) => Promise<T>,
  { signal, onAway, firstPause = FIRST_PAUSE }: RetryingOptions,
): Promise<T> {
  const longest = (LONGEST_PAUSE / FIRST_PAUSE) * firstPause;
  let pause = firstPause;
  for (;;) {
    try {
      return await call(signal, () => {
        pause = firstPause;
      });
    } catch (error) {
      signal.throwIfAborted();
      if (!isAway(error)) throw error;
      // Random, so that many pages do not reconnect at the same time.
      const wait = pause * (0.75 + Math.random() / 4);
      onAway?.(error, Date.now() + wait);
      await sleep(wait, signal);
      pause = Math.min(2 * pause, longest);
    }
  }
}

/** Thrown for a stream that ended too early, because the server stopped or the connection was lost. */
export class StreamEnded extends Error {
  override readonly name = 'StreamEnded';
}

/** Returns whether an error means that the server is unreachable, instead of being its response. */
export function isAway(error: unknown): boolean {
  if (error instanceof StreamEnded) return true;
  if (!(error instanceof ConnectError)) return false;
  return (
    error.code === Code.Unavailable ||
    // The response was incomplete, for which Connect has no code.
    error.rawMessage === 'missing trailer' ||
    error.rawMessage === 'protocol error: incomplete envelope' ||
    // fetch throws it if there is no connection.
    error.cause instanceof TypeError
  );
}

const waiting = new Set<() => void>();

/** Ends all pauses, because the server is back or the user clicked Retry. */
export function wake(): void {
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
