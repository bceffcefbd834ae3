/** A node's state, its messages, and the rules in which chitchat and Cassandra differ. */
import type { Item, MembershipNode } from '../../protocol.ts';
import type { Digest } from './digest.ts';
import type { Members } from './members.ts';
import type { ScuttlebuttValues } from './parameters.ts';

/** The state of a node. Times are in milliseconds. */
export interface State {
  readonly members: Members;
  /** The row of the node's present life. */
  readonly self: number;
  /** When the next round is due, and when the last one took place. */
  nextRound: number;
  lastRound: number;
  /** The node has noticed its own pause, and convicts nobody before this time. */
  lenientUntil: number;
  /** When a node that has announced its shutdown stops gossiping. */
  stopsAt: number;
}

/** The keys of one life that follow the version `after`. */
export interface KeyRange {
  readonly life: number;
  readonly after: number;
  readonly items: readonly Item[];
}

/** The three messages of chitchat's exchange. */
export type ChitchatMessage =
  | { readonly kind: 'syn'; readonly digest: Digest }
  | { readonly kind: 'syn_ack'; readonly digest: Digest; readonly delta: readonly KeyRange[] }
  | { readonly kind: 'ack'; readonly delta: readonly KeyRange[] };

/** The states of some nodes in Cassandra. Their heartbeats are read from `digest`, which takes no space on the wire. */
export interface EndpointStates {
  readonly nodes: readonly number[];
  readonly digest: Digest;
  readonly delta: readonly KeyRange[];
}

/** Cassandra's messages. It calls `syn_ack` ACK, and `ack` ACK2. */
export type CassandraMessage =
  | { readonly kind: 'syn'; readonly digest: Digest }
  | {
      readonly kind: 'syn_ack';
      readonly states: EndpointStates;
      readonly requests: readonly number[];
    }
  | { readonly kind: 'ack' | 'shutdown'; readonly states: EndpointStates }
  | { readonly kind: 'echo'; readonly isReply: boolean; readonly deadline: number };

/** What nodes send each other. */
export type Message = ChitchatMessage | CassandraMessage;

/** The node on which a handler runs. */
export type Node = MembershipNode<State, Message, 'round', ScuttlebuttValues>;

/** The steps that each system takes in its own way. */
export interface Rules<Own extends Message = Message> {
  /** Returns the row for a life, which it adds to the list. */
  addLife(members: Members, life: number): number;
  /** Starts an exchange with each of these peers. */
  sendSyns(node: Node, peers: readonly number[]): void;
  receive(node: Node, from: number, message: Own): void;
  /** Updates the statuses of members. `silent` has those whose phi is above the threshold. */
  judge(node: Node, silent: readonly number[]): void;
  leave?(node: Node): void;
}
