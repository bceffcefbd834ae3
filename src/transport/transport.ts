import type { Log } from '../base/log.ts';
import type { Endpoint } from '../server/endpoint.ts';
import type { Contacts } from './names.ts';

/** What a node without a period says in an exchange. */
export interface PlainMessage {
  /** The name of the sender. */
  readonly name: string;
  /** The value of the sender, an int32. */
  readonly value: number;
}

/** What a node with a period says. Only nodes with its token can read or change it. */
export interface SealedMessage {
  /** The name of the sender. */
  readonly name: string;
  /** Base64. The whole message takes at most 512 KiB as JSON. */
  readonly sealed: string;
}

/** A transport passes it on whole. It survives JSON. */
export type PeerMessage = PlainMessage | SealedMessage;

/** The outcome of an exchange for its initiator. */
export type PeerReply<Message = PeerMessage> =
  | { readonly kind: 'reply'; readonly message: Message }
  /** The partner did not read the message, so nothing changed. With `isRefused`, it is up, but `answer` returned null. */
  | {
      readonly kind: 'unreachable';
      readonly reason: string;
      readonly isRefused?: boolean;
      /** Whether its machine has answered that nothing listens at its port. */
      readonly isClosed?: boolean;
    }
  /** It is unknown whether the partner took part. With `isRefused`, its reply has another token. */
  | { readonly kind: 'lost'; readonly reason: string; readonly isRefused?: boolean };

/** The number of exchanges since the node started, by outcome. The metric `gossip_exchanges_total` describes each. */
export type Counters = Record<
  'initiated' | 'answered' | 'unreachable' | 'lost' | 'refused',
  number
>;

/** A call to a neighbor that failed, or that another node answered. */
export interface Failure {
  readonly reason: string;
  /** A time of `Date.now()`. */
  readonly at: number;
}

export function createCounters(): Counters {
  return { initiated: 0, answered: 0, unreachable: 0, lost: 0, refused: 0 };
}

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
   * @param address where the neighbor or seed is, if it has an address. A seed is named by its host
   */
  exchange(
    neighbor: string,
    message: PeerMessage,
    signal?: AbortSignal,
    address?: Endpoint,
  ): Promise<PeerReply>;
  /** Returns the `host:port` at which other nodes reach this one, once that is known. */
  address?(): string | undefined;
}

/** What the connections of the transport over TCP offer a member. Addresses are `host:port`. */
export interface Connections {
  /** Sets the listener for connections of this node that the other end closes. It gets the address of that end. */
  onClose(listener: (address: string) => void): void;
  /** Makes `address()` return the one that this node has in its connection to another node, unless that is loopback. */
  advertiseAsSeenBy(address: string): void;
}

/** A custom transport may well have a field named `connections`. */
export const CONNECTIONS = Symbol('connections');

export interface ConnectedTransport extends PeerTransport {
  readonly [CONNECTIONS]?: Connections;
}

/** What a transport knows of its node. The node's options of the same names describe the fields. */
export interface PeerSettings extends Contacts {
  readonly name: string;
  readonly period?: string;
  readonly port?: number;
  readonly peerHost?: string;
  readonly peerPort?: number;
  readonly peerFraming?: boolean;
  readonly peerToken?: string;
  readonly log: Log;
  readonly nameOption: (option: string) => string;
}

export interface PeerListener {
  /** The port on which it listens, if the transport has ports. */
  readonly port?: number;
  /** The IP address of that port: `::` or `0.0.0.0` for all. */
  readonly host?: string;
  /** Answers the exchanges that have begun, and accepts no more. */
  close(): Promise<void>;
}

/** How long an exchange over TCP or HTTP may take, in milliseconds. A sealed one may take longer while it makes progress. */
export const EXCHANGE_DEADLINE = 5000;

/** The slowest progress that counts, which is 8 kbit/s. */
export const MIN_BYTES_PER_MS = 1;

/** The most bytes of a sealed message, in any transport's form. A page and the heads take under 460 KiB of it. */
export const MAX_SEALED_BYTES = 512 * 1024;

/** Sends a message, and never rejects. A transport may be a user's, so the caller must check the reply's message. */
export async function deliver(
  transport: PeerTransport,
  ...request: Parameters<PeerTransport['exchange']>
): Promise<PeerReply<unknown>> {
  try {
    const reply = await transport.exchange(...request);
    if (reply.kind === 'unreachable' || reply.kind === 'lost') return reply;
    return { kind: 'reply', message: reply.message };
  } catch (error) {
    return { kind: 'lost', reason: `${error}` };
  }
}

export function isClosed(outcome: PeerReply<unknown>): boolean {
  return outcome.kind === 'unreachable' && outcome.isClosed === true;
}

/** Returns the outcome of a message that a running node has refused. */
export function refuse(reason: string): PeerReply<never> {
  return { kind: 'unreachable', reason, isRefused: true };
}

/** Returns what to do if a node with a period and another one refuse each other's messages. */
export function adviseOnToken(nameOption: PeerSettings['nameOption']): string {
  return `give both nodes a ${nameOption('period')}, the same ${nameOption('peerToken')} and a current release`;
}

/** The range of a node's value, which is an int32 in gossip.Gossip. */
export const MIN_VALUE = -(2 ** 31);
export const MAX_VALUE = 2 ** 31 - 1;

/** Checks what a transport has delivered to a node without a period. */
export function isPlainMessage(message: unknown): message is PlainMessage {
  const { name, value } = (message ?? {}) as PlainMessage;
  return (
    typeof name === 'string' && Number.isInteger(value) && value >= MIN_VALUE && value <= MAX_VALUE
  );
}

/** Checks the form of what a transport has delivered to a node with a period. */
export function isSealedMessage(message: unknown): message is SealedMessage {
  const { name, sealed } = (message ?? {}) as SealedMessage;
  return typeof name === 'string' && typeof sealed === 'string' && sealed.length < MAX_SEALED_BYTES;
}
