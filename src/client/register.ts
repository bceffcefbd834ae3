import { MAX_TIMER_DELAY_MS } from '../base/runtime/max-timer-delay.ts';
import { pause } from '../base/runtime/pause.ts';

/** So an entry outlasts a renewal that fails. */
const RENEWALS_PER_TTL = 3;
/** The longest wait after a failed renewal, and the shortest wait for an answer, in milliseconds. */
const RETRY_MS = 1000;

/** An entry that has one writer, so its writes may be repeated. Each tries another node after a silence in milliseconds. */
export interface OwnEntry {
  readonly ttlMs: number;
  put(silenceMs: number): Promise<unknown>;
  delete(silenceMs: number): Promise<unknown>;
}

/**
 * Puts an entry, and renews it until the signal aborts. Rejects if the first put fails.
 *
 * @param onError hears of the first of each series of failed renewals, and of a failed delete
 * @returns a function that stops the renewals, and deletes the entry
 */
export async function register(
  entry: OwnEntry,
  closed: AbortSignal,
  onError: (error: Error) => void,
): Promise<() => Promise<void>> {
  const interval = Math.min(entry.ttlMs / RENEWALS_PER_TTL, MAX_TIMER_DELAY_MS);
  const silenceMs = Math.max(interval, RETRY_MS);
  const stop = new AbortController();
  const signal = AbortSignal.any([closed, stop.signal]);

  async function renew(): Promise<void> {
    for (let hasFailed = false; ; ) {
      await pause(hasFailed ? Math.min(interval, RETRY_MS) : interval, signal);
      if (signal.aborted) return;
      try {
        await entry.put(silenceMs);
        hasFailed = false;
      } catch (error) {
        if (!hasFailed && !signal.aborted) onError(error as Error);
        hasFailed = true;
      }
    }
  }

  // The node may not be ready yet.
  await entry.put(Infinity);
  const renewing = renew();
  return async () => {
    stop.abort();
    await renewing;
    if (!closed.aborted) await entry.delete(silenceMs).catch(onError);
  };
}
