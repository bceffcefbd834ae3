import { GossipError } from '../../base/errors/index.ts';

/**
 * The request that the initiating node sends in an exchange. The fields `epoch`, `lane`, `repetition`, `round`, `turn`
 * and `initiator` together identify the exchange.
 */
export interface ExchangeRequest {
  /** Identifies the configuration of the hosts, an integer 0..2^53-1. A later configuration has a greater epoch. */
  readonly epoch: number;
  /** The zero-based index of this exchange's run among the runs that execute concurrently. Less than 2^32. */
  readonly lane: number;
  /** Counted from 1. */
  readonly repetition: number;
  /** Counted from 1 in each repetition. */
  readonly round: number;
  /**
   * Distinguishes the exchanges that one node initiates in a round. Later exchanges have higher values. Less than 2^32.
   */
  readonly turn: number;
  /** The index of the initiating node in the graph. */
  readonly initiator: number;
  /** The index of the partner node. This node must run on the host that receives the request. */
  readonly partner: number;
  /**
   * The first number in the initiator's message. This is normally the initiator's value before the exchange, but a
   * protocol may send a different number.
   */
  readonly value: number;
  /** Any additional numbers that the initiator sends. Absent if there are none. */
  readonly further?: readonly number[];
  /** Flags as in peer.proto; absent if they are 0. */
  readonly flags?: number;
  /**
   * True if this request is not a real exchange, but only announces which partner the initiator picked. Such requests
   * go to the hosts of the initiator's other neighbors.
   */
  readonly pickOnly: boolean;
}

/** The reply that the partner sends in an exchange, after it has applied the request. */
export interface ExchangeReply {
  /**
   * The first number that the partner sends. This field, `further` and `flags` mean the same as in `ExchangeRequest`.
   */
  readonly value: number;
  readonly further?: readonly number[];
  readonly flags?: number;
}

export type ExchangeResult = ExchangeReply | TransportError;

/** Receives the result of an exchange. Called once per exchange, and never before `send` has returned. */
export type Done = (result: ExchangeResult) => void;

/**
 * Applies an exchange request to the partner node and returns the reply. The handler can also return or throw a refusal
 * (`refused(...)`). Any other exception reaches the initiator as an `unspecified` refusal. Returning the result
 * synchronously is faster than returning a promise.
 */
export type ExchangeHandler = (
  request: ExchangeRequest,
) => ExchangeResult | Promise<ExchangeResult>;

/**
 * Receives a one-way message, including its padding. The bytes are valid only until the handler returns. An exception
 * closes the connection.
 */
export type MessageHandler = (message: Uint8Array) => void;

/** Counters of a transport since its creation. */
export interface Traffic {
  /**
   * Bytes written and read, counting frames and their length prefixes but not TCP overhead. 0 if the transport does not
   * use a network.
   */
  sentBytes: number;
  receivedBytes: number;
  /** Connections opened to peers, including reconnections. */
  connections: number;
  retries: number;
}

/** The accumulated cost of a set of exchanges, as counted by their initiator. */
export interface ExchangeCost {
  /** Bytes of requests and their responses, counting frames and their length prefixes but not TCP overhead. */
  bytes: number;
  retries: number;
}

/**
 * Carries exchanges between hosts. A peer is identified by its address, `host:port`. Many exchanges with the same peer
 * can be pending, and they can finish in any order. Errors are passed as values: `send` never throws.
 */
export interface Transport {
  /**
   * Starts accepting requests from peers. Returns the address at which peers on this machine can reach this transport.
   *
   * @throws GossipError `input` if it cannot listen on the address
   */
  listen(handler: ExchangeHandler): Promise<string>;
  /**
   * Starts an exchange. The result is passed to a callback for speed. Creating a promise for each exchange would take
   * as long as all the rest of the work for that exchange.
   *
   * @param deadline milliseconds after which the exchange fails with `timeout`; checked periodically. Defaults to the
   * transport's deadline.
   * @param cost accumulator to which the cost of this exchange is added before `done` is called
   */
  send(
    peer: string,
    request: ExchangeRequest,
    done: Done,
    deadline?: number,
    cost?: ExchangeCost,
  ): void;
  /**
   * Closes the connection to a peer, if any. Pending exchanges fail with `closed`, and the next exchange reconnects.
   */
  disconnect(peer: string): void;
  /**
   * Closes the transport. Pending outgoing exchanges fail with `closed`. New requests from peers are refused with
   * `stopping`, and pending requests are still answered. Resolves when all sockets are closed. Safe to call more than
   * once.
   *
   * @param grace how long pending requests may take, in milliseconds (default: 5000)
   */
  close(grace?: number): Promise<void>;
  readonly traffic: Readonly<Traffic>;
}

/** The default deadline of an exchange, in milliseconds. */
export const DEADLINE = 5000;

/** The default time that a closing transport waits for pending requests, in milliseconds. */
export const GRACE = 5000;

/** Returns counters that are all 0. */
export function noTraffic(): Traffic {
  return { sentBytes: 0, receivedBytes: 0, connections: 0, retries: 0 };
}

/**
 * Why a peer refuses an exchange, as in proto/gossip/v1/peer.proto. The reason is `unspecified` if the peer's handler
 * failed.
 */
export type RefusalReason =
  | 'unspecified'
  | 'wrong-token'
  | 'wrong-version'
  | 'old-epoch'
  | 'stale'
  | 'unknown-node'
  | 'overloaded'
  | 'not-configured'
  | 'stopping';

/**
 * Why an exchange failed.
 * - `unreachable`: no connection to the peer; nothing was applied
 * - `timeout`: no answer within the deadline; the partner may have applied the request
 * - `closed`: the connection was lost or closed by this side; the partner may have applied the request
 * - `refused`: the peer applied nothing, and gave a reason
 * - `garbage`: the peer sent invalid data
 * - `canceled`: the caller canceled the exchange; the partner may have applied the request
 */
type TransportReason = 'unreachable' | 'timeout' | 'closed' | 'refused' | 'garbage' | 'canceled';

export class TransportError extends GossipError {
  override readonly reason: TransportReason;
  /** Whether a retry of the same exchange may succeed. */
  readonly retryable: boolean;
  /** Present if the reason is `refused`. */
  readonly refusal: RefusalReason | undefined;

  constructor(
    reason: TransportReason,
    message: string,
    retryable: boolean,
    refusal?: RefusalReason,
  ) {
    super('failed', message);
    this.name = 'TransportError';
    this.reason = reason;
    this.retryable = retryable;
    this.refusal = refusal;
  }
}

/** Creates a refusal for a handler to return. The refusal is retryable if its reason is temporary. */
export function refused(refusal: RefusalReason, message: string): TransportError {
  const retryable = refusal === 'overloaded' || refusal === 'not-configured';
  return new TransportError('refused', message, retryable, refusal);
}

/** Creates an error for invalid data from a peer. */
export function garbage(message: string): TransportError {
  return new TransportError('garbage', message, false);
}

/** Converts an exception of a handler or a library to a refusal that can be sent to a peer. */
export function asRefusal(thrown: unknown): TransportError {
  if (thrown instanceof TransportError && thrown.reason === 'refused') return thrown;
  return refused('unspecified', thrown instanceof Error ? thrown.message : String(thrown));
}

interface ExchangeOptions {
  /** Deadline in milliseconds. Defaults to the transport's deadline. */
  readonly deadline?: number;
  /** Aborting this signal fails the exchange with `canceled`. The partner may still apply the request. */
  readonly signal?: AbortSignal;
}

/**
 * Performs an exchange and returns the partner's reply.
 *
 * @throws TransportError
 */
export function exchange(
  transport: Transport,
  peer: string,
  request: ExchangeRequest,
  { deadline, signal }: ExchangeOptions = {},
): Promise<ExchangeReply> {
  return new Promise((resolve, reject) => {
    const cancel = () =>
      reject(new TransportError('canceled', `exchange with ${peer} canceled`, false));
    if (signal?.aborted) return cancel();
    signal?.addEventListener('abort', cancel, { once: true });
    transport.send(
      peer,
      request,
      (result) => {
        signal?.removeEventListener('abort', cancel);
        if (result instanceof TransportError) reject(result);
        else resolve(result);
      },
      deadline,
    );
  });
}
