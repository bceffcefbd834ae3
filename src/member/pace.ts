/** The rate limit of broadcasts: by default, 200 calls a second, and after a quiet second, as many at once. */
export const CALL_MS = 5;
const BURST_MS = 1000;
/** The most bytes of writes in one call, unless it has only one. */
export const BROADCAST_BYTES = 64 * 1024;

/** Users know these calls as extra turns. */
export interface BroadcastCounter {
  count: number;
}

/**
 * Returns a function that asks for a wave of calls. The limit applies between waves, so that no neighbor is always the
 * one that is left out.
 *
 * @param flush makes the calls of a wave, and returns their number
 * @param charge returns the milliseconds that so many calls take of the rate
 */
export function createPace(
  flush: () => number,
  counter: BroadcastCounter,
  stopping: AbortSignal,
  charge = (calls: number) => calls * CALL_MS,
): () => void {
  let readyAt = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isScheduled = false;

  function run(): void {
    isScheduled = false;
    if (stopping.aborted) return;
    const calls = flush();
    counter.count += calls;
    readyAt = Math.max(readyAt, performance.now() - BURST_MS) + charge(calls);
  }

  stopping.addEventListener('abort', () => clearTimeout(timer));
  return () => {
    if (isScheduled || stopping.aborted) return;
    isScheduled = true;
    const wait = readyAt - performance.now();
    if (wait > 0) timer = setTimeout(run, wait);
    else queueMicrotask(run);
  };
}
