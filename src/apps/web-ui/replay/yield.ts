/** Maximum time to block the event loop, in milliseconds. This is almost two browser frames. */
const MAX_BLOCK_MS = 30;

/**
 * Creates a function that long computations should await regularly. It yields to the event loop if the loop has been
 * blocked for too long.
 *
 * @throws the signal's reason once it has aborted
 */
export function createYield(signal?: AbortSignal): () => Promise<void> {
  let last = performance.now();
  return async () => {
    if (performance.now() - last > MAX_BLOCK_MS) {
      await new Promise((resolve) => setTimeout(resolve, 0));
      last = performance.now();
    }
    signal?.throwIfAborted();
  };
}

/**
 * Passes the items through unchanged, and lets other tasks run between them. Throws the signal's reason if the signal
 * has aborted.
 */
export async function* yielding<T>(
  items: AsyncIterable<T> | Iterable<T>,
  signal?: AbortSignal,
): AsyncGenerator<T> {
  const yieldIfDue = createYield(signal);
  for await (const item of items) {
    yield item;
    await yieldIfDue();
  }
}
