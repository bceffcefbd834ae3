/**
 * Turns a list and its listener into streams for readers that may be slow. All readers share one log, which has the
 * latest change of each key, so a reader costs only its position.
 */
import { formatCount } from '../../base/text/index.ts';
import { BTree } from '../../member/store/btree.ts';
import { measureWrite } from '../../member/store/write.ts';
import { CallError, throwIfStopping } from '../../server/call-error.ts';

/** A proxy commonly ends a stream after 60 s of silence, and the client gives a node up after 15 s. */
const HEARTBEAT_MS = 5000;
/** Those of entries and of members together stay below the limit on open calls. */
const MAX_READERS = 1000;
/** Of the keys in the log. Their values cost nothing, because the node holds them anyway. */
const MAX_UNREAD_BYTES = 16 * 1024 * 1024;

export interface Source<Item> {
  /** Names the items in a message. */
  readonly subject: string;
  keyOf(item: Item): string;
  /** The items may change while it is read. */
  list(prefix: string): Iterable<Item>;
  /** Calls a listener for each change, until the returned function is called. */
  watch(listener: (item: Item) => void): () => void;
}

/**
 * Yields the current items whose keys have a prefix, `synced`, and then their changes, or `heartbeat` after a silence.
 * It throws the reason of `left`, which aborts when the reader has gone, or else a `CallError`.
 */
export type Feed<Item> = (
  prefix: string,
  left: AbortSignal,
) => AsyncGenerator<Item | 'synced' | 'heartbeat'>;

interface Reader {
  readonly prefix: string;
  /** It has read all its changes before this position. Infinity if none waits. */
  next: number;
  hasMissed: boolean;
  wake(): void;
}

export function createFeed<Item>(source: Source<Item>, stopping: AbortSignal): Feed<Item> {
  const log = createLog(source.keyOf);
  const readers = new Set<Reader>();
  let unwatch = (): void => {};

  function note(item: Item): void {
    const key = source.keyOf(item);
    const waiting = [...readers].filter(({ prefix }) => key.startsWith(prefix));
    if (waiting.length === 0) return;
    const position = log.append(item);
    for (const reader of waiting) {
      reader.next = Math.min(reader.next, position);
      reader.wake();
    }
    log.trim(readers);
  }

  function enter(prefix: string): Reader {
    if (readers.size === MAX_READERS)
      throw new CallError(
        `this node has ${formatCount(MAX_READERS, 'watch', 'watches')} of ${source.subject}: end some, or call another node`,
        'ResourceExhausted',
      );
    if (readers.size === 0) unwatch = source.watch(note);
    const reader = { prefix, next: Infinity, hasMissed: false, wake() {} };
    readers.add(reader);
    return reader;
  }

  function leave(reader: Reader): void {
    if (readers.delete(reader) && readers.size === 0) unwatch();
    log.trim(readers);
    reader.wake();
  }

  stopping.addEventListener('abort', () => readers.forEach(leave));
  return async function* (prefix, left) {
    const reader = enter(prefix);
    const isOpen = () => !reader.hasMissed && !left.aborted && !stopping.aborted;
    // A caller that reads nothing holds this generator at a `yield`, so it cannot clean up itself.
    const end = () => leave(reader);
    left.addEventListener('abort', end);
    try {
      for (const item of source.list(prefix)) {
        if (!isOpen()) break;
        yield item;
      }
      if (isOpen()) yield 'synced';
      while (isOpen()) {
        const item = log.read(reader) ?? (await waitForChange(reader));
        if (item !== undefined) yield item;
      }
    } finally {
      left.removeEventListener('abort', end);
      end();
    }
    throwIfStopping(stopping);
    left.throwIfAborted();
    throw new CallError(
      `the ${source.subject} changed faster than this call read them: call Watch again, and read sooner`,
      'ResourceExhausted',
    );
  };
}

function waitForChange(reader: Reader): Promise<'heartbeat' | undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, HEARTBEAT_MS, 'heartbeat');
    timer.unref?.();
    reader.wake = () => {
      clearTimeout(timer);
      resolve(undefined);
    };
  });
}

function createLog<Item>(keyOf: (item: Item) => string) {
  const items = new BTree<number, Item>(undefined, (a, b) => a - b);
  const positions = new Map<string, number>();
  let end = 0;
  let bytes = 0;

  function remove(key: string): void {
    if (!positions.has(key)) return;
    items.delete(positions.get(key)!);
    positions.delete(key);
    bytes -= measureWrite(key);
  }

  return {
    /** Replaces the earlier change of its key, and returns its position. */
    append(item: Item): number {
      const key = keyOf(item);
      remove(key);
      items.set(++end, item);
      positions.set(key, end);
      bytes += measureWrite(key);
      return end;
    },
    /** Takes the next change of a reader. */
    read(reader: Reader): Item | undefined {
      for (const [position, item] of items.entries(reader.next)) {
        reader.next = position + 1;
        if (keyOf(item).startsWith(reader.prefix)) return item;
      }
      reader.next = Infinity;
      return undefined;
    },
    /** Drops what all have read, and beyond the limit, what some have not. */
    trim(readers: ReadonlySet<Reader>): void {
      const unread = Math.min(...readers.values().map(({ next }) => next));
      while (items.size > 0 && (items.minKey()! < unread || bytes > MAX_UNREAD_BYTES)) {
        const oldest = items.minKey()!;
        const key = keyOf(items.get(oldest)!);
        remove(key);
        if (oldest < unread) continue;
        for (const reader of readers)
          reader.hasMissed ||= reader.next <= oldest && key.startsWith(reader.prefix);
      }
    },
  };
}
