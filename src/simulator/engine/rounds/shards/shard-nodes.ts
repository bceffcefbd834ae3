import type { Choice } from '../../../../strategies/partners/choice.ts';
import type { DeliveryResult } from '../../../model/faults/faults.ts';
import type { Behavior } from '../../../model/node/behavior.ts';
import type { Message } from '../../../model/node/message.ts';
import type { RoundPlan } from './round-plan.ts';
import type { Link, Meeting } from './shard.ts';

/** The settings of a shard. */
export interface ShardSettings {
  readonly choice: Choice;
  /** The protocol behavior shared by all nodes in this process. `behavior.begin` must already have been called. */
  readonly behavior: Behavior;
  /** The shard holds the nodes first..last - 1. */
  readonly first: number;
  readonly last: number;
  readonly link: Link;
  /** Returns the plan of a round. Partners that have not been picked yet are `UNDECIDED`. */
  readonly plan: (round: number) => RoundPlan;
  /**
   * The value to watch for, or null to watch for none. When a node reaches this value, the shard reports in which turn
   * of the round that happened.
   */
  readonly awaited: number | null;
}

/** The schedule-dependent part of a shard. It decides when each node performs each of its exchanges. */
export interface Moves {
  /** Advances a node as far as possible in its round. Returns whether it has finished the round. */
  advance(node: number, round: number): boolean;
  /**
   * Called when the initiator of an exchange has picked its partner or sent its request. There is one call for each
   * local node that may be waiting for that exchange.
   */
  notify(node: number, round: number, turn: number): void;
}

/** An exchange as seen by one of its two nodes. */
export interface Side {
  readonly turn: number;
  readonly isInitiator: boolean;
  readonly other: number;
  /** The messages that the node sent and received. `received` is null if it received nothing. */
  readonly sent: Message;
  readonly received: Message | null;
  readonly fate: DeliveryResult;
}

/** A request from another host, held until the partner is ready for that exchange. */
export interface Arrival {
  readonly request: Message;
  readonly reply: (reply: Message) => void;
}

/** The nodes of a shard, with the operations that do not depend on the schedule. */
export interface ShardNodes extends ShardSettings {
  /** The current round of each node of the shard. */
  readonly roundOf: Uint32Array;
  /** Per node: 1 while the node's latest choice of partner is still being announced to the hosts of its neighbors. */
  readonly announcing: Uint8Array;
  /**
   * Begins a local node's current round, unless it has already begun. A node that restarts in this round loses its
   * state.
   */
  enter(node: number): void;
  /** Checks whether the shard holds a node. */
  holds(node: number): boolean;
  /** Returns the index in the graph's `neighbors` of the edge from `node` to `neighbor`. */
  slotOf(node: number, neighbor: number): number;
  /**
   * Returns whether an exchange is delivered, loses its request, or loses its reply. The partner in the exchange must
   * already be known.
   */
  drawFate(round: number, turn: number): DeliveryResult;
  /** Returns the partner for an exchange that a local node initiates, even if the pick has not been announced yet. */
  partnerOf(node: number, round: number, turn: number): number;
  /**
   * Tells the hosts of a node's neighbors which partner the node picked. This happens even if the request will be lost.
   */
  announce(node: number, round: number, turn: number): void;
  /**
   * Sends the initiator's request to another host. When the reply arrives, calls `onReply` and then wakes the
   * initiator.
   */
  send(meeting: Meeting, request: Message, onReply: (reply: Message) => void): void;
  /** Removes and returns the received request of an exchange; undefined if it has not arrived. */
  takeArrival(round: number, turn: number): Arrival | undefined;
  /**
   * Records exchanges of a node in its current round, after the node has processed the other nodes' messages.
   *
   * @param before the node's value before these exchanges
   * @param useful the number of exchanges that this node initiated and that gave either side new information
   */
  record(node: number, before: number, sides: readonly Side[], useful: number): void;
  /** Queues a node that may be able to advance. */
  wake(node: number): void;
}
