import { deriveKey, type Key, keyOf, Purpose } from '../../base/random/index.ts';
import type { HostConfiguration } from '../configuration.ts';
import { drawTurns } from './schedule.ts';
import { createTicks } from './ticks.ts';

/** Some turns of a round, in order, with their partners, as parallel arrays. */
export interface Turns {
  readonly initiators: Uint32Array;
  /** The counters that identify the draws of each turn within the round. */
  readonly counters: Uint32Array;
  /** Positions in the graph's `neighbors`. */
  readonly slots: Uint32Array;
  readonly partners: Uint32Array;
  count: number;
}

/** Creates arrays for `length` turns. */
export function createTurns(length: number): Turns {
  return {
    initiators: new Uint32Array(length),
    counters: new Uint32Array(length),
    slots: new Uint32Array(length),
    partners: new Uint32Array(length),
    count: 0,
  };
}

/** The order of turns in each round. */
export interface Order {
  /** Begins a run (repetition counts from 1). */
  reset(repetition: number): void;
  /** Begins a round (counted from 1) and returns the key for its picks. */
  begin(round: number): Key;
  /** The number of places in the order of the current round: the number of nodes, except with clocks. */
  readonly places: number;
  /** Whether nodes have clocks (schedule asynchronous). */
  readonly hasClocks: boolean;
  /**
   * Fills `turns` with the next turns of the round, starting at place `from` of the order. Returns the place at which
   * to continue; if no turns are left, this is `places`. Nodes without neighbors have no turn.
   */
  take(turns: Turns, from: number): number;
  /** Returns the time of a place in a round, in rounds since the start of the run. Only valid with clocks. */
  timeOf(round: number, place: number): number;
}

/** Creates the order of turns for a simulation's schedule. */
export function createOrder(
  configuration: Pick<HostConfiguration, 'graph' | 'graphWords' | 'seed' | 'schedule' | 'rates'>,
): Order {
  const { graph, schedule, rates = null } = configuration;
  const { nodeCount, offsets } = graph;
  const drawn = schedule === 'shuffled' || schedule === 'random' ? schedule : null;
  /** The nodes by place; null: all nodes ascending. */
  let nodes: Uint32Array | null = drawn === null ? null : new Uint32Array(nodeCount);
  const ticks = schedule === 'asynchronous' ? createTicks(configuration, nodeCount, rates) : null;
  let places = nodeCount;
  // Draws are identified by the node, or by the place if a node can have several turns.
  const byPlace = schedule === 'random' || schedule === 'asynchronous';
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
    hasClocks: ticks !== null,
    get places() {
      return places;
    },
    begin(round) {
      if (drawn !== null) drawTurns(drawn, keys.order, keys.initiator, round, nodes!);
      if (ticks !== null) {
        const ofTicks = ticks.draw(round);
        nodes = ofTicks;
        places = ofTicks.length;
      }
      return deriveKey([round], keys.choice);
    },
    take: (turns, from) => takeTurns(turns, from, places, offsets, nodes, byPlace),
    timeOf: (round, place) => ticks!.timeOf(round, place),
  };
}

/** Implements Order.take. It is a separate function because loops are fastest over local variables. */
function takeTurns(
  turns: Turns,
  from: number,
  end: number,
  offsets: Uint32Array,
  nodes: Uint32Array | null,
  byPlace: boolean,
): number {
  const { initiators, counters } = turns;
  const most = initiators.length;
  let count = 0;
  let place = from;
  for (; place < end && count < most; place++) {
    const node = nodes === null ? place : nodes[place];
    if (offsets[node] === offsets[node + 1]) continue;
    initiators[count] = node;
    counters[count++] = byPlace ? place : node;
  }
  turns.count = count;
  return place;
}
