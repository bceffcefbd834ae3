/**
 * Yields updates in order until the signal is aborted, for a reader that may be slow. The queue is trimmed after each
 * addition, so it stays small and the producer never has to wait.
 *
 * @param subscribe starts sending updates, and returns a function that unsubscribes
 * @param shorten trims the queue by removing updates that the reader can afford to miss
 */
export async function* slowReader<T>(
  subscribe: (emit: (update: T) => void) => () => void,
  shorten: (waiting: T[]) => void,
  signal: AbortSignal,
): AsyncGenerator<T> {
  const waiting: T[] = [];
  let wake = () => {};
  const unsubscribe = subscribe((update) => {
    waiting.push(update);
    shorten(waiting);
    wake();
  });
  const abort = () => wake();
  signal.addEventListener('abort', abort);
  try {
    while (!signal.aborted) {
      if (waiting.length > 0) yield waiting.shift()!;
      else {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    }
  } finally {
    unsubscribe();
    signal.removeEventListener('abort', abort);
  }
}
