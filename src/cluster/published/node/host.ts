import { Code, ConnectError } from '@connectrpc/connect';
import type { Log } from '../../http/index.ts';
import type { Address } from '../../transport/address.ts';
import type { PublishedNode } from './node.ts';
import { type Counters, createCounters, exchangeWith } from './peer.ts';

/** A node that carries out the calls of its runner, one after the other. Throws ConnectErrors, which the runner receives. */
export interface PublishedHost {
  readonly node: PublishedNode;
  readonly counters: Counters;
  /** Aborts as soon as the host begins to stop. */
  readonly stopping: AbortSignal;
  /**
   * Plays one exchange with a neighbor that the node picks. An unreachable neighbor is logged, and nothing changes. Throws
   * `aborted` if the neighbor may have taken part but did not answer, and `unavailable` if the host is stopping.
   */
  gossip(): Promise<void>;
  /** Starts the next run. Throws `unavailable` if the host is stopping. */
  reset(): Promise<void>;
  /** Refuses further calls, and resolves when the current one has finished. */
  stop(): Promise<void>;
}

/** Maximum number of waiting calls, which is more than any runner sends at once. */
const MOST_CALLS = 1000;

/**
 * Creates a host for a node.
 *
 * The node finishes an exchange before it initiates the next one. While it waits for a reply, it still answers other nodes.
 * Otherwise, two nodes that initiate exchanges with each other at the same time would wait forever. This does not affect the
 * final values, because the minimum of several values does not depend on their order. It never happens if the runner
 * controls one node at a time.
 *
 * @param addressOf returns the address where a node listens to its peers
 * @param deadline the deadline of one exchange, in milliseconds
 */
export function createPublishedHost(
  node: PublishedNode,
  addressOf: (name: string) => Address,
  deadline: number,
  log: Log,
): PublishedHost {
  const stopping = new AbortController();
  const counters = createCounters();
  let calls = 0;
  let last: Promise<void> = Promise.resolve();

  function refuseIfStopping(): void {
    if (stopping.signal.aborted) throw new ConnectError('the node is stopping', Code.Unavailable);
  }

  function enqueue(call: () => Promise<void> | void): Promise<void> {
    refuseIfStopping();
    if (calls === MOST_CALLS) {
      throw new ConnectError(`${calls} calls are already waiting`, Code.ResourceExhausted);
    }
    calls++;
    const done = last
      .then(() => {
        refuseIfStopping();
        return call();
      })
      .finally(() => calls--);
    last = done.catch(() => {});
    return done;
  }

  async function exchange(): Promise<void> {
    const partner = node.pick();
    const message = () => ({ name: node.name, value: node.value() });
    const reply = await exchangeWith(addressOf(partner), message, deadline);
    if (reply.kind === 'reply') {
      node.meet(partner, reply.message.value);
      counters.initiated++;
      return;
    }
    const { kind, reason } = reply;
    counters[kind]++;
    log(kind === 'lost' ? 'an exchange was lost' : 'a neighbor is unreachable', {
      partner,
      reason,
    });
    if (kind === 'lost') {
      throw new ConnectError(
        `the exchange of ${node.name} with ${partner} was lost, ${reason}: it is unknown whether ${partner} took part, so play the run again`,
        Code.Aborted,
      );
    }
  }

  return {
    node,
    counters,
    stopping: stopping.signal,
    gossip: async () => enqueue(exchange),
    reset: async () => enqueue(() => node.reset()),
    stop() {
      stopping.abort();
      return last;
    },
  };
}
