import { lookup } from 'node:dns/promises';
import { isLoopback } from '../../server/address.ts';
import { throttleLog } from '../../server/http/index.ts';
import { listenOn } from '../../server/listening.ts';
import type { PeerSettings } from '../transport.ts';
import { EXCHANGE_DEADLINE, type PeerTransport } from '../transport.ts';
import type { SocketBudget } from './budget.ts';
import { createTcpClient } from './client.ts';
import { addProof, removeProof } from './proof.ts';
import { createTcpServer } from './server.ts';

/** The peer port of the original Python implementation, which needs a privilege on most systems. */
const ORIGINAL_PORT = 90;
/** The peer port of a node whose neighbors are all on this machine. Hosts have the same default. */
const LOCAL_PORT = 50052;

/** Whether the node's neighbors are all on this machine, at ports of their own. Then it needs no public address. */
function isLocalNode({ neighbors }: PeerSettings): boolean {
  return neighbors.every(({ address }) => address !== null && isLoopback(address.host));
}

/** Returns the default address of the port for the node's callers, or undefined for all addresses. */
export function findCallerHost(settings: PeerSettings): string | undefined {
  return isLocalNode(settings) ? '127.0.0.1' : undefined;
}

/** Creates the TCP transport of one node. messages.ts describes its protocol. */
export function createTcpTransport(settings: PeerSettings, budget?: SocketBudget): PeerTransport {
  const { neighbors, nameOption, peerFraming = true } = settings;
  // A node without a period speaks the wire of the original, which has no token. `Reset` undoes its exchanges.
  const token = settings.period === undefined ? undefined : settings.peerToken;
  const shareToken = `give both nodes a ${nameOption('period')} and the same ${nameOption('peerToken')}`;
  const logThrottled = throttleLog(settings.log);
  const addresses = new Map(neighbors.map(({ name, address }) => [name, address]));
  const client = createTcpClient(EXCHANGE_DEADLINE, budget);
  /** The neighbors that may not understand framing: they have neither answered a framed request nor sent one. */
  const unproven = new Set(peerFraming ? addresses.keys() : []);
  let port = settings.peerPort ?? (isLocalNode(settings) ? LOCAL_PORT : ORIGINAL_PORT);

  /** Returns what may help if a neighbor rejects a request. */
  function advise(name: string): string | undefined {
    if (token !== undefined) return shareToken;
    if (!unproven.has(name)) return undefined;
    return `if ${name} accepts no whitespace in name:value, set ${nameOption('peerFraming')} to false`;
  }

  return {
    async listen(_, answer) {
      const { server, close } = createTcpServer((received, from, framing) => {
        const message = received && removeProof(received, token);
        if (received === null)
          logThrottled('refused a message that does not have the form name:value', { from });
        else if (message === null)
          logThrottled(`refused a message without the token: ${shareToken}`, { from });
        else if (framing !== 'none') unproven.delete(message.name);
        const reply = answer(message);
        return reply && addProof(reply, token);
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
      const framing = peerFraming ? 'keep-alive' : 'none';
      const request = addProof(message, token);
      const reply = await client.exchange(address, request, framing, advise(name), signal);
      if (reply.kind !== 'reply') return reply;
      unproven.delete(name);
      const answer = removeProof(reply.message, token);
      if (answer === null)
        return { kind: 'lost', reason: `it answered without the token (${shareToken})` };
      return { kind: 'reply', message: answer };
    },
  };
}

/** Returns the address at which the neighbors expect the node, or undefined for all addresses. */
async function findPeerHost(settings: PeerSettings): Promise<string | undefined> {
  if (isLocalNode(settings) && !isLoopback(settings.name)) return '127.0.0.1';
  const found = await lookup(settings.name, { family: 4 }).catch(() => undefined);
  return found?.address;
}
