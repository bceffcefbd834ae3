/** The `gossip/protocols` module: everything needed to write a protocol. The built-in protocols import nothing else. */

// Use these instead of the `Math` functions, whose last digits can differ between runtimes and would make runs
// irreproducible.
export { exp, log, pow } from '../../../base/random/elementary.ts';
export type * from './cost.ts';
export type * from './description.ts';
export type * from './timed-protocol.ts';

/** The function of the start values that the nodes compute: their minimum, maximum or mean. */
export type Aggregate = 'minimum' | 'maximum' | 'mean';

/**
 * One of the two nodes of an exchange, as seen by a protocol. The object is reused between calls, so do not keep a
 * reference to it.
 */
export interface Participant {
  /** The node's current value, which is its estimate of the aggregate. A protocol may only change it in `hear`. */
  value: number;
  readonly aggregate: Aggregate;
  /** The node's protocol state: an array of length `Protocol.numbers.node`, zeroed before `begin` is called. */
  readonly kept: Float64Array;
  /**
   * The protocol state that this node keeps about the other node in the exchange: an array of length
   * `Protocol.numbers.neighbor`, initially zeroed.
   */
  readonly keptForNeighbor: Float64Array;
  /** Whether this node started the exchange. */
  readonly isInitiator: boolean;
  /**
   * The message that this node sent in this exchange. Only valid in `hear`, and only if this node is one of the
   * protocol's `speakers`.
   */
  readonly said: Float64Array;
  /**
   * With the `synchronous` schedule, the larger of the two nodes' exchange counts in this round. Always 0 with the
   * other schedules, where exchanges take effect one at a time.
   */
  readonly exchanges: number;
}

/**
 * An exchange protocol: defines what two nodes send each other, and how each updates its state. The initiator sends a
 * request, and the partner sends a reply. `say` writes a node's outgoing message, and `hear` handles an incoming one.
 * In a synchronous round, all calls to `say` come before any call to `hear`.
 */
export interface Protocol {
  /** A one-line description. */
  readonly summary: string;
  /** Which side of an exchange sends data. If only one side does, the other side's message has no payload. */
  readonly speakers: 'both' | 'initiator' | 'partner';
  /** The aggregates that the protocol can compute. */
  readonly aggregates: readonly Aggregate[];
  /**
   * Whether all nodes converge to the exact mean of the start values when no message is lost. If false, they agree on a
   * value that may differ from the mean. Default: false.
   */
  readonly keepsMean?: boolean;
  /**
   * Whether the protocol works with the `synchronous` schedule, with several partners per turn (`fanOut`), and with
   * nodes that lose interest (`interest`).
   */
  readonly supports: {
    readonly synchronous: boolean;
    readonly fanOut: boolean;
    readonly interest: boolean;
  };
  /**
   * The lengths of the protocol's arrays: `message` for each message (at least 1), `node` for `Participant.kept`, and
   * `neighbor` for `Participant.keptForNeighbor`.
   */
  readonly numbers: { readonly message: number; readonly node: number; readonly neighbor: number };
  /**
   * Define this if the protocol conserves the sum over all nodes while computing the mean, as long as no message is
   * lost. Simulations with faults then report how much of the sum was lost, but only for built-in protocols.
   */
  readonly sum?: {
    /** Returns a node's share of the sum. */
    held(node: Participant): number;
    /**
     * Returns how much of the sum the initiator hands over in a request. This amount disappears if the request is lost.
     * Default: 0.
     */
    sent?(request: Float64Array): number;
    /**
     * Returns how much of the sum a successful exchange (both messages arrive) recovers, after earlier messages were
     * lost. Default: 0.
     */
    repaired?(request: Float64Array, reply: Float64Array): number;
  };
  /** Initializes `node.kept` from the node's start value at the beginning of a run. */
  begin?(node: Participant): void;
  /**
   * Writes the node's outgoing message, and must fill every element of `message`.
   *
   * `say` may also modify `kept` and `keptForNeighbor`, with one restriction. If the protocol sets
   * `supports.synchronous`, `say` may modify these arrays only if `speakers` is `initiator`. The reason is that the
   * messages of a synchronous round have no defined order.
   */
  say(node: Participant, message: Float64Array): void;
  /** Updates the node with the message from the other node. Not called if that message has no payload. */
  hear(node: Participant, message: Float64Array): void;
  /** Returns whether `hear` would change the node's value. It is called after `say`, and must not modify any state. */
  isNews(node: Participant, message: Float64Array): boolean;
}
