/** Implements the RPCs of ClusterService for entries. They throw a ConnectError, or a GossipError if a node fails. */
import { Code, ConnectError } from '@connectrpc/connect';
import pLimit from 'p-limit';
import type { GossipError } from '../../../base/errors/index.ts';
import type {
  GetEntryRequest,
  GetEntryResponse,
  ListEntriesRequest,
  ListEntriesResponse,
} from '../../../base/gen/gossip/v1/cluster_pb.ts';
import type { Entry } from '../../../base/gen/gossip/v1/entries_pb.ts';
import { type NodeClient, SHORT_DEADLINE } from '../../../node/client.ts';
import { isReady } from '../../../node/state.ts';
import { readStatus } from '../../../server/caller.ts';
import { ENTRIES_PER_PAGE, foldForSearch } from '../search.ts';
import { findClient } from './node-calls.ts';
import { failedPrecondition } from './stored/rpc-errors.ts';
import type { NodePoller } from './watched-nodes.ts';

/** How many nodes are asked about a key at once. */
const CONCURRENT_CALLS = 16;

/** Returns a page of a node's entries. Nodes search only by prefix, so it reads theirs until that page is full. */
export async function listEntries(
  poller: NodePoller,
  { node, prefix, search, page, maxValueLength }: ListEntriesRequest,
  signal: AbortSignal,
): Promise<Pick<ListEntriesResponse, 'entries' | 'hasMore'>> {
  const client = await findClient(poller, node);
  const wanted = foldForSearch(search);
  const first = page * ENTRIES_PER_PAGE;
  const pageSize = wanted === '' ? Math.min(first + ENTRIES_PER_PAGE + 1, 1000) : undefined;
  const entries: Entry[] = [];
  let skipped = 0;
  let pageToken = '';
  do {
    signal.throwIfAborted();
    const listed = await client.list({ prefix, pageSize, pageToken }).catch(passRefusal);
    for (const entry of listed.entries) {
      if (!foldForSearch(entry.key).includes(wanted) || skipped++ < first) continue;
      if (entries.length === ENTRIES_PER_PAGE) return { entries, hasMore: true };
      entries.push({ ...entry, value: entry.value!.slice(0, maxValueLength).toWellFormed() });
    }
    pageToken = listed.nextPageToken;
  } while (pageToken !== '');
  return { entries, hasMore: false };
}

/** Returns an entry of a node, and asks all nodes for their write of its key. */
export async function getEntry(
  poller: NodePoller,
  { node, key }: GetEntryRequest,
): Promise<Omit<GetEntryResponse, '$typeName'>> {
  const client = await findClient(poller, node);
  const found = await client.get({ key }).catch((error) => {
    if (readStatus(error).code !== Code.NotFound) passRefusal(error);
  });
  const { stamp } = await client.inspectEntry({ key }).catch(passRefusal);
  const asked = (await poller.listAnswering()).filter(({ state }) => isReady(state));
  const stamps = await pLimit(CONCURRENT_CALLS).map(asked, (other) =>
    other.client === client ? stamp : readStamp(other.client, key),
  );
  const listNames = (test: (other: number) => boolean): string[] =>
    asked.filter((_, index) => test(stamps[index])).map(({ state }) => state.name);
  return {
    entry: found ? { ...found, $typeName: 'gossip.v1.Entry' } : undefined,
    same: listNames((other) => other === stamp),
    behind: listNames((other) => other < stamp),
    ahead: listNames((other) => other > stamp),
  };
}

/**
 * Puts or deletes a key on a node, and follows that write.
 *
 * @param signal drops the write if it aborts before the call
 */
export async function writeEntry(
  poller: NodePoller,
  { node, key }: { readonly node: string; readonly key: string },
  write: (client: NodeClient) => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  await poller.callAlone(async (refresh) => {
    // News that no poll has seen yet would otherwise take the place of this later write.
    await refresh();
    const client = await findClient(poller, node);
    const before = await client.inspectEntry({ key }).catch(passRefusal);
    signal.throwIfAborted();
    const failure = await write(client).then(
      () => null,
      (error: GossipError) => error,
    );
    const stamp = await readStamp(client, key);
    if (stamp > before.stamp) poller.tracker.followWrite(key, stamp);
    if (failure === null) return;
    if (stamp === before.stamp) passRefusal(failure);
    const fate = Number.isNaN(stamp) ? 'not confirmed' : 'not saved';
    throw new ConnectError(
      `${fate}, but it may still spread: ${readStatus(failure).text}`,
      Code.DataLoss,
    );
  });
}

/** Returns NaN if the node does not tell. */
function readStamp(client: NodeClient, key: string): Promise<number> {
  return client.inspectEntry({ key }, SHORT_DEADLINE).then(
    ({ stamp }) => stamp,
    () => Number.NaN,
  );
}

/** The statuses with which a node says what is wrong with a call. */
const REFUSALS = [Code.InvalidArgument, Code.ResourceExhausted, Code.PermissionDenied];

/** Passes on the node's own words, because its client would say that it did not answer. */
function passRefusal(error: GossipError): never {
  const { code, text } = readStatus(error);
  if (REFUSALS.includes(code!)) throw new ConnectError(text, code);
  // To a visitor, the status `unavailable` would mean that this server is away.
  if (text.startsWith('the node ')) throw failedPrecondition(text);
  throw error;
}
