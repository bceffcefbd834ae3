import { GossipError } from '../../base/errors/index.ts';

/** Why a peer refuses an exchange, as in proto/gossip/v1/peer.proto; `unspecified` if its handler failed. */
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
 * - `timeout`: no answer within the deadline; the partner may have applied its half
 * - `closed`: the connection was lost or closed by this side; the partner may have applied its half
 * - `refused`: the peer applied nothing, for a given reason
 * - `garbage`: the peer sent invalid data
 * - `canceled`: the caller canceled the exchange; the partner may have applied its half
 */
export type TransportReason =
  | 'unreachable'
  | 'timeout'
  | 'closed'
  | 'refused'
  | 'garbage'
  | 'canceled';

/** The error of all transports. */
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

/** Creates a refusal for a handler to return. It is retryable if the reason can pass with time. */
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
