import { type Graph, reverseEdges } from '../../../../graph/index.ts';
import { createChoice, resetChoice } from '../../../../strategies/partners/choice.ts';
import type { HostConfiguration } from '../../../model/configuration.ts';
import { createFaults } from '../../../model/faults/faults.ts';
import { finalValue } from '../../../model/node/aggregate.ts';
import { createBehavior } from '../../../model/node/behavior.ts';
import { createCounters } from '../../../model/node/counters.ts';
import type { Message } from '../../../model/node/message.ts';
import { createOrder } from '../../../model/schedule/turns.ts';
import { type ExplainedPick, explainPick } from '../explain.ts';
import { createShard } from './create-shard.ts';
import { planRound, type RoundPlan } from './round-plan.ts';
import { createSequentialMoves } from './sequential-moves.ts';
import type { Link, Meeting, Shard, ShardRound } from './shard.ts';
import { createSynchronousMoves } from './synchronous-moves.ts';

/** The nodes first..end - 1. */
export interface NodeRange {
  readonly first: number;
  readonly end: number;
}

/** The configuration of shards. Start values are passed separately for each run. */
export type ShardsConfiguration = Omit<HostConfiguration, 'start' | 'redraw' | 'tolerance'> & {
  readonly ranges: readonly NodeRange[];
};

/** The shards of one process. Each range of nodes acts as a separate host, but all share the same round plans. */
export interface Shards {
  /** Begins a run. `start` has the start values of all nodes in the graph. */
  reset(repetition: number, start: Float64Array): void;
  /** Simulates rounds `from` to `to`. The results are indexed by range, then by round. */
  runRounds(from: number, to: number): Promise<ShardRound[][]>;
  /**
   * Returns the shard that holds a node, or undefined if the node is in another process or `reset` has not been called
   * yet.
   */
  shardOf(node: number): Shard | undefined;
  /** Tells all shards which partner a node on another host has picked. */
  receivePick(meeting: Meeting): void;
  /**
   * Checks whether an exchange matches the round's plan. If partners are not known in advance, any neighbor of the
   * initiator is accepted as the partner.
   */
  isPlanned(round: number, turn: number, initiator: number, partner: number): boolean;
  /** Creates an empty message with the length that the protocol uses. */
  createMessage(): Message;
  /** Returns the weights that a node will use to pick its next partner, one per neighbor. */
  weightsOf(node: number): Float64Array;
  /** Explains how a node picked its most recent partner. Returns null if the node has not picked a partner yet. */
  explain(node: number, nameOf: (node: number) => string): ExplainedPick | null;
}

/** Number of earlier rounds whose plans are kept, because messages can arrive late. */
const EARLIER_PLANS = 2;

/** Creates one shard per node range. `link` must be able to reach every node, including the nodes in this process. */
export function createShards(configuration: ShardsConfiguration, link: Link): Shards {
  const { graph, aggregate, schedule, ranges } = configuration;
  const choice = createChoice(graph, configuration, () => reverseEdges(graph));
  const behavior = createBehavior(configuration, choice, createCounters(graph.nodeCount, ranges));
  const { partners, values, picksAreFixed } = behavior;
  const order = createOrder(configuration);
  const createMoves = schedule === 'synchronous' ? createSynchronousMoves : createSequentialMoves;
  const faults = createFaults(configuration);
  const plans = new Map<number, RoundPlan>();
  let shards: Shard[] = [];
  let nextRound = 1;

  function plan(round: number): RoundPlan {
    let found = plans.get(round);
    if (found === undefined) {
      found = planRound(
        choice,
        order,
        partners,
        picksAreFixed,
        faults?.ofRound(round) ?? null,
        round,
      );
      plans.set(round, found);
    }
    return found;
  }

  const weightsNow = (node: number) => partners.weightsOf(node, values[node], nextRound);

  function shardOf(node: number): Shard | undefined {
    return shards[ranges.findIndex(({ first, end }) => node >= first && node < end)];
  }

  return {
    reset(repetition, start) {
      order.reset(repetition);
      nextRound = 1;
      plans.clear();
      resetChoice(choice);
      faults?.begin(repetition);
      const final = finalValue(aggregate, start);
      behavior.begin(repetition, start, final);
      const awaited = order.hasClocks && aggregate !== 'mean' ? final : null;
      shards = ranges.map(({ first, end: last }) =>
        createShard({ choice, behavior, first, last, link, plan, awaited }, createMoves),
      );
    },
    runRounds(from, to) {
      for (const round of plans.keys()) if (round < from - EARLIER_PLANS) plans.delete(round);
      nextRound = to + 1;
      return Promise.all(shards.map((shard) => shard.runRounds(from, to)));
    },
    shardOf,
    createMessage: behavior.createMessage,
    weightsOf: weightsNow,
    explain(initiator, nameOf) {
      const { initiated: exchange = null, pickedBy = null } =
        shardOf(initiator)?.inspect(initiator) ?? {};
      if (exchange === null) return null;
      const weights = pickedBy ?? weightsNow(initiator);
      const { round, turn } = exchange;
      const { key, counters, ordinals } = plan(round);
      const drawn = { counter: counters[turn], key, ordinal: ordinals[turn] };
      const pick = { initiator, partner: exchange.other, weights, ...drawn };
      return { exchange, weights, ...explainPick(choice, partners, pick, nameOf) };
    },
    receivePick(meeting) {
      if (!picksAreFixed) for (const shard of shards) shard.receivePick(meeting);
    },
    isPlanned(round, turn, initiator, partner) {
      const { initiators, partners } = plan(round);
      if (initiators[turn] !== initiator) return false;
      return picksAreFixed ? partners[turn] === partner : areNeighbors(graph, initiator, partner);
    },
  };
}

function areNeighbors({ offsets, neighbors }: Graph, node: number, other: number): boolean {
  return neighbors.subarray(offsets[node], offsets[node + 1]).includes(other);
}
