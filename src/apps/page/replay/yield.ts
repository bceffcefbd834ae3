/** Longest time for which the event loop is blocked, in milliseconds: nearly two frames of a page. */
const PATIENCE = 30;

/**
 * Creates a function that long computations should await now and then. It lets other tasks run if they have waited long
 * enough.
 *
 * @throws the signal's reason once it has aborted
 */
export function createBreath(signal?: AbortSignal): () => Promise<void> {
  let last = performance.now();
  return async () => {
    if (performance.now() - last > PATIENCE) {
      await new Promise((resolve) => setTimeout(resolve, 0));
      last = performance.now();
    }
    signal?.throwIfAborted();
  };
}
