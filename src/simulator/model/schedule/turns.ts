import { deriveKey, deriveStreamKey, type Key, Purpose } from '../../../base/random/index.ts';
import type { AliasTables } from '../../../strategies/partners/sampling.ts';
import type { HostConfiguration } from '../configuration.ts';
import { drawTurns, listNodes } from './schedule.ts';
import { createTicks } from './ticks.ts';

/** The turns of a round. */
export interface Turns {
  /**
   * The number of turns in the round. It equals the number of nodes, except with the `asynchronous` schedule, where it
   * is random. A node without neighbors does nothing on its turn.
   */
  readonly count: number;
  /** `nodeKey` is the random key for drawing the initiators, and `key` is the random key for picking their partners. */
  readonly nodeKey: Key;
  readonly key: Key;
}

/** The order of turns in each round. */
export interface Order {
  /** Starts a run. `repetition` counts from 1. */
  reset(repetition: number): void;
  /** Returns the turns of a round (counted from 1). */
  turnsOf(round: number): Turns;
  /** Returns the initiators of a round, in turn order. The array is only valid until the next call. */
  draw(round: number): Uint32Array;
  /**
   * The alias tables for drawing which node takes the next turn, in proportion to the nodes' clock rates. null unless
   * the nodes have Poisson clocks with individual rates.
   */
  readonly rateTables: AliasTables | null;
  /**
   * Selects the counter that is passed to the random number generator for a turn. If true, the counter is the turn's
   * position in the round. This is necessary if a node can have several turns per round. If false, the counter is the
   * node index.
   */
  readonly drawsByPlace: boolean;
  /** Whether nodes have Poisson clocks (the `asynchronous` schedule). */
  readonly hasClocks: boolean;
  /**
   * Returns the time of the turn at position `place` in a round, measured in rounds since the start of the run. Only
   * valid if `hasClocks`.
   */
  timeOf(round: number, place: number): number;
}

/** Returns the first of the runs that share a running cluster with this one. Both count from 1. */
export function clusterOf(
  { runsPerCluster = 1 }: Pick<HostConfiguration, 'runsPerCluster'>,
  repetition: number,
): number {
  return repetition - ((repetition - 1) % runsPerCluster);
}

/** Creates the order of turns for a simulation's schedule. */
export function createOrder(
  configuration: Pick<
    HostConfiguration,
    'graph' | 'graphWords' | 'seed' | 'schedule' | 'rates' | 'runningFor' | 'runsPerCluster'
  >,
): Order {
  const { graph, schedule, rates = null } = configuration;
  const { nodeCount } = graph;
  const drawn = schedule === 'shuffled' || schedule === 'random' ? schedule : null;
  const ticks = schedule === 'asynchronous' ? createTicks(configuration, nodeCount, rates) : null;
  const isKept = configuration.runningFor !== undefined;
  let nodes: Uint32Array | undefined;
  /** Whether `nodes` has an order of the current run. */
  let isDrawn = false;
  const orderedLike = (round: number) => (isKept ? 1 : round);
  const createKeys = (repetition: number) => ({
    choice: deriveStreamKey(configuration, Purpose.choice, repetition),
    order: deriveStreamKey(configuration, Purpose.order, clusterOf(configuration, repetition)),
    initiator: deriveStreamKey(configuration, Purpose.initiator, repetition),
  });
  let keys = createKeys(0);
  return {
    reset(repetition) {
      keys = createKeys(repetition);
      isDrawn = false;
      ticks?.begin(repetition);
    },
    drawsByPlace: schedule === 'random' || schedule === 'asynchronous',
    hasClocks: ticks !== null,
    rateTables: ticks?.tables ?? null,
    turnsOf: (round) => ({
      count: ticks?.count(round) ?? nodeCount,
      nodeKey: deriveKey(
        [orderedLike(round)],
        schedule === 'shuffled' ? keys.order : keys.initiator,
      ),
      key: deriveKey([round], keys.choice),
    }),
    draw(round) {
      if (ticks !== null) return ticks.draw(round);
      nodes ??= listNodes(new Uint32Array(nodeCount));
      if (drawn === null || (isKept && isDrawn)) return nodes;
      drawTurns(drawn, keys.order, keys.initiator, orderedLike(round), nodes);
      isDrawn = true;
      return nodes;
    },
    timeOf: (round, place) => ticks!.timeOf(round, place),
  };
}
