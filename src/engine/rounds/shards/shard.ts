import type { Message } from '../../../model/node/message.ts';
import type { PartialRoundActivity } from '../../../model/node/progress.ts';
import type { LastExchange } from './last-exchanges.ts';

/** Identifies an exchange, or the announcement of one, in messages between hosts. */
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
   * Announces a pick to the other hosts that hold neighbors of the initiator, for picks that they cannot compute
   * themselves. `onAnnounced` is called once, when the announcement is complete.
   *
   * @param isRequestDelivered whether the partner also receives the request, which already informs its host; false if a simulated
   * fault drops the request
   */
  announce(meeting: Meeting, isRequestDelivered: boolean, onAnnounced: () => void): void;
}

/** A shard's share of one round's results. Exchanges and messages are counted by the shard that holds the initiator. */
export interface ShardRound extends PartialRoundActivity {
  readonly round: number;
  /** Per local node: its value after the round, and the number of exchanges in which it has taken part so far. */
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /**
   * Per local node: its share of the sum, and the amount by which faults have lowered the sum there (see `Balance`).
   * Empty if no balance is tracked.
   */
  readonly held: Float64Array;
  readonly missing: Float64Array;
}

/** The current state of one node, for users who inspect it. */
export interface NodeState {
  readonly value: number;
  readonly participations: number;
  /** The node's last exchange in this run, and the last exchange that it initiated; null if there has been none. */
  readonly last: LastExchange | null;
  readonly initiated: LastExchange | null;
  /** The weights used to pick the partner of `initiated`; null unless exchanges change the weights. */
  readonly pickedBy: Float64Array | null;
}

/** A range of a graph's nodes, which perform their exchanges of each round in the order of the plan. */
export interface Shard {
  /** Simulates rounds `from` to `to`, and resolves when this shard's nodes have finished them. Calls must not overlap. */
  play(from: number, to: number): Promise<ShardRound[]>;
  /** Receives a request from a node on another host. `reply` is called when the exchange's turn comes. */
  receive(meeting: Meeting, request: Message, reply: (reply: Message) => void): void;
  /** Receives the announcement of a pick by a node on another host. */
  hear(meeting: Meeting): void;
  /** Returns the current state of a node. While rounds are in progress, nodes may be in different rounds. */
  look(node: number): NodeState;
}
