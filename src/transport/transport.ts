import type { Log } from '../server/http/log.ts';
import type { NamedAddress } from './names.ts';

/** What a node says in an exchange. */
export interface PeerMessage {
  /** The name of the sender. */
  readonly name: string;
  /** The value of the sender, an int32. */
  readonly value: number;
}

/** The outcome of an exchange for its initiator. */
export type PeerReply =
  | { readonly kind: 'reply'; readonly message: PeerMessage }
  /** The partner did not read the message, so nothing changed. */
  | { readonly kind: 'unreachable'; readonly reason: string }
  /** It is unknown whether the partner took part. */
  | { readonly kind: 'lost'; readonly reason: string };

/** Carries the exchanges between node services. An exchange has no id, so a transport must never repeat one. */
export interface PeerTransport {
  /**
   * Begins to pass the messages for the node `name` to `answer`, which returns the reply. It returns null for anything
   * that is not a valid message.
   */
  listen(name: string, answer: (message: unknown) => PeerMessage | null): Promise<PeerListener>;
  /**
   * Sends a message to a neighbor, and resolves to its reply. It must settle within a deadline, because the node makes
   * no other exchange in the meantime, or with a period, none with this neighbor. A rejection counts as `lost`.
   *
   * @param signal aborts when a node with a period closes, which then ignores the reply
   */
  exchange(neighbor: string, message: PeerMessage, signal?: AbortSignal): Promise<PeerReply>;
}

/** What a transport knows of its node. The node's options of the same names describe the fields. */
export interface PeerSettings {
  readonly name: string;
  readonly neighbors: readonly NamedAddress[];
  readonly period?: string;
  readonly peerHost?: string;
  readonly peerPort?: number;
  readonly peerFraming?: boolean;
  readonly peerToken?: string;
  readonly log: Log;
  readonly nameOption: (option: string) => string;
}

/** A node's end of a transport. */
export interface PeerListener {
  /** The port on which it listens, if the transport has ports. */
  readonly port?: number;
  /** Answers the exchanges that have begun, and accepts no more. */
  close(): Promise<void>;
}

/** How long an exchange over TCP or HTTP may take, in milliseconds. */
export const EXCHANGE_DEADLINE = 5000;

/** The range of a node's value, which is an int32 in gossip.Gossip. */
export const MIN_VALUE = -(2 ** 31);
export const MAX_VALUE = 2 ** 31 - 1;

/** Checks what a transport has delivered. */
export function isPeerMessage(message: unknown): message is PeerMessage {
  const { name, value } = (message ?? {}) as PeerMessage;
  return (
    typeof name === 'string' && Number.isInteger(value) && value >= MIN_VALUE && value <= MAX_VALUE
  );
}
