/** The module `gossip/protocols`: all that a protocol needs. The built-in ones import nothing else. */

// The functions of Math may differ in their last digits between runtimes, and then so would runs.
export { exp, log, pow } from '../../base/random/elementary.ts';
export type * from './cost.ts';
export type * from './description.ts';
export type * from './timed-protocol.ts';

/** How two values become one: the smaller, the greater, or the mean of both. */
export type Aggregate = 'minimum' | 'maximum' | 'mean';

/** One of the two nodes of an exchange, as a protocol sees it. The object is reused, so a protocol must not keep it. */
export interface Participant {
  /** The value that the node holds: its result so far. A protocol may change it only in `hear`. */
  value: number;
  readonly aggregate: Aggregate;
  /** The numbers that the node keeps (Protocol.numbers.node). They are 0 before `begin`. */
  readonly kept: Float64Array;
  /** The numbers that the node keeps for this neighbor (Protocol.numbers.neighbor). They begin at 0. */
  readonly keptForNeighbor: Float64Array;
  /** Whether it started the exchange. */
  readonly isInitiator: boolean;
  /** What the node itself said in this exchange; only valid in `hear`, and only if it said something. */
  readonly said: Float64Array;
  /**
   * In a synchronous round, the number of exchanges of the busier of the two nodes in this round. 0 with all other
   * schedules, whose exchanges take effect one after the other.
   */
  readonly exchanges: number;
}

/**
 * What two nodes tell each other, and what each does with it. The initiator sends a request and the partner a reply. In
 * a synchronous round, all nodes speak before any node hears.
 */
export interface Protocol {
  /** A description in one line. */
  readonly summary: string;
  /** Which of the two nodes tell the other something. Only their messages have content. */
  readonly speakers: 'both' | 'initiator' | 'partner';
  /** The aggregates that nodes can compute with it. */
  readonly aggregates: readonly Aggregate[];
  /**
   * Whether all nodes end with the mean of the start values if no message is lost. Otherwise they agree on a value that can
   * differ from it. Default: false.
   */
  readonly keepsMean?: boolean;
  /** Whether it works with the schedule `synchronous`, with several partners per turn, and with nodes that lose interest. */
  readonly supports: {
    readonly synchronous: boolean;
    readonly fanOut: boolean;
    readonly interest: boolean;
  };
  /** How many numbers a message has (at least 1), and how many a node keeps for itself and for each neighbor. */
  readonly numbers: { readonly message: number; readonly node: number; readonly neighbor: number };
  /**
   * Present if the sum of what nodes hold stays the same as long as no message is lost and the aggregate is the mean.
   * Simulations with faults and a built-in protocol then report what is missing of it.
   */
  readonly sum?: {
    /** Returns what a node holds of the sum. */
    held(node: Participant): number;
    /** Returns what a request takes along of the sum. By default nothing. */
    sent?(request: Float64Array): number;
    /** Returns by how much an exchange raises the sum if both messages arrive: it repairs earlier losses. By default 0. */
    repaired?(request: Float64Array, reply: Float64Array): number;
  };
  /** Sets `kept` at the start of a run, from the node's start value. */
  begin?(node: Participant): void;
  /**
   * Writes all numbers of what a node tells the other. It may change the numbers that the node keeps. With
   * `supports.synchronous`, only an initiator whose partner says nothing may change them, because the messages of a round
   * have no order.
   */
  say(node: Participant, message: Float64Array): void;
  /** Changes a node by what the other said. If the other said nothing, it is not called. */
  hear(node: Participant, message: Float64Array): void;
  /** Checks whether `hear` would change the node's value. It is called after the node has spoken, and changes nothing. */
  isNews(node: Participant, message: Float64Array): boolean;
}
