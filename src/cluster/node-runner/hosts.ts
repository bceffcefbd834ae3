import { GossipError } from '../../base/errors/index.ts';
import { Gossip } from '../../base/gen/gossip/gossip_pb.ts';
import type { Host } from '../../engine/index.ts';
import { computeProgress, countHolding, type RunStart } from '../../model/index.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import { createCaller, type Unary } from '../host/client/index.ts';

/**
 * Controls the nodes of a graph through the original Python implementation's protocol. Each node runs as a separate
 * server, but this interface presents all of them as a single `Host`.
 */
export interface PublishedHosts extends Host {
  /** Number of exchanges in the run that changed a value. Valid only after `participations` has been called. */
  readonly useful: number;
  /** Stops all nodes. Returns an error message for each node that did not respond. */
  stopAll(): Promise<string[]>;
}

/**
 * Combines the nodes of a graph into one `Host`. The nodes must be given in the order in which they take turns.
 *
 * These nodes always keep the smaller of two values. They read their neighbors, weights and parameters from their own
 * environment, so `configure` does nothing. A node is ready for its first run when it starts, and each Reset call moves
 * it to the next run. The first `reset` therefore only reads the values.
 *
 * Each turn is one exchange with two participants, so `participations` throws unless the nodes report exactly two
 * participations per turn. Any other count means that an exchange was lost, or that another runner is using the same
 * nodes.
 */
export function createPublishedHosts(nodes: readonly PublishedClient[]): PublishedHosts {
  let begun = false;
  let round = 0;
  let values = new Float64Array(nodes.length);
  let beginning: RunStart = { values, final: 0, allowed: 0 };
  let useful = 0;

  /** Calls all nodes concurrently. Errors are prefixed with the current round. */
  const all = <T>(call: (node: PublishedClient) => Promise<T>) =>
    inRound(() => Promise.all(nodes.map(call)));

  async function inRound<T>(call: () => Promise<T>): Promise<T> {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      throw new GossipError('failed', `round ${round}: ${error.message}`, { cause: error });
    }
  }

  async function readValues(): Promise<void> {
    values = Float64Array.from(await all((node) => node.currentValue({})), ({ value }) => value);
  }

  const hosts: PublishedHosts = {
    get useful() {
      return useful;
    },
    async configure() {},
    async reset() {
      if (begun) await all((node) => node.reset({}));
      begun = true;
      round = 0;
      await readValues();
      beginning = {
        values,
        final: values.reduce((min, value) => Math.min(min, value)),
        allowed: 0,
      };
      return computeProgress('minimum', values, beginning);
    },
    async play(of) {
      round = of;
      for (const node of nodes) await inRound(() => node.gossip({}));
      await readValues();
      return {
        ...ZERO_COUNTS,
        exchanges: nodes.length,
        messages: 2 * nodes.length,
        arrivals: [],
        converged: values.every((value) => value === values[0]),
        holding: countHolding(values, beginning.final),
      };
    },
    async values() {
      return values;
    },
    async participations() {
      const histories = await all((node) => node.history({}));
      useful = 0;
      let sum = 0;
      for (const { valueEntries } of histories) {
        sum += valueEntries.length - 1;
        for (let i = 1; i < valueEntries.length; i++) {
          // Count each change in a node's history. No exchange is counted twice, because an exchange changes the value
          // of at most one of its two nodes.
          if (valueEntries[i].value !== valueEntries[i - 1].value) useful++;
        }
      }
      const expected = 2 * round * nodes.length;
      if (sum !== expected) {
        throw new GossipError(
          'failed',
          `after ${round} rounds, the nodes report ${sum} participations in exchanges instead of the expected ${expected}: ${sum < expected ? 'a neighbor was unreachable (see the logs of the nodes)' : 'the nodes were already used for an earlier run, or another runner is using them; restart the nodes'}`,
        );
      }
      return Uint32Array.from(histories, ({ valueEntries }) => valueEntries.length - 1);
    },
    async stop() {
      await hosts.stopAll();
    },
    async stopAll() {
      const answers = await Promise.allSettled(nodes.map((node) => node.stopApplication({})));
      return answers.flatMap((answer) =>
        answer.status === 'rejected' ? [(answer.reason as Error).message] : [],
      );
    },
  };
  return hosts;
}

type Methods = typeof Gossip.method;

/**
 * A client for a node's gossip.Gossip service. Calls throw a GossipError `failed` that names the node and its address.
 */
export interface PublishedClient {
  readonly name: string;
  readonly number: number;
  readonly reset: Unary<Methods['reset']>;
  readonly gossip: Unary<Methods['gossip']>;
  readonly history: Unary<Methods['history']>;
  readonly currentValue: Unary<Methods['currentValue']>;
  readonly stopApplication: Unary<Methods['stopApplication']>;
  /** Cancels in-flight calls and closes the connection. */
  close(): void;
}

/** Creates a client of the node at "host:port". The deadline of each call is in milliseconds. */
export function createPublishedClient(
  { name, number }: { name: string; number: number },
  address: string,
  deadline: number,
): PublishedClient {
  const peerDescription = `node ${number} (${name} at ${address})`;
  const { unary, close } = createCaller(address, { peerDescription, deadline });
  const { reset, gossip, history, currentValue, stopApplication } = Gossip.method;
  return {
    name,
    number,
    reset: unary(reset),
    gossip: unary(gossip),
    history: unary(history),
    currentValue: unary(currentValue),
    stopApplication: unary(stopApplication),
    close,
  };
}
