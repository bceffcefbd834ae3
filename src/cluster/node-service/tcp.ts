import { lookup } from 'node:dns/promises';
import { connect, createServer } from 'node:net';
import { listenOn, silentConnections, throttleLog } from '../http/index.ts';
import { type Address, isLoopback } from '../transport/address.ts';
import type { NodeSettings } from './settings.ts';
import {
  EXCHANGE_DEADLINE,
  isPeerMessage,
  type PeerMessage,
  type PeerReply,
  type PeerTransport,
} from './transport.ts';

/*
 * The node-to-node protocol of the original Python implementation uses one TCP connection per exchange. The initiator
 * sends `name:value`. The partner keeps the smaller of the two values and replies with `name:value`, and the initiator
 * adopts that value. Each side writes once, reads once, and closes the connection. Exchanges have no id in this
 * protocol, so they cannot be retried safely.
 */

/** How long a peer that has connected may take to send its message when the node closes, in milliseconds. */
const CLOSING_DEADLINE = 500;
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

/**
 * Creates the TCP transport of one node. Answering is a single synchronous step from message to reply, so answers
 * cannot overlap. Connections that stay idle or send an invalid message are closed without a reply.
 */
export function createTcpTransport(settings: NodeSettings): PeerTransport {
  const { neighbors, nameOption } = settings;
  const logThrottled = throttleLog(settings.log);
  const addresses = new Map(neighbors.map(({ name, address }) => [name, address]));
  let port = settings.peerPort ?? (isLocalNode(settings) ? LOCAL_PORT : ORIGINAL_PORT);

  return {
    async listen(_, answer) {
      const silent = silentConnections(EXCHANGE_DEADLINE, (socket, bytes) => {
        const reply = answer(parsePeerMessage(bytes));
        if (reply !== null)
          return void socket.end(encodePeerMessage(reply), () => socket.destroy());
        logThrottled('refused a message that does not have the form name:value', {
          from: socket.remoteAddress,
        });
        socket.destroy();
      });
      const server = createServer((socket) => silent.add(socket));
      const address = { host: settings.peerHost ?? (await findPeerHost(settings)), port };
      port = await listenOn(server, address, nameOption('peerPort'), nameOption('peerHost'));
      return {
        port,
        async close() {
          const timer = setTimeout(silent.close, CLOSING_DEADLINE);
          await new Promise((resolve) => server.close(resolve));
          clearTimeout(timer);
        },
      };
    },
    exchange: (name, message) =>
      exchangeWith(addresses.get(name) ?? { host: name, port }, message, EXCHANGE_DEADLINE),
  };
}

/** Returns the address at which the neighbors expect the node, or undefined for all addresses. */
async function findPeerHost(settings: NodeSettings): Promise<string | undefined> {
  if (isLocalNode(settings) && !isLoopback(settings.name)) return '127.0.0.1';
  const found = await lookup(settings.name, { family: 4 }).catch(() => undefined);
  return found?.address;
}

/**
 * Initiates an exchange with the partner at an address, and returns the outcome. Never throws.
 *
 * @param deadline the deadline for the whole exchange, in milliseconds
 */
export function exchangeWith(
  address: Address,
  message: PeerMessage,
  deadline: number,
): Promise<PeerReply> {
  return new Promise((resolve) => {
    const socket = connect({ ...address, family: 4, noDelay: true });
    let sent = false;
    const end = (reply: PeerReply) => {
      clearTimeout(timer);
      resolve(reply);
      socket.destroy();
    };
    const fail = (reason: string) => end({ kind: sent ? 'lost' : 'unreachable', reason });
    const timer = setTimeout(() => fail(`no answer in ${deadline} ms`), deadline);
    socket.on('connect', () => {
      sent = true;
      socket.write(encodePeerMessage(message));
    });
    socket.once('data', (bytes: Buffer) => {
      const reply = parsePeerMessage(bytes);
      if (reply !== null) end({ kind: 'reply', message: reply });
      else fail('its answer was not name:value');
    });
    socket.on('end', () => fail('it closed without an answer'));
    // A partner that closes without reading the message resets the connection.
    socket.on('error', (error: NodeJS.ErrnoException) => {
      const reset = error.code === 'ECONNRESET' || error.code === 'EPIPE';
      if (reset) end({ kind: 'unreachable', reason: error.message });
      else fail(error.message);
    });
    socket.on('close', () => fail('the connection was closed'));
  });
}

/** Maximum message length that nodes of the original Python implementation read, in bytes. */
const MAX_MESSAGE_BYTES = 1024;

/** Encodes a message as `name:value` in UTF-8, with a decimal value and no trailing newline. */
export function encodePeerMessage({ name, value }: PeerMessage): Buffer {
  return Buffer.from(`${name}:${value}`);
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Parses a message, ignoring whitespace around the value. Returns null if the message is invalid. */
export function parsePeerMessage(bytes: Uint8Array): PeerMessage | null {
  if (bytes.length > MAX_MESSAGE_BYTES) return null;
  let text: string;
  try {
    text = utf8.decode(bytes);
  } catch {
    return null;
  }
  const match = /^([^:]+):\s*([+-]?\d+)\s*$/.exec(text);
  if (match === null) return null;
  // Adding 0 converts -0 to 0.
  const message = { name: match[1], value: Number(match[2]) + 0 };
  return isPeerMessage(message) ? message : null;
}
