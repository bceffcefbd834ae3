import type { Message } from '../../../model/node/message.ts';
import type { PartialRoundActivity } from '../../../model/node/progress.ts';
import type { LastExchange } from './last-exchanges.ts';

/** Identifies an exchange. Hosts include it in their requests and in their announcements of picked partners. */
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
   * Announces the initiator's choice of partner to the other hosts that hold neighbors of the initiator. This is needed
   * only if those hosts cannot compute the choice themselves. `onAnnounced` is called once, when the announcement is
   * complete.
   *
   * @param isRequestDelivered false if a simulated fault drops the request. If true, the partner's host already learns
   * of the choice from the request.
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
   * Per local node: `held` is its contribution to the sum of all values, and `missing` is the amount that faults at
   * this node have removed from that sum (see `Balance`). Both arrays are empty if the run has no `Balance`.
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
  /**
   * The weights with which the node picked its partner for the exchange in `initiated`. Null if exchanges do not change
   * the weights.
   */
  readonly pickedBy: Float64Array | null;
}

/** A range of a graph's nodes. In each round, they perform their exchanges in the order given by the `RoundPlan`. */
export interface Shard {
  /** Simulates rounds `from` to `to`, and resolves when this shard has finished them. Calls must not overlap. */
  runRounds(from: number, to: number): Promise<ShardRound[]>;
  /**
   * Receives a request from a node on another host. `reply` is called once the local partner is ready for this
   * exchange.
   */
  receive(meeting: Meeting, request: Message, reply: (reply: Message) => void): void;
  /** Receives the announcement that a node on another host has picked a partner. */
  receivePick(meeting: Meeting): void;
  /** Returns the current state of a node. While rounds are in progress, nodes may be in different rounds. */
  inspect(node: number): NodeState;
}
