import { Code, ConnectError } from '@connectrpc/connect';
import type { Log } from '../http/index.ts';
import type { Address } from '../transport/address.ts';
import type { PublishedNode } from './node.ts';
import { type Counters, createCounters, exchangeWith } from './peer.ts';

/**
 * Wraps a node and executes its runner's calls one at a time. Methods throw `ConnectError`s, which are sent to the
 * runner.
 */
export interface PublishedHost {
  readonly node: PublishedNode;
  readonly counters: Counters;
  /** Aborts as soon as the host begins to stop. */
  readonly stopping: AbortSignal;
  /**
   * Performs one exchange with a neighbor that the node picks. If the neighbor is unreachable, this is logged and
   * nothing changes. Throws `aborted` if the neighbor may have taken part but did not respond, and `unavailable` if the
   * host is stopping.
   */
  gossip(): Promise<void>;
  /** Starts the next run. Throws `unavailable` if the host is stopping. */
  reset(): Promise<void>;
  /** Rejects further calls, and resolves when the current call has finished. */
  stop(): Promise<void>;
}

/** Maximum number of queued calls. A working runner never sends this many calls at once. */
const MAX_CALLS = 1000;

/**
 * Creates a host for a node.
 *
 * The node finishes one exchange before it initiates the next. While it waits for a reply, it still responds to other
 * nodes; otherwise, two nodes that contact each other at the same time would deadlock. Exchanges can therefore overlap,
 * unless the runner drives one node at a time. Overlapping exchanges do not affect the final values, because the
 * minimum of several values does not depend on their order.
 *
 * @param addressOf returns the address at which a node listens for its peers
 * @param deadline the deadline for one exchange, in milliseconds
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

  function throwIfStopping(): void {
    if (stopping.signal.aborted) throw new ConnectError('the node is stopping', Code.Unavailable);
  }

  function enqueue(call: () => Promise<void> | void): Promise<void> {
    throwIfStopping();
    if (calls === MAX_CALLS) {
      throw new ConnectError(`${calls} calls are already waiting`, Code.ResourceExhausted);
    }
    calls++;
    const done = last
      .then(() => {
        throwIfStopping();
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
        `the exchange of ${node.name} with ${partner} was lost, ${reason}: it is unknown whether ${partner} took part, so repeat the run`,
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
