/** Turns a list and its listener into a stream, for a reader that may be slow. */
import { CallError, throwIfStopping } from '../../server/call-error.ts';

export interface Source<Item> {
  list(): Item[];
  /** Calls a listener for each change, until the returned function is called. */
  watch(listener: (item: Item) => void): () => void;
  weigh(item: Item): number;
  /** The most weight that a reader may fall behind. */
  readonly maxLag: number;
}

/**
 * Yields the current items, `synced`, and then each change. It throws the reason of `left`, or else a `CallError`.
 *
 * @param subject names the items in a message
 * @param left aborts when the reader has gone
 */
export async function* followChanges<Item>(
  subject: string,
  source: Source<Item>,
  left: AbortSignal,
  stopping: AbortSignal,
): AsyncGenerator<Item | 'synced'> {
  /** The items that are being sent, and those that follow. */
  let batch = source.list();
  const changes: Item[] = [];
  let lag = 0;
  let wake = (): void => {};
  const isOver = () => lag > source.maxLag || left.aborted || stopping.aborted;
  const unwatch = source.watch((item) => {
    changes.push(item);
    lag += source.weigh(item);
    if (isOver()) end();
    wake();
  });

  // A caller that reads nothing holds this generator at a `yield`, so it cannot clean up itself.
  function end(): void {
    unwatch();
    batch.length = 0;
    changes.length = 0;
    for (const signal of [left, stopping]) signal.removeEventListener('abort', end);
    wake();
  }

  for (const signal of [left, stopping]) signal.addEventListener('abort', end);
  try {
    yield* batch;
    if (!isOver()) yield 'synced';
    while (!isOver()) {
      batch = changes.splice(0);
      if (batch.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      for (const item of batch) {
        lag -= source.weigh(item);
        yield item;
      }
    }
  } finally {
    end();
  }
  throwIfStopping(stopping);
  left.throwIfAborted();
  throw new CallError(
    `the ${subject} changed faster than this call read them: call Watch again, and read sooner`,
    'ResourceExhausted',
  );
}
