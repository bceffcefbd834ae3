import type { Socket } from 'node:net';
import type { PeerFrame } from '../../base/gen/gossip/v1/peer_pb.ts';
import type { Address } from './address.ts';
import { createConnection } from './connection.ts';
import { readFrame, refusalOf, replyOf, writeHello, writeRequest } from './frame.ts';
import type { Done, ExchangeRequest, Traffic } from './transport.ts';
import { garbage, TransportError } from './transport-error.ts';

/** A connection to a peer with its pending exchanges. */
export interface Link {
  /** Whether the peer has answered any exchange. */
  readonly answered: boolean;
  /** @param expires the tick at which the exchange fails with `timeout` */
  send(request: ExchangeRequest, done: Done, expires: number): void;
  /**
   * Fails exchanges that have expired at this tick. Also closes the link if the peer was silent for `patience` ticks.
   * Returns whether exchanges are still pending.
   */
  expire(tick: number, patience: number): boolean;
  /** Closes the link. Soon after, pending exchanges fail with this error. */
  fail(error: TransportError): void;
  /** Resolves when the socket is closed. */
  readonly closed: Promise<void>;
}

/** Settings that all links of a transport share. */
export interface LinkSettings {
  readonly token: () => string;
  /** Opens a connection. */
  readonly open: (address: Address) => Socket;
  readonly traffic: Traffic;
  /** The current tick. */
  readonly now: () => number;
}

interface Pending {
  readonly done: Done;
  readonly expires: number;
}

/**
 * Opens a link after `wait` milliseconds and queues earlier requests. `onLost` is called once when the link becomes
 * unusable, before any exchange fails for that reason.
 */
export function openLink(
  name: string,
  address: Address,
  wait: number,
  settings: LinkSettings,
  onLost: () => void,
): Link {
  const { traffic, now } = settings;
  const pending = new Map<number, Pending>();
  const { promise: closed, resolve: close } = Promise.withResolvers<void>();
  let lost = false;
  let answered = false;
  let lastId = 0;
  let nextExpiry = Number.POSITIVE_INFINITY; // no exchange expires before
  let heard = now();

  const connection = createConnection(traffic, {
    onFrame: (bytes) => receive(readFrame(bytes)),
    onClosed({ reason, message, retryable, refusal }) {
      lose();
      clearTimeout(timer);
      const error = new TransportError(reason, `${name}: ${message}`, retryable, refusal);
      for (const { done } of pending.values()) done(error);
      pending.clear();
      close();
    },
  });

  function lose(): void {
    if (lost) return;
    lost = true;
    onLost();
  }

  function attach(): void {
    traffic.connections++;
    connection.attach(settings.open(address));
  }

  function receive({ id, body }: PeerFrame): void {
    heard = now();
    const { done } = pending.get(id) ?? {};
    if (body.case === 'reply') {
      answered = true;
      pending.delete(id);
      done?.(replyOf(body.value));
    } else if (body.case === 'refusal') {
      const { message, retryable, refusal } = refusalOf(body.value.reason, body.value.text);
      const error = new TransportError('refused', `${name}: ${message}`, retryable, refusal);
      pending.delete(id);
      if (id === 0) fail(error);
      else done?.(error);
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
    send(request, done, expires) {
      lastId = lastId === 0xffffffff ? 1 : lastId + 1;
      writeRequest(connection.frames, lastId, request);
      connection.flush();
      pending.set(lastId, { done, expires });
      if (expires < nextExpiry) nextExpiry = expires;
    },
    expire(tick, patience) {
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
        if (tick - heard >= patience) {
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
