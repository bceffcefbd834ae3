/** Makes one lasting stream of changes out of watches that may end. */
import { pause } from '../base/runtime/pause.ts';

/** The time before the next attempt, in milliseconds. It doubles with each failure. */
const BACKOFF_MS = { min: 100, max: 3200 };

export interface Subject<Item> {
  /** Yields the current items, `synced`, and then changes, until it fails. */
  open(signal: AbortSignal): AsyncIterable<Item | 'synced'>;
  keyOf(item: Item): string;
  /** Returns a text that differs if the item does, or undefined if it is gone. */
  describe(item: Item): string | undefined;
  /** Returns the change that removes an item. */
  toRemoval(item: Item): Item;
}

/**
 * Yields the current items and `synced`, and from then on only what differs from what it has yielded. It ends when the
 * signal aborts, and throws only if the first watch does not begin.
 *
 * @param onError hears once of each outage that a second attempt does not end
 */
export async function* follow<Item>(
  { open, keyOf, describe, toRemoval }: Subject<Item>,
  signal: AbortSignal,
  onError: (error: Error) => void,
): AsyncGenerator<Item | 'synced'> {
  const known = new Map<string, Item>();
  let hasBegun = false;
  let failures = 0;

  /** Returns whether it is a change. */
  function apply(item: Item): boolean {
    const key = keyOf(item);
    const before = known.get(key);
    const text = describe(item);
    if (text === undefined) known.delete(key);
    else known.set(key, item);
    return text !== (before && describe(before));
  }

  async function* readWatch(): AsyncGenerator<Item | 'synced'> {
    const unseen = new Map(known);
    for await (const item of open(signal)) {
      hasBegun = true;
      if (item !== 'synced') {
        unseen.delete(keyOf(item));
        if (apply(item)) yield item;
        continue;
      }
      failures = 0;
      yield* unseen.values().map(toRemoval).filter(apply);
      unseen.clear();
      yield item;
    }
  }

  while (!signal.aborted) {
    try {
      for await (const item of readWatch()) {
        if (signal.aborted) return;
        yield item;
      }
    } catch (error) {
      if (signal.aborted) return;
      if (!hasBegun) throw error;
      if (failures === 1) onError(error as Error);
    }
    await backOff(failures++, signal);
  }
}

/** The random share keeps the clients of a node that has stopped from all calling the next one at once. */
export function backOff(failures: number, signal: AbortSignal): Promise<void> {
  const longest = Math.min(BACKOFF_MS.min * 2 ** failures, BACKOFF_MS.max);
  return pause(longest * (0.5 + Math.random() / 2), signal);
}
