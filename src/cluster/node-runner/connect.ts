import { resolveAll } from '../host/client/index.ts';
import {
  allOrClose,
  CALL_DEADLINE,
  connectToNode,
  type NodeCallSettings,
} from '../node-service/client.ts';
import { formatAddress } from '../transport/address.ts';
import type { ListedNode } from './environment.ts';
import type { SimulationNode } from './simulation.ts';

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
