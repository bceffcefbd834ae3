import type { Fate } from '../../../model/faults/faults.ts';
import type { Behavior } from '../../../model/node/behavior.ts';
import type { Message } from '../../../model/node/message.ts';
import type { Choice } from '../../../model/partners/choice.ts';
import type { RoundPlan } from './round-plan.ts';
import type { Link, Meeting } from './shard.ts';

/** The settings of a shard. */
export interface ShardSettings {
  readonly choice: Choice;
  /** The behavior of all nodes of this process, whose run has begun. */
  readonly behavior: Behavior;
  /** The shard holds the nodes first..last - 1. */
  readonly first: number;
  readonly last: number;
  readonly link: Link;
  /** Returns the plan of a round. Partners that are not picked yet are UNDECIDED. */
  readonly plan: (round: number) => RoundPlan;
  /** The value whose arrival at a node is reported with its place in the round; null: none is. */
  readonly awaited: number | null;
}

/** The part of a shard that depends on the schedule: when a node takes part in which exchange. */
export interface Moves {
  /** Advances a node as far as possible in its round. Returns whether it has finished the round. */
  play(node: number, round: number): boolean;
  /** Called for each local node that may be waiting for an exchange, when its initiator has picked or sent a request. */
  hear(node: number, round: number, turn: number): void;
}

/** An exchange from the view of one of its two nodes. */
export interface Side {
  readonly turn: number;
  readonly isInitiator: boolean;
  readonly other: number;
  /** What the node sent, and what it received; null if it received nothing. */
  readonly said: Message;
  readonly heard: Message | null;
  readonly fate: Fate;
}

/** A request from another host that is waiting for its partner's turn. */
export interface Arrival {
  readonly request: Message;
  readonly reply: (reply: Message) => void;
}

/** The nodes of a shard with their operations, which do not depend on the schedule. */
export interface ShardNodes extends ShardSettings {
  /** The current round of each node of the shard. */
  readonly roundOf: Uint32Array;
  /** Whether the last pick of each node is still being announced to the hosts of its neighbors. */
  readonly telling: Uint8Array;
  /** Begins the current round of a node of the shard, if it has not begun: it may have forgotten its state. */
  enter(node: number): void;
  /** Checks whether the shard holds a node. */
  holds(node: number): boolean;
  /** Returns the position in the graph's `neighbors` of a node's neighbor. */
  slotOf(node: number, neighbor: number): number;
  /** Returns the fate of an exchange whose partner is known. */
  fateOf(round: number, turn: number): Fate;
  /** Returns the partner for an exchange of a local node, whether others know it or not. */
  partnerOf(node: number, round: number, turn: number): number;
  /** Announces that partner to the hosts of the node's neighbors, also if its request will be lost. */
  announce(node: number, round: number, turn: number): void;
  /** Sends the initiator's request to another host. `onReply` gets the reply, and then the initiator continues. */
  send(meeting: Meeting, request: Message, onReply: (reply: Message) => void): void;
  /** Removes and returns the received request of an exchange; undefined if it has not arrived. */
  takeArrival(round: number, turn: number): Arrival | undefined;
  /**
   * Records exchanges of a node in its current round, after it has heard the other nodes.
   *
   * @param before its value before these exchanges
   * @param useful number of them that it initiated and that brought one of their nodes news
   */
  record(node: number, before: number, sides: readonly Side[], useful: number): void;
  /** Marks a node that may be able to advance. */
  wake(node: number): void;
}
