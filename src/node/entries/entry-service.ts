import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import type { EntryService } from '../../base/gen/gossip/v1/entries_pb.ts';
import { quoted } from '../../base/text/index.ts';
import { type Entries, MAX_STORE_BYTES } from '../../member/store/entries.ts';
import type { Slot } from '../../member/store/store.ts';
import type { NodeController } from '../controller/controller.ts';
import { throwAsStatus, withStatus } from '../steps/statuses.ts';

const MAX_PAGE_SIZE = 1000;
/** gRPC clients accept 4 MiB by default. */
const MAX_PAGE_BYTES = 1024 * 1024;

/** Returns the handlers for a node. They wait until it is ready, and fail with `failed_precondition` if it has no period. */
export function implementEntryService({
  entries,
  stopping,
  waitToRead,
  waitToWrite,
}: NodeController): ServiceImpl<typeof EntryService> {
  async function read<Result>(look: () => Result): Promise<Result> {
    await waitToRead()?.catch(throwAsStatus);
    return withStatus(look);
  }

  async function write(apply: () => void, signal: AbortSignal): Promise<object> {
    await waitToWrite()?.catch(throwAsStatus);
    // A caller that gave up during the wait may have written a newer value since.
    signal.throwIfAborted();
    withStatus(apply);
    return {};
  }

  return {
    put: ({ key, value }, { signal }) => write(() => entries.put(key, value!), signal),
    delete: ({ key }, { signal }) => write(() => entries.delete(key), signal),
    async get({ key }) {
      const value = (await read(() => entries.find(key)))?.write.value;
      if (value !== undefined) return { key, value };
      throw new ConnectError(`this node has no entry ${quoted(key)}`, Code.NotFound);
    },
    list: ({ prefix, pageSize, pageToken }) =>
      read(() => takePage(entries.list(prefix, pageToken), pageSize)),
    async *watch({ prefix }, { signal }) {
      await waitToRead()?.catch(throwAsStatus);
      yield* watch(entries, prefix, signal, stopping);
    },
    async inspectEntry({ key }) {
      const slot = await read(() => entries.find(key));
      return { stamp: slot?.write.stamp, arrivedAtMs: slot?.arrivedAt };
    },
  };
}

function takePage(slots: Iterable<Slot>, pageSize: number) {
  const size = Math.min(pageSize || MAX_PAGE_SIZE, MAX_PAGE_SIZE);
  const entries: { key: string; value?: string }[] = [];
  let pageBytes = 0;
  for (const { write, bytes } of slots) {
    if (entries.length === size || pageBytes >= MAX_PAGE_BYTES)
      return { entries, nextPageToken: entries.at(-1)!.key };
    entries.push({ key: write.key, value: write.value });
    pageBytes += bytes;
  }
  return { entries };
}

async function* watch(entries: Entries, prefix: string, left: AbortSignal, stopping: AbortSignal) {
  /** The slots that are being sent, and those that follow. */
  let batch = withStatus(() => [...entries.list(prefix)]);
  const changes: Slot[] = [];
  /** The bytes of the changes that the caller has not taken. */
  let lag = 0;
  let wake = (): void => {};
  const isOver = () => lag > MAX_STORE_BYTES || left.aborted || stopping.aborted;
  const unwatch = entries.watch((slot) => {
    if (!slot.write.key.startsWith(prefix)) return;
    changes.push(slot);
    lag += slot.bytes;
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
    for (const { write } of batch) yield { key: write.key, value: write.value };
    if (!isOver()) yield { synced: true };
    while (!isOver()) {
      batch = changes.splice(0);
      if (batch.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      for (const { write, bytes } of batch) {
        lag -= bytes;
        yield { key: write.key, value: write.value };
      }
    }
  } finally {
    end();
  }
  if (stopping.aborted) throw new ConnectError('the node is stopping', Code.Unavailable);
  left.throwIfAborted();
  throw new ConnectError(
    'the entries changed faster than this call read them: call Watch again, and read sooner',
    Code.ResourceExhausted,
  );
}
