import { connect, createServer, type Socket } from 'node:net';
import {
  type Listening,
  type Log,
  listenOn,
  silentConnections,
  throttleLog,
} from '../http/index.ts';
import type { Address } from '../transport/address.ts';
import { MAX_VALUE, MIN_VALUE } from './environment.ts';
import type { PublishedNode } from './node.ts';

/*
 * The node-to-node protocol of the original Python implementation uses one TCP connection per exchange. The initiator
 * sends `name:value`. The partner keeps the smaller of the two values and replies with `name:value`, and the initiator
 * adopts that value. Each side writes once, reads once, and closes the connection. Exchanges have no id in this
 * protocol, so they cannot be retried safely.
 */

/** The outcome of an exchange for its initiator. */
export type PublishedReply =
  | { readonly kind: 'reply'; readonly message: PublishedMessage }
  /** The partner did not read the message, so nothing changed. */
  | { readonly kind: 'unreachable'; readonly reason: string }
  /** It is unknown whether the partner took part. */
  | { readonly kind: 'lost'; readonly reason: string };

/** A server for exchanges that other nodes initiate. */
interface PublishedPeer {
  readonly port: number;
  /** Closes the server immediately. Replies that have already been written are still sent. */
  close(): Promise<void>;
}

/**
 * Listens for exchanges and responds as the partner. Handling an exchange is a single synchronous step from message to
 * reply, so exchanges cannot overlap. Connections that stay idle or send an invalid message are closed without a reply,
 * and change nothing.
 *
 * @param deadline how long a connection may be idle, in milliseconds
 * @throws GossipError `input` if it cannot listen on the address
 */
export async function listenToPeers(
  { node, counters }: { readonly node: PublishedNode; readonly counters: Counters },
  address: Listening,
  deadline: number,
  log: Log,
): Promise<PublishedPeer> {
  const logThrottled = throttleLog(log);

  function answer(socket: Socket, bytes: Buffer): void {
    const message = parsePublishedMessage(bytes);
    if (message === null) {
      counters.refused++;
      logThrottled('refused a message that does not have the form name:value', {
        from: socket.remoteAddress,
      });
      socket.destroy();
      return;
    }
    if (!node.isNeighbor(message.name)) {
      logThrottled('answered an exchange from a node that is not in NEIGHBORS', {
        partner: message.name,
      });
    }
    const value = node.meet(message.name, message.value);
    counters.answered++;
    const reply = encodePublishedMessage({ name: node.name, value });
    socket.end(reply, () => socket.destroy());
  }

  const silent = silentConnections(deadline, answer);
  const server = createServer((socket) => silent.add(socket));
  const port = await listenOn(server, address, 'PEER_PORT or --peer-port');
  return {
    port,
    async close() {
      silent.close();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/**
 * Initiates an exchange with the partner at an address, and returns the outcome. Never throws.
 *
 * @param message creates the message; called only once the connection is open, so that the message has the node's
 * current value
 * @param deadline the deadline for the whole exchange, in milliseconds
 */
export function exchangeWith(
  address: Address,
  message: () => PublishedMessage,
  deadline: number,
): Promise<PublishedReply> {
  return new Promise((resolve) => {
    const socket = connect({ ...address, family: 4, noDelay: true });
    let sent = false;
    const end = (reply: PublishedReply) => {
      clearTimeout(timer);
      resolve(reply);
      socket.destroy();
    };
    const fail = (reason: string) => end({ kind: sent ? 'lost' : 'unreachable', reason });
    const timer = setTimeout(() => fail(`no answer in ${deadline} ms`), deadline);
    socket.on('connect', () => {
      sent = true;
      socket.write(encodePublishedMessage(message()));
    });
    socket.once('data', (bytes: Buffer) => {
      const reply = parsePublishedMessage(bytes);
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

/** The message of a node in an exchange: its name and its value. */
export interface PublishedMessage {
  readonly name: string;
  /** An int32. */
  readonly value: number;
}

/** Encodes a message as `name:value` in UTF-8, with a decimal value and no trailing newline. */
export function encodePublishedMessage({ name, value }: PublishedMessage): Buffer {
  return Buffer.from(`${name}:${value}`);
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Parses a message, ignoring whitespace around the value. Returns null if the message is invalid. */
export function parsePublishedMessage(bytes: Uint8Array): PublishedMessage | null {
  if (bytes.length > MAX_MESSAGE_BYTES) return null;
  let text: string;
  try {
    text = utf8.decode(bytes);
  } catch {
    return null;
  }
  const match = /^([^:]+):\s*([+-]?\d+)\s*$/.exec(text);
  if (match === null) return null;
  const value = Number(match[2]);
  // Adding 0 converts -0 to 0.
  return value >= MIN_VALUE && value <= MAX_VALUE ? { name: match[1], value: value + 0 } : null;
}

/** The number of exchanges since the host started, by outcome. */
export interface Counters {
  /** Exchanges that this node initiated and completed. */
  initiated: number;
  /** Exchanges that another node initiated and this node answered. */
  answered: number;
  /** Exchanges that this node initiated, but whose partner did not read the message, so nothing changed. */
  unreachable: number;
  /** Exchanges that this node initiated without learning whether the partner took part. */
  lost: number;
  /** Invalid messages from peers. */
  refused: number;
}

/** Creates counters, all zero. */
export function createCounters(): Counters {
  return { initiated: 0, answered: 0, unreachable: 0, lost: 0, refused: 0 };
}
