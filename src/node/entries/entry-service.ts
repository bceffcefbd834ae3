import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import type { EntryService } from '../../base/gen/gossip/v1/entries_pb.ts';
import { quoted } from '../../base/text/index.ts';
import { type Entries, MAX_STORE_BYTES } from '../../member/store/entries.ts';
import type { Batch } from '../../member/store/requests.ts';
import type { Change, Entry } from '../../member/store/view.ts';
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

  async function write(apply: () => unknown, signal: AbortSignal): Promise<object> {
    await waitToWrite()?.catch(throwAsStatus);
    // A caller that gave up during the wait may have written a newer value since.
    signal.throwIfAborted();
    await Promise.resolve(withStatus(apply)).catch(throwAsStatus);
    return {};
  }

  return {
    // The entries check that each put has a value.
    put: ({ key, value, ttl, ephemeral }, { signal }) =>
      write(() => entries.put(key, value!, { ttl, ephemeral }), signal),
    delete: (request, { signal }) => write(() => entries.delete(request), signal),
    write: (request, { signal }) => write(() => entries.write(request as Batch), signal),
    async get({ key }) {
      const entry = await read(() => entries.get(key));
      if (entry !== undefined) return toMessage(entry);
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

function toMessage({ key, value, ttlMs, owner }: Entry) {
  return { key, value, ttl: ttlMs === undefined ? '' : `${ttlMs / 1000}s`, owner };
}

function takePage(listed: Iterable<Entry>, pageSize: number) {
  const size = Math.min(pageSize || MAX_PAGE_SIZE, MAX_PAGE_SIZE);
  const entries: ReturnType<typeof toMessage>[] = [];
  let pageBytes = 0;
  for (const entry of listed) {
    if (entries.length === size || pageBytes >= MAX_PAGE_BYTES)
      return { entries, nextPageToken: entries.at(-1)!.key };
    entries.push(toMessage(entry));
    pageBytes += entry.bytes;
  }
  return { entries };
}

async function* watch(entries: Entries, prefix: string, left: AbortSignal, stopping: AbortSignal) {
  const source: Source<Change> = {
    list: () => [...entries.list(prefix)],
    watch: (listener) =>
      entries.watch((change) => change.key.startsWith(prefix) && listener(change)),
    weigh: ({ bytes }) => bytes,
    maxLag: MAX_STORE_BYTES,
  };
  for await (const change of followChanges('entries', source, left, stopping))
    yield change === 'synced' ? { synced: true } : { key: change.key, value: change.value };
}
