import type { Socket } from 'node:net';
import type { PeerFrame } from '../../base/gen/gossip/v1/peer_pb.ts';
import { tokensMatch } from '../../server/token.ts';
import { createConnection, type FrameConnection } from './connection.ts';
import {
  readFrame,
  toExchangeRequest,
  tryReadMessage,
  VERSION,
  writeRefusal,
  writeReply,
} from './frames.ts';
import { createReassemblerFactory } from './reassembly.ts';
import {
  asRefusal,
  type ExchangeHandler,
  type ExchangeRequest,
  type ExchangeResult,
  garbage,
  type MessageHandler,
  refused,
  type Traffic,
  TransportError,
} from './transport.ts';

export interface IncomingLimits {
  /** Maximum number of connections that have sent their hello frame. Further connections are refused as overloaded. */
  readonly connections: number;
  /**
   * Maximum number of connections that have not yet sent their hello frame. Beyond this limit, the oldest such
   * connection is closed.
   */
  readonly silent: number;
  /** Deadline for the hello frame, in milliseconds. */
  readonly handshake: number;
  /**
   * Maximum number of pending requests per connection. Above this limit, reading from the connection pauses until the
   * number has dropped to half the limit.
   */
  readonly pending: number;
  /**
   * Maximum total size of partially received messages, in bytes. Beyond this limit, the connection with the oldest
   * partial message is refused as overloaded.
   */
  readonly unfinished: number;
}

export const LIMITS: IncomingLimits = {
  connections: 4096,
  silent: 256,
  handshake: 5000,
  pending: 4096,
  unfinished: 2 ** 28,
};

/** The connections that peers have opened. */
export interface Incoming {
  accept(socket: Socket): void;
  /** Refuses new requests, and closes each connection once its pending requests are answered. */
  stop(): void;
  /** Closes all connections immediately. */
  drop(error: TransportError): void;
}

/**
 * Creates the manager of a host's incoming connections. `handler` responds to requests from peers that send the correct
 * token. If `token()` returns an empty string, peers need no token to send requests, but all one-way messages are
 * rejected.
 */
export function createIncoming(
  handler: ExchangeHandler,
  token: () => string,
  limits: IncomingLimits,
  traffic: Traffic,
  onMessage: MessageHandler | undefined,
): Incoming {
  const silent = new Set<FrameConnection>(); // connections that have not sent a hello yet, oldest first
  const greeted = new Map<FrameConnection, Responder>();
  const helloTimeoutError = new TransportError(
    'closed',
    'the peer did not send its hello frame before the deadline',
    false,
  );
  const createReassembler = createReassemblerFactory(
    (message) => onMessage!(message),
    limits.unfinished,
  );

  function greet(connection: FrameConnection, { body }: PeerFrame): Responder | null {
    if (body.case !== 'hello') throw garbage('expected a hello');
    const { version } = body.value;
    const refusal =
      token() !== '' && !tokensMatch(token(), body.value.token)
        ? refused('wrong-token', 'this host requires its token')
        : version !== VERSION
          ? refused('wrong-version', `this host speaks version ${VERSION}, not ${version}`)
          : greeted.size >= limits.connections
            ? refused(
                'overloaded',
                `this host has reached its limit of ${limits.connections} connections`,
              )
            : null;
    if (refusal === null) return createResponder(connection, handler, limits.pending);
    refuseConnection(connection, refusal);
    return null;
  }

  function accept(socket: Socket): void {
    let responder: Responder | null = null;
    const reassembler = createReassembler((refusal) => refuseConnection(connection, refusal));

    function join(part: Uint8Array, isLast: boolean): void {
      if (responder === null) throw garbage('expected a hello');
      if (onMessage === undefined || token() === '') throw garbage('expected a request');
      reassembler.add(part, isLast);
    }

    const connection = createConnection(traffic, {
      onFrame(bytes) {
        const message = tryReadMessage(bytes);
        if (message !== null) return join(message, true);
        const frame = readFrame(bytes);
        const { body } = frame;
        if (responder !== null) {
          if (body.case !== 'message' && body.case !== 'part') responder.answer(frame);
          else join(body.value, body.case === 'message');
          return;
        }
        clearTimeout(timer);
        silent.delete(connection);
        responder = greet(connection, frame);
        if (responder !== null) greeted.set(connection, responder);
      },
      onFull: (full) => responder?.full(full),
      onClosed() {
        clearTimeout(timer);
        silent.delete(connection);
        greeted.delete(connection);
        reassembler.clear();
      },
    });
    const timer = setTimeout(() => connection.fail(helloTimeoutError), limits.handshake);
    silent.add(connection);
    if (silent.size > limits.silent) {
      const [oldest] = silent;
      silent.delete(oldest);
      oldest.fail(helloTimeoutError);
    }
    connection.attach(socket);
  }

  return {
    accept,
    stop() {
      for (const connection of [...silent]) connection.fail(helloTimeoutError);
      for (const responder of [...greeted.values()]) responder.stop();
    },
    drop(error) {
      for (const connection of [...silent, ...greeted.keys()]) connection.fail(error);
    },
  };
}

function refuseConnection(connection: FrameConnection, refusal: TransportError): void {
  writeRefusal(connection.frames, 0, refusal);
  connection.end();
}

export interface Responder {
  /**
   * Handles a request frame.
   *
   * @throws TransportError `garbage` if the frame is not a request
   */
  answer(frame: PeerFrame): void;
  /** Must be called with true when the write buffer is full, and with false when it is empty again. */
  full(full: boolean): void;
  /** Refuses new requests, and closes the connection once the pending requests are answered. */
  stop(): void;
}

/** Creates the responder for a connection. `maxPending` is the limit described at `IncomingLimits.pending`. */
function createResponder(
  connection: FrameConnection,
  handler: ExchangeHandler,
  maxPending: number,
): Responder {
  const stopped = refused('stopping', 'this host is stopping');
  let pending = 0;
  let full = false;
  let paused = false;
  let stopping = false;

  function apply(request: ExchangeRequest): ExchangeResult | Promise<ExchangeResult> {
    try {
      return stopping ? stopped : handler(request);
    } catch (thrown) {
      return asRefusal(thrown);
    }
  }

  function write(id: number, result: ExchangeResult): void {
    if (result instanceof TransportError) {
      writeRefusal(connection.frames, id, asRefusal(result));
    } else writeReply(connection.frames, id, result);
    connection.flush();
  }

  function writeLater(id: number, result: ExchangeResult): void {
    pending--;
    write(id, result);
    throttle();
    if (stopping && pending === 0) closeAfterStop();
  }

  /** Pauses reading if the peer sends requests faster than they are answered, or does not read the responses. */
  function throttle(): void {
    const over = full || pending > (paused ? maxPending / 2 : maxPending);
    if (over === paused) return;
    paused = over;
    connection.pause(paused);
  }

  function closeAfterStop(): void {
    // Refuse the whole connection. This host has answered every request that it has received so far. The peer can
    // therefore conclude from the refusal that none of its unanswered requests were applied.
    refuseConnection(connection, stopped);
  }

  return {
    answer({ id, body }) {
      if (body.case !== 'request' || id === 0) throw garbage('expected a request');
      const result = apply(toExchangeRequest(body.value));
      if (!('then' in result)) {
        write(id, result);
        return;
      }
      pending++;
      throttle();
      result.then(
        (settled) => writeLater(id, settled),
        (thrown) => writeLater(id, asRefusal(thrown)),
      );
    },
    full(now) {
      full = now;
      throttle();
    },
    stop() {
      stopping = true;
      if (pending === 0) closeAfterStop();
    },
  };
}
