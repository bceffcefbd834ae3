import type { Socket } from 'node:net';
import type { PeerFrame } from '../../base/gen/gossip/v1/peer_pb.ts';
import type { Address } from '../../server/address.ts';
import { createConnection } from './connection.ts';
import {
  framedSize,
  readFrame,
  toExchangeReply,
  toRefusalError,
  writeHello,
  writeMessage,
  writeRequest,
} from './frames.ts';
import {
  type Done,
  type ExchangeCost,
  type ExchangeRequest,
  garbage,
  type Traffic,
  TransportError,
} from './transport.ts';

/**
 * The delay before reconnecting after a connection closes without having received any reply, in milliseconds. It
 * doubles with each consecutive failure, up to `MAX_BACKOFF_MS`.
 */
const INITIAL_BACKOFF_MS = 10;
const MAX_BACKOFF_MS = 1000;

/** A peer with at most one current link (connection), which is opened on demand. */
export interface Peer extends Pick<PeerLink, 'post' | 'queued' | 'dropMessages'> {
  /**
   * Sends an exchange request, and opens a link first if there is none.
   *
   * @param expires the tick of the transport's timer at which the exchange fails with `timeout`
   */
  send(request: ExchangeRequest, done: Done, expires: number, cost?: ExchangeCost): void;
  /** Calls `PeerLink.expire` on all open links. Returns whether any exchanges are still pending. */
  expire(tick: number, idleTicks: number): boolean;
  /** Closes the current link, if any. */
  disconnect(error: TransportError): void;
  /** Resolves when all sockets are closed. */
  closed(): Promise<void>;
}

/** Creates a peer for an address. The host name is resolved again each time a link is opened. */
export function createPeer(name: string, address: Address, settings: LinkSettings): Peer {
  const open = new Set<PeerLink>(); // the current link, and earlier links that have not finished closing
  let link: PeerLink | null = null;
  let pause = 0;
  let notBefore = 0;

  function renew(): PeerLink {
    const wait = notBefore - performance.now();
    const renewed = openLink(name, address, wait, settings, () => {
      if (link !== renewed) return; // `disconnect` has already detached this link
      link = null;
      // Back off before opening the next link if this link received no reply.
      pause = renewed.answered
        ? 0
        : Math.min(MAX_BACKOFF_MS, Math.max(INITIAL_BACKOFF_MS, 2 * pause));
      notBefore = performance.now() + pause;
    });
    open.add(renewed);
    renewed.closed.then(() => open.delete(renewed));
    link = renewed;
    return renewed;
  }

  return {
    send(request, done, expires, cost) {
      const current = link ?? renew();
      current.send(request, done, expires, cost);
    },
    post: (content, size, onLost) => (link ?? renew()).post(content, size, onLost),
    queued: () => link?.queued() ?? 0,
    dropMessages: () => link?.dropMessages(),
    expire(tick, idleTicks) {
      let busy = false;
      for (const each of open) busy = each.expire(tick, idleTicks) || busy;
      return busy;
    },
    disconnect(error) {
      const left = link;
      link = null;
      left?.fail(error);
    },
    async closed() {
      await Promise.all(Array.from(open, (each) => each.closed));
    },
  };
}

/** A connection to a peer with its pending exchanges. */
export interface PeerLink {
  /** Whether the peer has answered any exchange. */
  readonly answered: boolean;
  /**
   * Sends an exchange request.
   *
   * @param expires the tick of the transport's timer at which the exchange fails with `timeout`
   */
  send(request: ExchangeRequest, done: Done, expires: number, cost?: ExchangeCost): void;
  /** Sends a one-way message. See `TcpTransport.post`. */
  post(content: Uint8Array, size: number, onLost: (error: TransportError) => void): void;
  /** Returns the number of bytes that have not left this process. */
  queued(): number;
  /** See `TcpTransport.dropMessages`. */
  dropMessages(): void;
  /**
   * Fails the exchanges whose deadline is at or before `tick`. If any exchange fails this way and the peer has sent
   * nothing for `idleTicks` ticks, also closes the link. Returns whether any exchanges are still pending.
   */
  expire(tick: number, idleTicks: number): boolean;
  /** Closes the link. Soon after, pending exchanges fail with this error. */
  fail(error: TransportError): void;
  /** Resolves when the socket is closed. */
  readonly closed: Promise<void>;
}

/** Settings that all links of a transport share. */
export interface LinkSettings {
  readonly token: () => string;
  readonly open: (address: Address) => Socket;
  readonly traffic: Traffic;
  /** Returns the current time, counted in ticks of the transport's timer. */
  readonly now: () => number;
}

interface Pending {
  readonly done: Done;
  readonly expires: number;
  readonly cost: ExchangeCost | undefined;
}

/**
 * Opens a link after `wait` milliseconds. Requests that are sent before then are buffered. When the link becomes
 * unusable, `onLost` is called once, before the link's pending exchanges are failed.
 */
function openLink(
  name: string,
  address: Address,
  wait: number,
  settings: LinkSettings,
  onLost: () => void,
): PeerLink {
  const { traffic, now } = settings;
  const pending = new Map<number, Pending>();
  const { promise: closed, resolve: close } = Promise.withResolvers<void>();
  let lost = false;
  let answered = false;
  let lastId = 0;
  let nextExpiry = Number.POSITIVE_INFINITY; // no exchange expires before this tick
  let lastReceivedTick = now();
  /** The `onLost` callback of the most recently posted message. */
  let onMessagesLost: ((error: TransportError) => void) | undefined;

  const connection = createConnection(traffic, {
    onFrame: (bytes) => receive(readFrame(bytes), framedSize(bytes)),
    onClosed(cause) {
      lose();
      clearTimeout(timer);
      const error = withPeerName(cause);
      for (const { done } of pending.values()) done(error);
      pending.clear();
      onMessagesLost?.(error);
      close();
    },
  });

  function withPeerName({ reason, message, retryable, refusal }: TransportError): TransportError {
    return new TransportError(reason, `${name}: ${message}`, retryable, refusal);
  }

  function lose(): void {
    if (lost) return;
    lost = true;
    onLost();
  }

  function attach(): void {
    traffic.connections++;
    connection.attach(settings.open(address));
  }

  function receive({ id, body }: PeerFrame, size: number): void {
    lastReceivedTick = now();
    const { done, cost } = pending.get(id) ?? {};
    if (cost) cost.bytes += size;
    if (body.case === 'reply') {
      answered = true;
      pending.delete(id);
      done?.(toExchangeReply(body.value));
    } else if (body.case === 'refusal') {
      const error = toRefusalError(body.value.reason, body.value.text);
      pending.delete(id);
      if (id === 0) fail(error);
      else done?.(withPeerName(error));
    } else throw garbage('expected a reply or a refusal');
  }

  function fail(error: TransportError): void {
    lose();
    connection.fail(error);
  }

  writeHello(connection.frames, settings.token());
  const timer = wait > 0 ? setTimeout(attach, wait) : undefined;
  if (wait <= 0) attach();

  return {
    get answered() {
      return answered;
    },
    send(request, done, expires, cost) {
      lastId = lastId === 0xffffffff ? 1 : lastId + 1;
      const size = writeRequest(connection.frames, lastId, request);
      if (cost) cost.bytes += size;
      connection.flush();
      pending.set(lastId, { done, expires, cost });
      if (expires < nextExpiry) nextExpiry = expires;
    },
    post(content, size, onLost) {
      writeMessage(connection.frames, content, size);
      connection.flush(size);
      onMessagesLost = onLost;
    },
    queued: connection.queued,
    dropMessages() {
      const isBehind = onMessagesLost !== undefined && connection.queued() > 0;
      onMessagesLost = undefined;
      if (isBehind) fail(new TransportError('closed', 'waiting messages were dropped', true));
    },
    expire(tick, idleTicks) {
      if (tick < nextExpiry) return pending.size > 0;
      nextExpiry = Number.POSITIVE_INFINITY;
      const expired: Done[] = [];
      for (const [id, { done, expires }] of pending) {
        if (expires <= tick) {
          pending.delete(id);
          expired.push(done);
        } else if (expires < nextExpiry) nextExpiry = expires;
      }
      if (expired.length > 0) {
        const error = new TransportError('timeout', `${name}: no answer within the deadline`, true);
        if (tick - lastReceivedTick >= idleTicks) {
          fail(new TransportError('closed', 'the peer was silent for too long', true));
        }
        for (const done of expired) done(error);
      }
      return pending.size > 0;
    },
    fail,
    closed,
  };
}
