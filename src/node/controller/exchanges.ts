import { throttleLog } from '../../base/log.ts';
import { quoted } from '../../base/text/index.ts';
import {
  isPlainMessage,
  type PeerReply,
  type PeerTransport,
  type PlainMessage,
} from '../../transport/transport.ts';
import type { GossipNode } from '../node.ts';
import type { NodeSettings } from '../settings.ts';

/** The number of exchanges since the node started, by outcome. */
export interface Counters {
  /** Exchanges that this node initiated and completed. */
  initiated: number;
  /** Exchanges that another node initiated and this node answered. */
  answered: number;
  /** Exchanges that this node initiated, but whose partner did not read the message, so nothing changed. */
  unreachable: number;
  /** Exchanges that this node initiated without learning whether the partner took part. */
  lost: number;
  /** Invalid messages from peers. */
  refused: number;
}

/** A call to a neighbor that failed, or that another node answered. */
export interface Failure {
  readonly reason: string;
  /** A time of `Date.now()`. */
  readonly at: number;
}

/** Both sides of a node's exchanges, whether a runner or its own clock starts its turns. */
export interface Exchanges {
  readonly counters: Counters;
  /** The neighbors whose latest call failed, in the order in which they stopped answering. */
  readonly failures: Map<string, Failure>;
  /**
   * Calls a neighbor, and applies its reply unless the signal has aborted. It never rejects.
   *
   * @param carry takes the message there. Default: the transport, as it is
   */
  exchangeWith(
    partner: string,
    carry?: Carry,
    signal?: AbortSignal,
  ): Promise<PeerReply<PlainMessage>>;
  /** Takes part in an exchange that another node initiated, and returns this node's value afterward. */
  meet(message: PlainMessage): number;
  /** Like `meet`, for what a transport delivers to a node without a period. Returns the reply, or null if it is invalid. */
  answer(message: unknown): PlainMessage | null;
}

type Carry = (message: PlainMessage) => Promise<PeerReply<PlainMessage>>;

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

/** Connects a node to its transport. */
export function createExchanges(
  node: GossipNode,
  transport: PeerTransport,
  { log, nameOption }: NodeSettings,
): Exchanges {
  const counters: Counters = { initiated: 0, answered: 0, unreachable: 0, lost: 0, refused: 0 };
  const failures = new Map<string, Failure>();
  const logThrottled = throttleLog(log);

  async function send(partner: string, message: PlainMessage): ReturnType<Carry> {
    const reply = await deliver(transport, partner, message);
    if (reply.kind !== 'reply' || isPlainMessage(reply.message))
      return reply as PeerReply<PlainMessage>;
    return { kind: 'lost', reason: 'its answer was not a name and an int32' };
  }

  function meet({ name, value }: PlainMessage): number {
    counters.answered++;
    return node.meet(name, value);
  }

  function findFault(partner: string, reply: PeerReply): string | null {
    if (reply.kind !== 'reply') return reply.reason;
    const { name } = reply.message;
    if (name === partner) return null;
    return `${quoted(name)} answered instead: check the address of ${partner} in ${nameOption('neighbors')}`;
  }

  return {
    counters,
    failures,
    meet,
    async exchangeWith(partner, carry = (message) => send(partner, message), signal) {
      const sent = node.value();
      const reply = await carry({ name: node.name, value: sent });
      if (signal?.aborted) return { kind: 'lost', reason: 'the node has stopped' };
      const reason = findFault(partner, reply);
      if (reason === null) failures.delete(partner);
      else failures.set(partner, { reason, at: Date.now() });
      if (reply.kind !== 'reply') {
        counters[reply.kind]++;
        return reply;
      }
      counters.initiated++;
      node.meet(partner, reply.message.value, sent);
      return reply;
    },
    answer(message) {
      if (!isPlainMessage(message)) {
        counters.refused++;
        return null;
      }
      if (!node.isNeighbor(message.name))
        logThrottled(`answered an exchange from a node that is not in ${nameOption('neighbors')}`, {
          partner: message.name,
        });
      return { name: node.name, value: meet(message) };
    },
  };
}
