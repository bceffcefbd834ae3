import { connect, Server, type Socket } from 'node:net';
import { connect as connectEncrypted, createSecureContext } from 'node:tls';
import { type Address, parseAddress } from '../../server/address.ts';
import { listenForPeers, reachableAddress } from '../../server/listening.ts';
import {
  type Credentials,
  followRenewals,
  hasPeerRole,
  ROLE_NAMES,
} from '../../server/tls/credentials.ts';
import { createHandshakes } from '../../server/tls/handshakes.ts';
import { createIncoming, type Incoming, type IncomingLimits, LIMITS } from './incoming.ts';
import { createPeer, type Peer } from './outgoing.ts';
import {
  DEADLINE,
  GRACE,
  type MessageHandler,
  noTraffic,
  refused,
  type Transport,
  TransportError,
} from './transport.ts';

/** The interval at which deadlines are checked (one tick), in milliseconds. */
const TICK = 20;

export interface TcpSettings {
  /** The address to listen on, or a listening server (`listenForPeers`); by default a free port of 127.0.0.1. */
  readonly listen?: Address | Server;
  /** The token that this host sends to its peers and requires from them. The default, '', disables the check. */
  readonly token?: string;
  /** If present, exchanges use TLS, and peers must present a certificate with the host role. */
  readonly credentials?: Required<Credentials>;
  /**
   * The default deadline of an exchange, in milliseconds. The transport reconnects to a peer that is silent for this
   * long.
   */
  readonly deadline?: number;
  readonly limits?: Partial<IncomingLimits>;
  /**
   * Receives one-way messages from peers. If this handler is not set, or the transport has no token, a peer that sends
   * a one-way message is disconnected.
   */
  readonly onMessage?: MessageHandler;
}

export interface TcpTransport extends Transport {
  /** Changes the token, and closes the connections that were opened with the old token. */
  useToken(token: string): void;
  /**
   * Sends a one-way message. Messages to the same peer arrive in order. A message is never retransmitted.
   *
   * @param content the message, which is copied immediately
   * @param size the length to which shorter content is padded with zeros; at most `MAX_LIVE_MESSAGE_BYTES`
   * @param onLost reports that messages may have been lost. When a connection closes, the callback of the last message
   * posted on it is called. The callback is also called, with the refusal `overloaded`, if this message is dropped
   * because the total queued for all peers would exceed `MAX_QUEUED` bytes.
   */
  post(
    peer: string,
    content: Uint8Array,
    size: number,
    onLost: (error: TransportError) => void,
  ): void;
  /** Returns the number of bytes that are waiting to be written to peers. */
  queued(): number;
  /**
   * Drops all queued messages by closing their connections. After this call, `onLost` is no longer called for any
   * earlier message.
   */
  dropMessages(): void;
}

/** Maximum total number of bytes that may be queued for all peers. */
export const MAX_QUEUED = 2 ** 28;

/** Creates a transport over pooled TCP connections, with the frames of proto/gossip/v1/peer.proto. */
export function createTcp(settings: TcpSettings = {}): TcpTransport {
  const { listen: address = { host: '127.0.0.1', port: 0 }, deadline = DEADLINE } = settings;
  const { credentials } = settings;
  const open = openerFor(credentials);
  const traffic = noTraffic();
  const peers = new Map<string, Peer>();
  let token = settings.token ?? '';
  let server: Server | null = null;
  let incoming: Incoming | null = null;
  let closing: Promise<void> | null = null;
  // Measure time by counting timer ticks instead of reading a clock. If this process is blocked briefly, the count
  // stops too, so an exchange does not time out while its reply is waiting to be read.
  let tick = 0;
  let ticking: ReturnType<typeof setInterval> | undefined;

  /**
   * An upper bound on the number of queued bytes. The exact number is computed only when this bound exceeds the limit.
   */
  let queuedUpperBound = 0;

  function queued(): number {
    let bytes = 0;
    for (const peer of peers.values()) bytes += peer.queued();
    return bytes;
  }

  function overloaded(): TransportError {
    const [[slowest]] = [...peers].sort(([, a], [, b]) => b.queued() - a.queued());
    const text = `more than ${MAX_QUEUED / 2 ** 20} MiB of messages are waiting to be sent; the peer with the largest backlog is ${slowest}`;
    return refused('overloaded', text);
  }

  function onTick(): void {
    tick++;
    let busy = false;
    for (const peer of peers.values()) busy = peer.expire(tick, deadline / TICK) || busy;
    if (busy) return;
    clearInterval(ticking);
    ticking = undefined;
  }

  function addPeer(name: string): Peer {
    const settings = { token: () => token, open, traffic, now: () => tick };
    const peer = createPeer(name, parseAddress(name), settings);
    peers.set(name, peer);
    return peer;
  }

  async function shutDown(grace: number): Promise<void> {
    const closed = new TransportError('closed', 'the transport is closed', false);
    for (const peer of peers.values()) peer.disconnect(closed);
    const stopped = new Promise<void>((resolve) => {
      if (server === null) resolve();
      else server.close(() => resolve());
    });
    incoming?.stop();
    const timer = setTimeout(() => incoming?.drop(closed), grace);
    await Promise.all([stopped, ...Array.from(peers.values(), (peer) => peer.closed())]);
    clearTimeout(timer);
    clearInterval(ticking);
  }

  return {
    traffic,
    async listen(handler) {
      const limits = { ...LIMITS, ...settings.limits };
      const accepting = createIncoming(handler, () => token, limits, traffic, settings.onMessage);
      const listener = credentials === undefined ? accepting : encrypted(accepting, credentials);
      server = address instanceof Server ? address : await listenForPeers(address);
      server.on('connection', listener.accept);
      incoming = listener;
      return reachableAddress(server);
    },
    send(name, request, done, exchangeDeadline = deadline, cost) {
      try {
        if (closing !== null) throw new TransportError('closed', 'the transport is closed', false);
        ticking ??= setInterval(onTick, TICK);
        const peer = peers.get(name) ?? addPeer(name);
        peer.send(request, done, tick + 1 + Math.ceil(exchangeDeadline / TICK), cost);
      } catch (thrown) {
        process.nextTick(done, asError(thrown));
      }
    },
    post(name, content, size, onLost) {
      const length = Math.max(content.length, Math.ceil(size));
      if (queuedUpperBound + length > MAX_QUEUED) queuedUpperBound = queued();
      if (closing !== null) onLost(new TransportError('closed', 'the transport is closed', false));
      else if (queuedUpperBound + length > MAX_QUEUED) onLost(overloaded());
      else {
        queuedUpperBound += length;
        (peers.get(name) ?? addPeer(name)).post(content, length, onLost);
      }
    },
    queued,
    dropMessages() {
      for (const peer of peers.values()) peer.dropMessages();
    },
    disconnect(name) {
      peers.get(name)?.disconnect(new TransportError('closed', 'disconnected', true));
    },
    useToken(other) {
      if (other === token) return;
      token = other;
      const error = new TransportError('closed', 'the token has changed', true);
      for (const peer of peers.values()) peer.disconnect(error);
      incoming?.drop(error);
    },
    close(grace = GRACE) {
      closing ??= shutDown(grace);
      return closing;
    },
  };
}

/** Converts an exception thrown before an exchange is sent to a `TransportError`. */
function asError(thrown: unknown): TransportError {
  if (thrown instanceof TransportError) return thrown;
  return new TransportError('unreachable', (thrown as Error).message, false);
}

/**
 * Returns a function that opens connections to peers. With credentials, the connections use TLS, and peers must present
 * a certificate with the host role.
 */
function openerFor(credentials?: Credentials): (address: Address) => Socket {
  if (credentials === undefined) return connect;
  const context = followRenewals(credentials, createSecureContext);
  return (address) =>
    connectEncrypted({ ...address, secureContext: context(), servername: ROLE_NAMES.host });
}

/**
 * Wraps incoming connections in TLS. Peers without a certificate for the host role are disconnected before anything is
 * read from them.
 */
function encrypted(incoming: Incoming, credentials: Credentials): Incoming {
  const handshakes = createHandshakes(credentials, [], (socket) => {
    if (hasPeerRole(socket, 'host')) incoming.accept(socket);
    else socket.destroy();
  });
  return {
    ...incoming,
    accept: handshakes.add,
    stop() {
      handshakes.close();
      incoming.stop();
    },
  };
}
