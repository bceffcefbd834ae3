import { lookup } from 'node:dns/promises';
import { throttleLog } from '../../http/index.ts';
import { isLoopback } from '../../transport/address.ts';
import { listenOn } from '../../transport/listening.ts';
import type { NodeSettings } from '../settings.ts';
import { EXCHANGE_DEADLINE, type PeerTransport } from '../transport.ts';
import type { SocketBudget } from './budget.ts';
import { createTcpClient } from './client.ts';
import { createTcpServer } from './server.ts';

/** The peer port of the original Python implementation, which needs a privilege on most systems. */
const ORIGINAL_PORT = 90;
/** The peer port of a node whose neighbors are all on this machine. Hosts have the same default. */
const LOCAL_PORT = 50052;

/** Whether the node's neighbors are all on this machine, at ports of their own. Then it needs no public address. */
function isLocalNode({ neighbors }: NodeSettings): boolean {
  return neighbors.every(({ address }) => address !== null && isLoopback(address.host));
}

/** Returns the default address of the port for the node's callers, or undefined for all addresses. */
export function findCallerHost(settings: NodeSettings): string | undefined {
  return isLocalNode(settings) ? '127.0.0.1' : undefined;
}

/** Creates the TCP transport of one node. messages.ts describes its protocol. */
export function createTcpTransport(settings: NodeSettings, budget?: SocketBudget): PeerTransport {
  const { neighbors, nameOption, peerFraming = true } = settings;
  const logThrottled = throttleLog(settings.log);
  const addresses = new Map(neighbors.map(({ name, address }) => [name, address]));
  const client = createTcpClient(EXCHANGE_DEADLINE, budget);
  /** The neighbors that may not understand framing: they have neither answered a framed request nor sent one. */
  const unproven = new Set(peerFraming ? addresses.keys() : []);
  let port = settings.peerPort ?? (isLocalNode(settings) ? LOCAL_PORT : ORIGINAL_PORT);

  return {
    async listen(_, answer) {
      const { server, close } = createTcpServer((message, from, framing) => {
        if (message === null)
          logThrottled('refused a message that does not have the form name:value', { from });
        else if (framing !== 'none') unproven.delete(message.name);
        return answer(message);
      }, budget);
      const address = { host: settings.peerHost ?? (await findPeerHost(settings)), port };
      port = await listenOn(server, address, nameOption('peerPort'), nameOption('peerHost'));
      return {
        port,
        async close() {
          client.close();
          // Only a runner's run suffers from a lost exchange, and a frozen neighbor would use up the whole wait.
          await close(settings.period === undefined ? undefined : 0);
        },
      };
    },
    async exchange(name, message, signal) {
      const address = addresses.get(name) ?? { host: name, port };
      const advice = unproven.has(name)
        ? `if ${name} accepts no whitespace in name:value, set ${nameOption('peerFraming')} to false`
        : undefined;
      const framing = peerFraming ? 'keep-alive' : 'none';
      const reply = await client.exchange(address, message, framing, advice, signal);
      if (reply.kind === 'reply') unproven.delete(name);
      return reply;
    },
  };
}

/** Returns the address at which the neighbors expect the node, or undefined for all addresses. */
async function findPeerHost(settings: NodeSettings): Promise<string | undefined> {
  if (isLocalNode(settings) && !isLoopback(settings.name)) return '127.0.0.1';
  const found = await lookup(settings.name, { family: 4 }).catch(() => undefined);
  return found?.address;
}
