import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import type { EntryService } from '../../base/gen/gossip/v1/entries_pb.ts';
import { quoted } from '../../base/text/index.ts';
import { type Entries, MAX_STORE_BYTES } from '../../member/store/entries.ts';
import type { Slot } from '../../member/store/store.ts';
import type { NodeController } from '../controller/controller.ts';
import { throwAsStatus, withStatus } from '../steps/statuses.ts';
import { followChanges, type Source } from './changes.ts';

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
      try {
        yield* watch(entries, prefix, signal, stopping);
      } catch (error) {
        throwAsStatus(error);
      }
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
  const source: Source<Slot> = {
    list: () => [...entries.list(prefix)],
    watch: (listener) =>
      entries.watch((slot) => slot.write.key.startsWith(prefix) && listener(slot)),
    weigh: ({ bytes }) => bytes,
    maxLag: MAX_STORE_BYTES,
  };
  for await (const slot of followChanges('entries', source, left, stopping))
    yield slot === 'synced' ? { synced: true } : { key: slot.write.key, value: slot.write.value };
}
