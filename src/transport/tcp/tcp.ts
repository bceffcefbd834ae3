import { type AddressInfo, isIPv4 } from 'node:net';
import { throttleLog } from '../../base/log.ts';
import { formatAddress, isLoopback } from '../../server/address.ts';
import { isWildcard, listenOn } from '../../server/listening.ts';
import { recall } from '../../server/lookup.ts';
import { isLocalNode, listAddresses, type Seed, UNPRIVILEGED_PORT } from '../names.ts';
import {
  adviseOnToken,
  CONNECTIONS,
  type ConnectedTransport,
  EXCHANGE_DEADLINE,
  isSealedMessage,
  type PeerMessage,
  type PeerSettings,
} from '../transport.ts';
import type { SocketBudget } from './budget.ts';
import { createTcpClient } from './client.ts';
import { readPlain, readSealed } from './messages.ts';
import { chooseOwnHost, findPeerHost } from './own-address.ts';
import { createTcpServer } from './server.ts';

/** The peer port of the original Python implementation, which needs a privilege on most systems. */
const ORIGINAL_PORT = 90;

/** How a peer port serves plain messages, and how it serves sealed ones. */
const PLAIN_PORT = {
  startMessage: readPlain,
  describeRefusal: () => 'that does not have the form name:value',
  otherLoopback: undefined,
  closingDeadline: undefined,
};
const SEALED_PORT = {
  startMessage: readSealed,
  describeRefusal: (shareToken: string) => `without the token: ${shareToken}`,
  otherLoopback: '::1',
  // Only a runner's run suffers from a lost exchange, and a frozen neighbor would use up the whole wait.
  closingDeadline: 0,
};

/** Returns the default address of the port for the node's callers, or undefined for all addresses. */
export function findCallerHost(settings: PeerSettings): string | undefined {
  if (!isLocalNode(settings)) return undefined;
  // Neighbors with a URL call this port, presumably as the node calls theirs.
  const urls = settings.period ? listAddresses(settings).filter((address) => address?.url) : [];
  return urls.length > 0 && urls.every((address) => address?.host === '::1') ? '::1' : '127.0.0.1';
}

/** Returns a seed once for each address of its host, or unchanged if it has a URL or no address is known in a moment. */
export async function resolveSeed(seed: Seed): Promise<Seed[]> {
  const { host, port, url } = seed.address;
  const found = url ? undefined : await recall(host);
  if (found === undefined) return [seed];
  // A node may listen only on the IPv4 address of a name that has both.
  const addresses = found.some(isIPv4) ? found.filter(isIPv4) : found;
  return addresses.map((host) => ({ ...seed, address: { host, port } }));
}

/** Creates the TCP transport of one node. messages.ts describes its protocol. */
export function createTcpTransport(
  settings: PeerSettings,
  budget?: SocketBudget,
): ConnectedTransport {
  const { neighbors, seeds, nameOption } = settings;
  const { startMessage, describeRefusal, otherLoopback, closingDeadline } =
    settings.period === undefined ? PLAIN_PORT : SEALED_PORT;
  const isFramed = settings.peerFraming !== false;
  const shareToken = adviseOnToken(nameOption);
  const logThrottled = throttleLog(settings.log);
  const addresses = new Map(neighbors.map(({ name, address }) => [name, address]));
  let onClose: ((address: string) => void) | undefined;
  const client = createTcpClient(EXCHANGE_DEADLINE, budget, {
    onConnect: noteHost,
    onClose: (address) => onClose?.(address),
  });
  /** The neighbors that may not understand framing: they have neither answered a framed request nor sent one. */
  const unproven = new Set(isFramed ? addresses.keys() : []);
  const isUnprivileged = seeds.length > 0 || isLocalNode(settings);
  let port = settings.peerPort ?? (isUnprivileged ? UNPRIVILEGED_PORT : ORIGINAL_PORT);
  /** The address that the node listens on, or if it listens on all, the one that its connections have. */
  let ownHost: string | undefined;
  let listensOnAll = false;

  function noteHost(localAddress?: string): void {
    if (listensOnAll) ownHost = chooseOwnHost(ownHost, localAddress);
  }

  /** Returns what may help if a neighbor rejects a request. */
  function advise(name: string, message: PeerMessage): string | undefined {
    if ('sealed' in message) return `if that persists, ${shareToken}`;
    if (!unproven.has(name)) return undefined;
    return `if ${name} accepts no whitespace in name:value, set ${nameOption('peerFraming')} to false`;
  }

  return {
    address: () => ownHost && formatAddress({ host: ownHost, port }),
    [CONNECTIONS]: {
      onClose(listener) {
        onClose = listener;
      },
      advertiseAsSeenBy(address) {
        const host = chooseOwnHost(undefined, client.findLocalAddress(address));
        if (listensOnAll && host !== undefined && !isLoopback(host)) ownHost = host;
      },
    },
    async listen(_, answer) {
      const respond: Parameters<typeof createTcpServer>[0] = (message, socket, framing) => {
        const before = ownHost;
        if (isSealedMessage(message)) noteHost(socket.localAddress);
        const reply = answer(message);
        if (reply !== null && framing !== 'none') unproven.delete(message!.name);
        if (reply !== null) return reply;
        // A stranger must not choose the address.
        ownHost = before;
        const problem =
          framing === 'cut short' ? 'that was cut short' : describeRefusal(shareToken);
        logThrottled(`refused a message ${problem}`, { from: socket.remoteAddress });
        return null;
      };
      const createServer = () => createTcpServer(respond, budget, startMessage);
      const servers = [createServer()];
      const [{ server }] = servers;
      const host = settings.peerHost ?? (await findPeerHost(settings));
      const address = { host, port, reservedPort: settings.port };
      port = await listenOn(server, address, nameOption('peerPort'), nameOption('peerHost'));
      const bound = (server.address() as AddressInfo).address;
      listensOnAll = isWildcard(bound);
      if (!listensOnAll) ownHost = bound;
      if (otherLoopback && settings.peerHost === undefined && bound === '127.0.0.1') {
        // No single socket covers both loopback addresses. The machine may lack the second one.
        servers.push(createServer());
        await listenOn(servers[1].server, { host: otherLoopback, port }, '').catch(() => {});
      }
      return {
        port,
        host: bound,
        async close() {
          client.close();
          await Promise.all(servers.map(({ close }) => close(closingDeadline)));
        },
      };
    },
    async exchange(name, message, signal, address = addresses.get(name) ?? { host: name, port }) {
      const framing = isFramed || 'sealed' in message ? 'keep-alive' : 'none';
      const reply = await client.exchange(address, message, framing, advise(name, message), signal);
      if (reply.kind === 'reply') unproven.delete(name);
      return reply;
    },
  };
}
