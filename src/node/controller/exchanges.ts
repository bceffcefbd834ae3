import { quoted } from '../../base/text/index.ts';
import { throttleLog } from '../../server/http/log.ts';
import {
  isPeerMessage,
  type PeerMessage,
  type PeerReply,
  type PeerTransport,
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
  /** Calls a neighbor, and applies its reply unless the signal has aborted. It never rejects. */
  exchangeWith(partner: string, signal?: AbortSignal): Promise<PeerReply>;
  /** Takes part in an exchange that another node initiated. Returns the reply, or null if the message is invalid. */
  answer(message: unknown): PeerMessage | null;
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

  /** A transport may be a user's, so what it throws or delivers is checked. */
  async function send(partner: string, value: number, signal?: AbortSignal): Promise<PeerReply> {
    try {
      const reply = await transport.exchange(partner, { name: node.name, value }, signal);
      if (reply.kind === 'unreachable' || reply.kind === 'lost' || isPeerMessage(reply.message))
        return reply;
      return { kind: 'lost', reason: 'its answer was not a name and an int32' };
    } catch (error) {
      return { kind: 'lost', reason: `${error}` };
    }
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
    async exchangeWith(partner, signal) {
      const sent = node.value();
      const reply = await send(partner, sent, signal);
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
      if (!isPeerMessage(message)) {
        counters.refused++;
        return null;
      }
      if (!node.isNeighbor(message.name))
        logThrottled(`answered an exchange from a node that is not in ${nameOption('neighbors')}`, {
          partner: message.name,
        });
      counters.answered++;
      return { name: node.name, value: node.meet(message.name, message.value) };
    },
  };
}
