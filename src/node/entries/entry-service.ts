import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { type EntryService, NotWrittenSchema } from '../../base/gen/gossip/v1/entries_pb.ts';
import { quoted } from '../../base/text/index.ts';
import type { EntryInfo } from '../../client/lasting.ts';
import type { Batch } from '../../member/store/requests.ts';
import type { Change, Entry } from '../../member/store/view.ts';
import { throwIfStopping } from '../../server/call-error.ts';
import type { NodeController } from '../controller/controller.ts';
import { throwAsStatus, withStatus } from '../steps/statuses.ts';
import { createFeed, type Feed } from './feed.ts';
import { streamFeed } from './stream-feed.ts';

const MAX_PAGE_SIZE = 1000;
/** gRPC clients accept 4 MiB by default. */
const MAX_PAGE_BYTES = 1024 * 1024;

/** Returns the handlers for a node. They wait until it is ready, and fail with `failed_precondition` if it has no period. */
export function implementEntryService(
  controller: NodeController,
): ServiceImpl<typeof EntryService> {
  const { entries, stopping, waitToRead, waitToWrite } = controller;
  const feed = createEntryFeed(controller);

  async function read<Result>(look: () => Result): Promise<Result> {
    await waitToRead()?.catch(throwAsStatus);
    return withStatus(look);
  }

  async function write(apply: () => unknown, signal: AbortSignal): Promise<object> {
    try {
      await waitToWrite();
      throwIfStopping(stopping);
    } catch (error) {
      throwAsStatus(error, [{ desc: NotWrittenSchema, value: {} }]);
    }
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
      if (entry !== undefined) return toEntryInfo(entry);
      throw new ConnectError(`this node has no entry ${quoted(key)}`, Code.NotFound);
    },
    list: ({ prefix, pageSize, pageToken }) =>
      read(() => takePage(entries.list(prefix, pageToken), pageSize)),
    watch: ({ prefix, heartbeat }, context) =>
      streamFeed(
        controller,
        feed(prefix, context.signal),
        heartbeat,
        context,
        ({ key, value }) => ({
          key,
          value,
        }),
      ),
    async inspectEntry({ key }) {
      const slot = await read(() => entries.find(key));
      return { stamp: slot?.write.stamp, arrivedAtMs: slot?.arrivedAt };
    },
  };
}

export function toEntryInfo({ key, value, ttlMs, owner }: Entry): EntryInfo {
  return { key, value, ttl: ttlMs === undefined ? '' : `${ttlMs / 1000}s`, owner };
}

function takePage(listed: Iterable<Entry>, pageSize: number) {
  const size = Math.min(pageSize || MAX_PAGE_SIZE, MAX_PAGE_SIZE);
  const entries: EntryInfo[] = [];
  let pageBytes = 0;
  for (const entry of listed) {
    if (entries.length === size || pageBytes >= MAX_PAGE_BYTES)
      return { entries, nextPageToken: entries.at(-1)!.key };
    entries.push(toEntryInfo(entry));
    pageBytes += entry.bytes;
  }
  return { entries };
}

export function createEntryFeed({ entries, stopping }: NodeController): Feed<Change> {
  /** It looks each entry up anew, so a slow reader holds no copy of the store. */
  function* list(prefix: string): Generator<Entry> {
    const findNext = (after?: string) => entries.list(prefix, after).next().value;
    for (let entry = findNext(); entry !== undefined; entry = findNext(entry.key)) yield entry;
  }
  return createFeed<Change>(
    { subject: 'entries', keyOf: ({ key }) => key, list, watch: entries.watch },
    stopping,
  );
}
