/** Finds the node that a call of ClusterService names, and implements SendNews. */
import { quoted } from '../../../base/text/index.ts';
import type { NodeClient } from '../../../node/client.ts';
import { findMinimum } from '../../../node/state.ts';
import { MIN_VALUE } from '../../../transport/transport.ts';
import { failedPrecondition } from './stored/rpc-errors.ts';
import type { NodePoller } from './watched-nodes.ts';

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

/** Returns the client of the node with this name, if it takes its own turns. */
export async function findClient(poller: NodePoller, name: string): Promise<NodeClient> {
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
