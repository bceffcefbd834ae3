import { deriveKey, type Key, keyOf, Purpose } from '../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import type { AliasTables } from '../partners/sampling.ts';
import { drawTurns, listNodes } from './schedule.ts';
import { createTicks } from './ticks.ts';

/** The turns of a round. */
export interface Turns {
  /** The number of nodes, except with clocks. Nodes without neighbors skip their turn. */
  readonly count: number;
  /** The key from which their nodes are drawn, and that for their picks. */
  readonly nodeKey: Key;
  readonly key: Key;
}

/** The order of turns in each round. */
export interface Order {
  /** Begins a run (repetition counts from 1). */
  reset(repetition: number): void;
  /** Returns the turns of a round (counted from 1). */
  turnsOf(round: number): Turns;
  /** Returns the nodes of a round by place, valid until the next call. */
  draw(round: number): Uint32Array;
  /** Those by which ticks find their nodes; null unless the clocks have rates. */
  readonly rateTables: AliasTables | null;
  /** Whether the counter of a turn's draws is its place, since a node can have several turns. Otherwise it is the node. */
  readonly drawsByPlace: boolean;
  /** Whether nodes have clocks (schedule asynchronous). */
  readonly hasClocks: boolean;
  /** Returns the time of a place in a round, in rounds since the start of the run. Only valid with clocks. */
  timeOf(round: number, place: number): number;
}

/** Creates the order of turns for a simulation's schedule. */
export function createOrder(
  configuration: Pick<HostConfiguration, 'graph' | 'graphWords' | 'seed' | 'schedule' | 'rates'>,
): Order {
  const { graph, schedule, rates = null } = configuration;
  const { nodeCount } = graph;
  const drawn = schedule === 'shuffled' || schedule === 'random' ? schedule : null;
  const ticks = schedule === 'asynchronous' ? createTicks(configuration, nodeCount, rates) : null;
  let nodes: Uint32Array | undefined;
  const keysOf = (repetition: number) => ({
    choice: keyOf(configuration, Purpose.choice, repetition),
    order: keyOf(configuration, Purpose.order, repetition),
    initiator: keyOf(configuration, Purpose.initiator, repetition),
  });
  let keys = keysOf(0);
  return {
    reset(repetition) {
      keys = keysOf(repetition);
      ticks?.begin(repetition);
    },
    drawsByPlace: schedule === 'random' || schedule === 'asynchronous',
    hasClocks: ticks !== null,
    rateTables: ticks?.tables ?? null,
    turnsOf: (round) => ({
      count: ticks?.count(round) ?? nodeCount,
      nodeKey: deriveKey([round], schedule === 'shuffled' ? keys.order : keys.initiator),
      key: deriveKey([round], keys.choice),
    }),
    draw(round) {
      if (ticks !== null) return ticks.draw(round);
      nodes ??= listNodes(new Uint32Array(nodeCount));
      if (drawn !== null) drawTurns(drawn, keys.order, keys.initiator, round, nodes);
      return nodes;
    },
    timeOf: (round, place) => ticks!.timeOf(round, place),
  };
}
