import type { Socket } from 'node:net';
import type { PeerFrame } from '../../base/gen/gossip/v1/peer_pb.ts';
import { type Answering, createAnswering } from './answering.ts';
import { type Connection, createConnection } from './connection.ts';
import { readFrame, VERSION, writeRefusal } from './frame.ts';
import { isToken } from './token.ts';
import type { Handler, Traffic } from './transport.ts';
import { garbage, refused, TransportError } from './transport-error.ts';

/** Limits for incoming connections. */
export interface Limits {
  /** Maximum number of connections after their hello. Further ones are refused as overloaded. */
  readonly connections: number;
  /** Maximum number of connections before their hello. Beyond it, the oldest is closed. */
  readonly silent: number;
  /** Deadline for the hello, in milliseconds. */
  readonly handshake: number;
  /**
   * Maximum number of pending requests per connection. Above it the connection is not read until half of them are
   * answered.
   */
  readonly inHand: number;
}

/** The default limits. */
export const LIMITS: Limits = { connections: 4096, silent: 256, handshake: 5000, inHand: 4096 };

/** The connections that peers have opened. */
export interface Incoming {
  accept(socket: Socket): void;
  /** Refuses new requests, and closes each connection once its pending requests are answered. */
  stop(): void;
  /** Closes all connections immediately. */
  drop(error: TransportError): void;
}

/**
 * Creates the incoming connections of a host. The handler answers peers that send the token; an empty token is not
 * checked.
 */
export function createIncoming(
  handler: Handler,
  token: () => string,
  limits: Limits,
  traffic: Traffic,
): Incoming {
  const silent = new Set<Connection>(); // the oldest first
  const greeted = new Map<Connection, Answering>();
  const quiet = new TransportError('closed', 'no hello was received in time', false);

  function greet(connection: Connection, { body }: PeerFrame): Answering | null {
    if (body.case !== 'hello') throw garbage('expected a hello');
    const { version } = body.value;
    const refusal =
      token() !== '' && !isToken(token(), body.value.token)
        ? refused('wrong-token', 'this host requires its token')
        : version !== VERSION
          ? refused('wrong-version', `this host speaks version ${VERSION}, not ${version}`)
          : greeted.size >= limits.connections
            ? refused(
                'overloaded',
                `this host has reached its limit of ${limits.connections} connections`,
              )
            : null;
    if (refusal === null) return createAnswering(connection, handler, limits.inHand);
    writeRefusal(connection.frames, 0, refusal);
    connection.end();
    return null;
  }

  function accept(socket: Socket): void {
    let answering: Answering | null = null;
    const connection = createConnection(traffic, {
      onFrame(bytes) {
        const frame = readFrame(bytes);
        if (answering !== null) {
          answering.answer(frame);
          return;
        }
        clearTimeout(timer);
        silent.delete(connection);
        answering = greet(connection, frame);
        if (answering !== null) greeted.set(connection, answering);
      },
      onFull: (full) => answering?.full(full),
      onClosed() {
        clearTimeout(timer);
        silent.delete(connection);
        greeted.delete(connection);
      },
    });
    const timer = setTimeout(() => connection.fail(quiet), limits.handshake);
    silent.add(connection);
    if (silent.size > limits.silent) {
      const [oldest] = silent;
      silent.delete(oldest);
      oldest.fail(quiet);
    }
    connection.attach(socket);
  }

  return {
    accept,
    stop() {
      for (const connection of [...silent]) connection.fail(quiet);
      for (const answering of [...greeted.values()]) answering.stop();
    },
    drop(error) {
      for (const connection of [...silent, ...greeted.keys()]) connection.fail(error);
    },
  };
}
