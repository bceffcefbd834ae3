/** Measures how fast news spreads among node services that take their own turns on this machine. */
import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { GossipError } from '../../base/errors/index.ts';
import type { NodeState } from '../../base/gen/gossip/v1/node_pb.ts';
import { formatCount, quoted } from '../../base/text/index.ts';
import type { NodeClient } from '../../node/client.ts';
import { MAX_VALUE } from '../../transport/transport.ts';
import { countMaxPeriods, type Scenario } from './scenario.ts';

/** How one piece of news spread. */
export interface TimedPiece {
  /** The turns that its source had taken when it got the news. */
  readonly age: number;
  /** The periods from then until the last node had it. */
  readonly periods: number;
}

/** What was measured in one start of the nodes. */
export interface MeasuredStart {
  readonly pieces: readonly TimedPiece[];
  /** The turns of the reachable nodes, from the wait for the first piece until the last one had spread. */
  readonly turns: Readonly<Record<'taken' | 'missed', number>>;
}

export interface Timing {
  /** The period of the nodes, in milliseconds. */
  readonly periodMs: number;
  /** The turns that the nodes take before the first piece. If connecting to them took longer, it comes later. */
  readonly runningFor: number;
  readonly signal: AbortSignal;
  readonly onPiece: () => void;
}

/** The periods between two pieces, so that each finds the cluster at rest. */
const QUIET_PERIODS = 10;
/** The share of the nodes that are asked at once. More would disturb them, and fewer take long on an overloaded machine. */
const WATCHED_SHARE = 1 / 32;

/**
 * Offers a smaller value to each source of a scenario in turn, and waits until it has spread. Nodes note when their
 * value changes, so the pace of the calls does not enter the result.
 *
 * @param clients of the nodes that are up, by their indexes in the graph
 * @throws GossipError `failed` if a node does not answer or does not get the news, or if its strategy fails, or an
 * error if the signal aborts
 */
export async function measureStart(
  clients: ReadonlyMap<number, NodeClient>,
  scenario: Scenario,
  { periodMs, runningFor, signal, onPiece }: Timing,
): Promise<MeasuredStart> {
  const { reachable, sources } = scenario;
  const maxPeriods = countMaxPeriods(scenario);
  const wait = (periods: number) => sleep(periods * periodMs, undefined, { signal });

  async function inspect(node: number): Promise<NodeState> {
    signal.throwIfAborted();
    const state = (await clients.get(node)!.inspectNode({})).node!;
    const problem = state.clock!.strategyProblem;
    if (problem === undefined) return state;
    throw new GossipError('failed', `cannot time ${state.algorithm}, because ${problem}`);
  }

  /** Returns the state of a node once it holds at most this value. `end` is a time of `performance.now()`. */
  async function waitForNode(node: number, value: number, end: number): Promise<NodeState> {
    for (;;) {
      const state = await inspect(node);
      if (state.value <= value) return state;
      if (performance.now() > end) {
        throw new GossipError(
          'failed',
          `with ${state.algorithm}, news did not reach the node ${quoted(state.name)} in ${formatCount(maxPeriods, 'period')}: choose an algorithm that keeps calling all neighbors, or if the machine is overloaded, a longer period`,
        );
      }
      await wait(1);
    }
  }

  function waitForValue(value: number): Promise<NodeState[]> {
    const end = performance.now() + maxPeriods * periodMs;
    const concurrency = Math.ceil(reachable.length * WATCHED_SHARE);
    return pMap(reachable, (node) => waitForNode(node, value, end), { concurrency });
  }

  // A node's first offer loads code, which would stall its process while news spreads.
  for (const source of sources) await clients.get(source)!.offerValue({ value: MAX_VALUE });
  const before = await waitForValue(MAX_VALUE);
  let value = Math.min(...before.map((state) => state.value));
  let quiet = Math.max(runningFor - (await inspect(sources[0])).turns!, 0);
  let after = before;
  const pieces: TimedPiece[] = [];
  for (const source of sources) {
    // The random part keeps the offer independent of the clocks' phases.
    await wait(quiet + Math.random());
    const age = (await inspect(source)).turns!;
    await clients.get(source)!.offerValue({ value: --value });
    after = await waitForValue(value);
    const times = after.map(({ clock }) => clock!.changedAtMs);
    pieces.push({ age, periods: (Math.max(...times) - Math.min(...times)) / periodMs });
    onPiece();
    quiet = QUIET_PERIODS;
  }

  const sumGrowth = (read: (state: NodeState) => number): number =>
    after.reduce((sum, state, index) => sum + read(state) - read(before[index]), 0);
  const taken = sumGrowth(({ turns }) => turns!);
  return { pieces, turns: { taken, missed: sumGrowth(({ clock }) => clock!.missedTurns) } };
}
