import { setTimeout as sleep } from 'node:timers/promises';
import { errorText, GossipError, msg } from '../base/errors/index.ts';
import { quoted } from '../base/text/index.ts';
import {
  allOrClose,
  CALL_DEADLINE,
  type ConnectedNode,
  connectToNode,
  type NodeCallSettings,
  SHORT_DEADLINE,
} from '../node/client.ts';
import { type Identity, resolveAll } from '../server/caller.ts';
import { type Endpoint, formatEndpoint } from '../server/endpoint.ts';
import { explainTlsError } from '../server/tls/explain-error.ts';
import type { ListedNode } from './environment.ts';
import { permanentFailure } from './processes/retry.ts';
import type { DrivenNode, SimulationNode } from './simulation.ts';

export interface ListedNodeSettings
  extends Partial<Pick<NodeCallSettings, 'deadline' | 'credentials' | 'signal'>> {
  /** The port of a node whose entry has none. */
  readonly port: number;
  /** Returns the token for a node. It is called only if a node asks for one. */
  readonly readToken: (endpoint: Endpoint) => string;
}

/**
 * Connects to the nodes of NODES. The caller must close their clients.
 *
 * @throws GossipError `input` if a name does not resolve or a token is wrong, and `failed` if a node does not answer
 */
export async function connectToListed(
  listed: readonly ListedNode[],
  { port, readToken, credentials, deadline = CALL_DEADLINE, signal }: ListedNodeSettings,
): Promise<SimulationNode[]> {
  const addresses = listed.map(({ name, address }) => address ?? { host: name, port });
  await resolveAll(addresses.map(formatEndpoint));
  const connections = listed.map(async ({ name, number }, index) => {
    const address = formatEndpoint(addresses[index]);
    const peerDescription = `node ${number} (${name} at ${address})`;
    const settings = {
      peerDescription,
      deadline,
      credentials,
      signal,
      readToken: () => readToken(addresses[index]),
    };
    try {
      return { ...(await connectToNode(address, settings)), number };
    } catch (cause) {
      const mismatch = await explainTlsError(cause, address, credentials);
      throw mismatch === null ? cause : new GossipError('failed', mismatch, { cause });
    }
  });
  return allOrClose(connections);
}

/** How long a node that others have started may take to come back, in milliseconds. */
const RESTART_DEADLINE_MS = 30_000;
const POLL_INTERVAL_MS = 500;

/**
 * Calls `reach` until it succeeds.
 *
 * @param end when to give up, as a time of `performance.now()`
 * @throws a permanent failure with the last error at that time, or an AbortError
 */
export async function waitForNode<Result>(
  reach: () => Promise<Result>,
  end: number,
  signal: AbortSignal,
): Promise<Result> {
  for (;;) {
    try {
      return await reach();
    } catch (error) {
      if (performance.now() > end)
        throw permanentFailure(msg`gave up waiting for a node: ${errorText(error)}`);
    }
    await sleep(POLL_INTERVAL_MS, undefined, { signal });
  }
}

/** Waits until connected nodes answer, in case one is restarting, and returns them. Throws as `waitForNode` does. */
export async function waitForConnected<Node extends DrivenNode>(
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<readonly Node[]> {
  const end = performance.now() + RESTART_DEADLINE_MS;
  const waits = nodes
    .filter(({ state }) => state !== null)
    .map(({ client }) => waitForNode(() => client.inspectNode({}, SHORT_DEADLINE), end, signal));
  await Promise.all(waits);
  return nodes;
}

/**
 * Connects to a node that this runner's plan has configured.
 *
 * @throws GossipError if it does not answer, or if another server has the address
 */
export async function connectToPlanned(
  name: string,
  address: string,
  settings: Identity & Pick<NodeCallSettings, 'connectDeadline' | 'isDirect' | 'signal'>,
): Promise<ConnectedNode> {
  const { client, state } = await connectToNode(address, {
    peerDescription: `the node ${quoted(name)} at ${address}`,
    deadline: CALL_DEADLINE,
    readToken: () => settings.token,
    ...settings,
  });
  if (state?.name === name) return { address, client, state };
  client.close();
  throw new GossipError('failed', `the server at ${address} is not the node ${quoted(name)}`);
}
