/**
 * Yields news in order until the signal aborts, for a reader that may be slow. The queue is shortened after each addition,
 * so it stays small, and the sender never waits.
 *
 * @param subscribe starts to send news, and returns a function that stops it
 * @param shorten removes news from the queue that the reader can miss
 */
export async function* slowReader<T>(
  subscribe: (tell: (news: T) => void) => () => void,
  shorten: (waiting: T[]) => void,
  signal: AbortSignal,
): AsyncGenerator<T> {
  const waiting: T[] = [];
  let wake = () => {};
  const end = subscribe((news) => {
    waiting.push(news);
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
    end();
    signal.removeEventListener('abort', abort);
  }
}
