import type { Message } from '../../../model/node/message.ts';
import type { PlayedPart } from '../../../model/node/progress.ts';
import type { LastExchange } from './last-exchanges.ts';

/** An exchange or its announcement, as hosts identify it to each other. */
export interface Meeting {
  readonly round: number;
  readonly turn: number;
  readonly initiator: number;
  readonly partner: number;
}

/** The connection of a shard to the hosts of other nodes. */
export interface Link {
  /** Sends the initiator's request. `onReply` is called once, with the partner's reply. */
  exchange(meeting: Meeting, request: Message, onReply: (reply: Message) => void): void;
  /**
   * Announces a pick to the other hosts of the initiator's neighbors if they cannot compute it. `onTold` is called
   * once.
   *
   * @param isAsked whether the partner also gets the request, which informs its host; false if a simulated fault loses it
   */
  announce(meeting: Meeting, isAsked: boolean, onTold: () => void): void;
}

/** A shard's part of one round. Exchanges and messages are those of exchanges that its nodes initiated. */
export interface ShardRound extends PlayedPart {
  readonly round: number;
  /** The values of this shard's nodes after the round, and their participations in the run so far. */
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /** What its nodes hold of a sum and what faults have lowered it by (see Balance); empty without a balance. */
  readonly held: Float64Array;
  readonly missing: Float64Array;
}

/** The current state of one node, for users who inspect it. */
export interface NodeState {
  readonly value: number;
  readonly participations: number;
  /** The last exchange of the run, and the last one that the node initiated; null before the first. */
  readonly last: LastExchange | null;
  readonly initiated: LastExchange | null;
  /** The weights for the pick of the latter, if contacts change them. */
  readonly pickedBy: Float64Array | null;
}

/** Some nodes of a graph, which play their part of each round in the order of the plan. */
export interface Shard {
  /** Plays the rounds from..to and resolves when this shard's part is done. Only one call at a time. */
  play(from: number, to: number): Promise<ShardRound[]>;
  /** Takes the request of a node of another host. `reply` is called when it is the exchange's turn. */
  receive(meeting: Meeting, request: Message, reply: (reply: Message) => void): void;
  /** Takes a pick by a node of another host. */
  hear(meeting: Meeting): void;
  /** Returns the current state of a node. During play, nodes may be in different rounds. */
  look(node: number): NodeState;
}
