import { setTimeout as sleep } from 'node:timers/promises';
import { errorText, msg } from '../../base/errors/index.ts';
import { resolveAll } from '../host/client/index.ts';
import {
  allOrClose,
  CALL_DEADLINE,
  connectToNode,
  type NodeCallSettings,
  SHORT_DEADLINE,
} from '../node-service/client.ts';
import { permanentFailure } from '../processes/retry.ts';
import { formatAddress } from '../transport/address.ts';
import type { ListedNode } from './environment.ts';
import type { DrivenNode, SimulationNode } from './simulation.ts';

/** How to reach the nodes of NODES. */
export interface ListedNodeSettings extends Partial<Pick<NodeCallSettings, 'deadline' | 'signal'>> {
  /** The port of a node whose entry has none. */
  readonly port: number;
  /** Returns the token for a host. It is called only if a node asks for one. */
  readonly readToken: (host: string) => string;
}

/**
 * Connects to the nodes of NODES. The caller must close their clients.
 *
 * @throws GossipError `input` if a name does not resolve or a token is wrong, and `failed` if a node does not answer
 */
export async function connectToListed(
  listed: readonly ListedNode[],
  { port, readToken, deadline = CALL_DEADLINE, signal }: ListedNodeSettings,
): Promise<SimulationNode[]> {
  const addresses = listed.map(({ name, address }) => address ?? { host: name, port });
  await resolveAll(addresses.map(formatAddress));
  const connections = listed.map(async ({ name, number }, index) => {
    const address = formatAddress(addresses[index]);
    const peerDescription = `node ${number} (${name} at ${address})`;
    const settings = {
      peerDescription,
      deadline,
      signal,
      readToken: () => readToken(addresses[index].host),
    };
    return { ...(await connectToNode(address, settings)), number };
  });
  return allOrClose(connections);
}

/** How long a node that others have started may take to come back, in milliseconds. */
const RESTART_DEADLINE_MS = 30_000;
const POLL_INTERVAL_MS = 500;

/**
 * Calls `reach` until it succeeds.
 *
 * @param deadline how long to try, in milliseconds
 * @throws a permanent failure with the last error at the deadline, or an AbortError
 */
export async function waitForNode<Result>(
  reach: () => Promise<Result>,
  deadline: number,
  signal: AbortSignal,
): Promise<Result> {
  const end = performance.now() + deadline;
  for (;;) {
    try {
      return await reach();
    } catch (error) {
      if (performance.now() > end)
        throw permanentFailure(msg`after ${deadline / 1000} s of waiting, ${errorText(error)}`);
    }
    await sleep(POLL_INTERVAL_MS, undefined, { signal });
  }
}

/** Waits until connected nodes answer, in case one is restarting, and returns them. Throws as `waitForNode` does. */
export async function waitForConnected<Node extends DrivenNode>(
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<readonly Node[]> {
  const waits = nodes
    .filter(({ state }) => state !== null)
    .map(({ client }) =>
      waitForNode(() => client.inspectNode({}, SHORT_DEADLINE), RESTART_DEADLINE_MS, signal),
    );
  await Promise.all(waits);
  return nodes;
}
