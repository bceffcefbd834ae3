import { inputError } from '../../base/errors/index.ts';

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

/** A node's end of a transport. */
export interface PeerListener {
  /** The port on which it listens, if the transport has ports. */
  readonly port?: number;
  /** Answers the exchanges that have begun, and accepts no more. */
  close(): Promise<void>;
}

/** How long an exchange over TCP or HTTP may take, in milliseconds. */
export const EXCHANGE_DEADLINE = 5000;

/** Creates a transport within one process. Pass the same transport to all nodes of a graph. */
export function createMemoryTransport(): PeerTransport {
  const nodes = new Map<string, (message: unknown) => PeerMessage | null>();
  return {
    async listen(name, answer) {
      if (nodes.has(name))
        throw inputError(`the transport already has a node ${name}: give each node its own name`);
      nodes.set(name, answer);
      return { close: async () => void nodes.delete(name) };
    },
    async exchange(neighbor, message) {
      const reply = nodes.get(neighbor)?.(message);
      return reply
        ? { kind: 'reply', message: reply }
        : { kind: 'unreachable', reason: `the transport has no node ${neighbor}` };
    },
  };
}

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
