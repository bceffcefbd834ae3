import { connect, Server, type Socket } from 'node:net';
import { connect as connectEncrypted, createSecureContext } from 'node:tls';
import { type Credentials, ROLE_NAMES, showedRole } from '../tls/credentials.ts';
import { createHandshakes } from '../tls/handshakes.ts';
import { type Address, parseAddress } from './address.ts';
import { createIncoming, type Incoming, type IncomingLimits, LIMITS } from './incoming.ts';
import { addressOf, listenForPeers } from './listening.ts';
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

/** Precision of deadlines, in milliseconds. */
const TICK = 20;

/** Settings of a TCP transport. */
export interface TcpSettings {
  /** The address to listen on, or a listening server (`listenForPeers`); by default a free port of 127.0.0.1. */
  readonly listen?: Address | Server;
  /** The token that this host sends to its peers and requires from them; by default '', which is not checked. */
  readonly token?: string;
  /** If present, exchanges use TLS, and peers must show the certificate of a host. */
  readonly credentials?: Required<Credentials>;
  /**
   * The default deadline of an exchange, in milliseconds. The transport reconnects to a peer that is silent for this
   * long.
   */
  readonly deadline?: number;
  readonly limits?: Partial<IncomingLimits>;
  /** Takes the one-way messages of peers. Without it or without a token, such a message closes its connection. */
  readonly onMessage?: MessageHandler;
}

/** A transport over TCP. */
export interface TcpTransport extends Transport {
  /** Changes the token. Connections that were opened with the old one are closed. */
  useToken(token: string): void;
  /**
   * Sends a one-way message. Those to one peer arrive in order. It is never sent again.
   *
   * @param content is copied at once
   * @param size the length to which it is padded with zeros, if that is longer; at most LARGEST_LIVE_MESSAGE
   * @param onLost called if its connection closes before another message is sent on it, since messages may be lost then;
   * or, with the refusal `overloaded`, if more than MOST_QUEUED bytes would wait for all peers, and it is dropped
   */
  post(
    peer: string,
    content: Uint8Array,
    size: number,
    onLost: (error: TransportError) => void,
  ): void;
  /** Returns the number of bytes that wait to be written to peers. */
  queued(): number;
  /** Drops the messages that wait, by closing their connections. No earlier message calls its `onLost` from now on. */
  dropMessages(): void;
}

/** Maximum number of bytes that wait to be written to all peers together. */
export const MOST_QUEUED = 2 ** 28;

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
  // Time is counted in ticks of this program. If the program is blocked for a moment, exchanges whose answers have
  // arrived but are still unread do not expire.
  let tick = 0;
  let ticking: ReturnType<typeof setInterval> | undefined;

  /** At least the number of bytes that wait. They are counted only when it passes the limit. */
  let mostQueued = 0;

  function queued(): number {
    let bytes = 0;
    for (const peer of peers.values()) bytes += peer.queued();
    return bytes;
  }

  function overloaded(): TransportError {
    const [[slowest]] = [...peers].sort(([, a], [, b]) => b.queued() - a.queued());
    const text = `more than ${MOST_QUEUED / 2 ** 20} MiB wait to be sent, most of them to ${slowest}`;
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

  function peerOf(name: string): Peer {
    const settings = { token: () => token, open, traffic, now: () => tick };
    const peer = createPeer(name, parseAddress(name), settings);
    peers.set(name, peer);
    return peer;
  }

  async function shut(grace: number): Promise<void> {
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
      const begun = credentials === undefined ? accepting : encrypted(accepting, credentials);
      server = address instanceof Server ? address : await listenForPeers(address);
      server.on('connection', begun.accept);
      incoming = begun;
      return addressOf(server);
    },
    send(name, request, done, own = deadline, cost) {
      try {
        if (closing !== null) throw new TransportError('closed', 'the transport is closed', false);
        ticking ??= setInterval(onTick, TICK);
        const peer = peers.get(name) ?? peerOf(name);
        peer.send(request, done, tick + 1 + Math.ceil(own / TICK), cost);
      } catch (thrown) {
        process.nextTick(done, asError(thrown));
      }
    },
    post(name, content, size, onLost) {
      const length = Math.max(content.length, Math.ceil(size));
      if (mostQueued + length > MOST_QUEUED) mostQueued = queued();
      if (closing !== null) onLost(new TransportError('closed', 'the transport is closed', false));
      else if (mostQueued + length > MOST_QUEUED) onLost(overloaded());
      else {
        mostQueued += length;
        (peers.get(name) ?? peerOf(name)).post(content, length, onLost);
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
      closing ??= shut(grace);
      return closing;
    },
  };
}

/** Converts errors that occur before an exchange is sent. */
function asError(thrown: unknown): TransportError {
  if (thrown instanceof TransportError) return thrown;
  return new TransportError('unreachable', (thrown as Error).message, false);
}

/**
 * Returns a function that opens connections to peers. With credentials, it accepts only peers with the certificate of a
 * host.
 */
function openerFor(credentials?: Credentials): (address: Address) => Socket {
  if (credentials === undefined) return connect;
  const secureContext = createSecureContext(credentials);
  return (address) => connectEncrypted({ ...address, secureContext, servername: ROLE_NAMES.host });
}

/** Wraps incoming connections in TLS. It reads nothing from peers without the certificate of a host. */
function encrypted(incoming: Incoming, credentials: Credentials): Incoming {
  const handshakes = createHandshakes(credentials, [], (socket) => {
    if (showedRole(socket, 'host')) incoming.accept(socket);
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
