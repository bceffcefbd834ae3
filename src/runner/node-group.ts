import { errorText, GossipError, type Message, msg, withPlace } from '../base/errors/index.ts';
import type { NodeState } from '../base/gen/gossip/v1/node_pb.ts';
import { formatCount, quoted } from '../base/text/index.ts';
import type { NodeClient } from '../node/client.ts';
import { indexNames } from '../node/state.ts';
import type { Host } from '../simulator/engine/index.ts';
import { computeProgress, countHolding, type RunStart } from '../simulator/model/index.ts';
import { type Counts, ZERO_COUNTS } from '../simulator/model/node/counters.ts';
import type { DrivenNode } from './simulation.ts';
import { takeTurns } from './turns.ts';

/** The node services of a graph, with the methods that the loop over rounds calls. */
interface NodeGroup extends Pick<Host, 'reset' | 'runRound' | 'values' | 'participations'> {
  /** The counts of the run that only the nodes' histories show. Valid only after `participations` has been called. */
  readonly counts: Pick<Counts, 'useful' | 'rumors'>;
}

/** The number of rounds after which the nodes are asked for problems. */
const CHECKED_ROUNDS = 20;

/**
 * Combines the nodes of a graph into a group for one run. They must be in the order of their turns.
 *
 * These nodes always keep the smaller of two values. They must be at the start of the run, so `reset` changes
 * nothing.
 *
 * Each turn is one exchange with two participants, so `participations` throws unless the nodes report exactly two
 * participations per turn. Any other count means that an exchange was lost, or that the nodes have another caller.
 *
 * @param start the states at the start of a run, of the nodes that have one
 * @param check returns their current states, and throws if they have a problem. It is called during long runs, and
 * as the last read of a run.
 */
export function createNodeGroup(
  connected: readonly DrivenNode[],
  start: readonly NodeState[],
  check: () => Promise<readonly NodeState[]>,
): NodeGroup {
  const nodes = connected.map(({ client }) => client);
  const areCheckable = start.length === nodes.length;
  const indexByName = indexNames(start);
  // What nodes say about their partners is of use only if each has a distinct name.
  if (indexByName.size < nodes.length) indexByName.clear();
  let round = 0;
  let values = Float64Array.from(start, ({ value }) => value);
  let beginning: RunStart = { values, final: 0, allowed: 0 };
  const counts = { useful: 0, rumors: 0 };

  /** Calls all nodes concurrently. Errors are prefixed with the current round. */
  const all = <T>(call: (node: NodeClient, index: number) => Promise<T>) =>
    inRound(() => Promise.all(nodes.map(call)));

  async function inRound<T>(call: () => Promise<T>): Promise<T> {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      const options = { cause: error, reason: error.reason ?? undefined };
      throw new GossipError('failed', msg`round ${round}: ${withPlace(error)}`, options);
    }
  }

  async function readValues(): Promise<void> {
    values = Float64Array.from(await all((node) => node.currentValue({})), ({ value }) => value);
  }

  /** Gives each node its turn. Returns whether all reported their exchanges, so that `values` is up to date. */
  async function runRound(): Promise<boolean> {
    let areReported = true;
    values = values.slice();
    const partners = nodes.map((node) => indexByName.get(node.nextPartner()));
    await takeTurns(partners, async (index) => {
      const { exchange } = await nodes[index].gossip({});
      const partner = exchange && indexByName.get(exchange.partner);
      if (exchange === undefined || partner === undefined) areReported = false;
      else {
        values[index] = exchange.value;
        values[partner] = exchange.partnerValue;
      }
    });
    return areReported;
  }

  /** Returns each node's start value and its value after each exchange. The state of a node has a short history. */
  async function readHistories(): Promise<number[][]> {
    const states = areCheckable ? await inRound(check) : [];
    const shown = states.map(({ history, participations }) =>
      history.length > participations ? history : null,
    );
    const histories = await all(async (node, index) => {
      return shown[index] ?? (await node.history({})).valueEntries.map(({ value }) => value);
    });
    if (!areCheckable || shown.includes(null)) await inRound(check);
    return histories;
  }

  return {
    counts,
    async reset() {
      if (!areCheckable) await readValues();
      beginning = {
        values,
        final: values.reduce((min, value) => Math.min(min, value)),
        allowed: 0,
      };
      return computeProgress('minimum', values, beginning);
    },
    async runRound(of) {
      round = of;
      const areReported = await inRound(runRound);
      // A node that cannot reach its neighbors would otherwise go unnoticed until the last round.
      if (round % CHECKED_ROUNDS === 0) await inRound(check);
      if (!areReported) await readValues();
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
      const histories = await readHistories();
      counts.useful = 0;
      counts.rumors = 0;
      let sum = 0;
      for (const history of histories) {
        sum += history.length - 1;
        for (let i = 1; i < history.length; i++) {
          // Count each change in a node's history. No exchange is counted twice, because an exchange changes the value
          // of at most one of its two nodes.
          if (history[i] !== history[i - 1]) counts.useful++;
          if (history[i - 1] === beginning.final) counts.rumors++;
        }
      }
      const expected = 2 * round * nodes.length;
      if (sum !== expected) {
        const surplus = areCheckable
          ? 'another runner or client has called the nodes during the run, or a proxy has repeated a request'
          : 'the nodes were already used for an earlier run, or another runner is using them; restart the nodes';
        throw new GossipError(
          'failed',
          `after ${formatCount(round, 'round')}, the nodes report ${sum} participations in exchanges instead of the expected ${expected}: ${sum < expected ? 'a neighbor was unreachable (see the logs of the nodes)' : surplus}`,
        );
      }
      // Not every value was read from its own node, so confirm both ends of the run.
      const wrong = histories.findIndex(
        (history, node) => history[0] !== beginning.values[node] || history.at(-1) !== values[node],
      );
      if (areCheckable && wrong !== -1) {
        throw new GossipError(
          'failed',
          `the history of the node ${quoted(start[wrong].name)} does not match the values of the run: it has restarted, or has another caller`,
        );
      }
      return Uint32Array.from(histories, (history) => history.length - 1);
    },
  };
}

/** Stops all nodes. Returns an error message for each node that did not respond. */
export async function stopNodes(nodes: readonly DrivenNode[]): Promise<Message[]> {
  const answers = await Promise.allSettled(nodes.map(({ client }) => client.stopApplication({})));
  return answers.flatMap((answer) =>
    answer.status === 'rejected' ? [errorText(answer.reason)] : [],
  );
}
