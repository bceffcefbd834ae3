import { errorText, GossipError, type Message, msg, withPlace } from '../../base/errors/index.ts';
import type { Host } from '../../engine/index.ts';
import { computeProgress, countHolding, type RunStart } from '../../model/index.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import type { NodeClient } from '../node-service/client.ts';
import type { SimulationNode } from './simulation.ts';

/** Presents the node services of a graph, each a server of its own, as a single `Host`. */
export interface NodeHosts extends Host {
  /** Number of exchanges in the run that changed a value. Valid only after `participations` has been called. */
  readonly useful: number;
}

/** The number of rounds after which the nodes are asked for problems. */
const CHECKED_ROUNDS = 20;

/**
 * Combines the nodes of a graph into one `Host`. The nodes must be given in the order in which they take turns.
 *
 * These nodes always keep the smaller of two values. They have their own neighbors, weights and parameters, so
 * `configure` does nothing. The nodes must be ready for their first run, and each Reset call moves them to the next
 * run. The first `reset` therefore only reads the values.
 *
 * Each turn is one exchange with two participants, so `participations` throws unless the nodes report exactly two
 * participations per turn. Any other count means that an exchange was lost, or that another runner is using the same
 * nodes.
 */
export function createNodeHosts(connected: readonly SimulationNode[]): NodeHosts {
  const nodes = connected.map(({ client }) => client);
  let begun = false;
  let round = 0;
  let values = new Float64Array(nodes.length);
  let beginning: RunStart = { values, final: 0, allowed: 0 };
  let useful = 0;

  /** Calls all nodes concurrently. Errors are prefixed with the current round. */
  const all = <T>(call: (node: NodeClient) => Promise<T>) =>
    inRound(() => Promise.all(nodes.map(call)));

  async function inRound<T>(call: () => Promise<T>): Promise<T> {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      throw new GossipError('failed', msg`round ${round}: ${withPlace(error)}`, { cause: error });
    }
  }

  async function readValues(): Promise<void> {
    values = Float64Array.from(await all((node) => node.currentValue({})), ({ value }) => value);
  }

  /** Throws if a node reports an exchange that failed or reached the wrong node. Only Gossip's nodes can. */
  async function throwIfProblem(): Promise<void> {
    const inspected = connected
      .filter(({ state }) => state !== null)
      .map(({ client }) => client.inspectNode({}));
    await inRound(async () => {
      const problem = (await Promise.all(inspected)).find(({ node }) => node?.problem)?.node
        ?.problem;
      if (problem) throw new GossipError('failed', problem);
    });
  }

  return {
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
      // A node that cannot reach its neighbors would otherwise go unnoticed until the last round.
      if (round % CHECKED_ROUNDS === 0) await throwIfProblem();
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
      await throwIfProblem();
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
      await stopNodes(connected);
    },
  };
}

/** Stops all nodes. Returns an error message for each node that did not respond. */
export async function stopNodes(nodes: readonly SimulationNode[]): Promise<Message[]> {
  const answers = await Promise.allSettled(nodes.map(({ client }) => client.stopApplication({})));
  return answers.flatMap((answer) =>
    answer.status === 'rejected' ? [errorText(answer.reason)] : [],
  );
}
