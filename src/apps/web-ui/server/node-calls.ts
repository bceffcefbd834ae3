/** Implements the RPCs of ClusterService that call one node: SendNews, ListEntries and PutEntry. */
import { Code, ConnectError } from '@connectrpc/connect';
import type { GossipError } from '../../../base/errors/index.ts';
import type {
  ListEntriesRequest,
  ListEntriesResponse,
  PutEntryRequest,
} from '../../../base/gen/gossip/v1/cluster_pb.ts';
import { quoted } from '../../../base/text/index.ts';
import type { NodeClient } from '../../../node/client.ts';
import { findMinimum } from '../../../node/state.ts';
import { readStatus } from '../../../server/caller.ts';
import { MIN_VALUE } from '../../../transport/transport.ts';
import { failedPrecondition } from './stored/rpc-errors.ts';
import type { NodePoller } from './watched-nodes.ts';

const LISTED_ENTRIES = 50;

/**
 * Offers a node a value below all that are known, and returns it. A node that is down counts too, because it may come
 * back with its value.
 *
 * @param signal drops the news if it aborts before the offer
 * @throws ConnectError if the node cannot get news or no value is smaller, and GossipError if the offer fails
 */
export async function sendNews(
  poller: NodePoller,
  name: string,
  signal: AbortSignal,
): Promise<number> {
  let value = 0;
  await poller.callAlone(async (refresh) => {
    value = findMinimum((await refresh()).nodes) - 1;
    const client = await findClient(poller, name);
    if (value < MIN_VALUE) {
      throw failedPrecondition(
        `no value is smaller than ${MIN_VALUE}, which a node has reached: for more news, stop all nodes, and start them again`,
      );
    }
    signal.throwIfAborted();
    await client.offerValue({ value });
  });
  return value;
}

/** Returns the first entries of a node. Throws as `sendNews` does. */
export async function listEntries(
  poller: NodePoller,
  { node, prefix }: ListEntriesRequest,
): Promise<Pick<ListEntriesResponse, 'entries' | 'hasMore'>> {
  const client = await findClient(poller, node);
  const page = await client.list({ prefix, pageSize: LISTED_ENTRIES }).catch(passRefusal);
  return { entries: page.entries, hasMore: page.nextPageToken !== '' };
}

/**
 * Puts an entry on a node, and follows that write. Throws as `sendNews` does.
 *
 * @param signal drops the write if it aborts before the call
 */
export async function putEntry(
  poller: NodePoller,
  { node, key, value }: PutEntryRequest,
  signal: AbortSignal,
): Promise<void> {
  await poller.callAlone(async (refresh) => {
    // News that no poll has seen yet would otherwise take the place of this later write.
    await refresh();
    const client = await findClient(poller, node);
    signal.throwIfAborted();
    await client.put({ key, value }).catch(passRefusal);
    const { stamp } = await client.inspectEntry({ key });
    poller.tracker.followWrite(key, stamp);
  });
}

/** Returns the client of the node with this name, if it takes its own turns. */
async function findClient(poller: NodePoller, name: string): Promise<NodeClient> {
  const named = (await poller.listAnswering()).filter(({ state }) => state.name === name);
  if (named.length === 0)
    throw failedPrecondition(`no node named ${quoted(name)} is up: choose another one`);
  if (named.length > 1)
    throw failedPrecondition(`several nodes are named ${quoted(name)}: give each its own HOSTNAME`);
  // Such a node has no entries, and news would spoil the run of its runner.
  if (named[0].state.clock === undefined)
    throw failedPrecondition(
      `${quoted(name)} does not take its own turns: start it with GOSSIP_PERIOD`,
    );
  return named[0].client;
}

/** The statuses with which a node says what is wrong with a call. */
const REFUSALS = [Code.InvalidArgument, Code.ResourceExhausted, Code.PermissionDenied];

/** Passes on the node's own words, because its client would say that it did not answer. */
function passRefusal(error: GossipError): never {
  const { code, text } = readStatus(error);
  if (!REFUSALS.includes(code!)) throw error;
  throw new ConnectError(text, code);
}
