/** Implements the RPC SendNews. */
import type { WatchedNodes } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { quoted } from '../../../base/text/index.ts';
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
  await poller.callAlone(async (clients, refresh) => {
    const report = await refresh();
    const client = clients.get(findReceiver(report, name));
    value = report.nodes.reduce((minimum, node) => Math.min(minimum, node.value), Infinity) - 1;
    if (value < MIN_VALUE) {
      throw failedPrecondition(
        `no value is smaller than ${MIN_VALUE}, which a node has reached: for more news, stop all nodes, and start them again`,
      );
    }
    signal.throwIfAborted();
    if (client === undefined)
      throw failedPrecondition('the node has only just answered: try again');
    await client.offerValue({ value });
  });
  return value;
}

/** Returns the address of the node with this name, if it can get news. */
function findReceiver({ nodes, isDown, addresses }: WatchedNodes, name: string): string {
  const named = [...nodes.keys()].filter((node) => nodes[node].name === name && !isDown[node]);
  if (named.length === 0)
    throw failedPrecondition(`no node named ${quoted(name)} is up: send the news to another one`);
  if (named.length > 1)
    throw failedPrecondition(`several nodes are named ${quoted(name)}: give each its own HOSTNAME`);
  // News would spoil the run of a runner.
  if (nodes[named[0]].clock === undefined)
    throw failedPrecondition(
      `${quoted(name)} does not take its own turns: start it with GOSSIP_PERIOD`,
    );
  return addresses[named[0]];
}
