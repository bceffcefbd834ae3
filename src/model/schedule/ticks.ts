import {
  deriveKey,
  exp,
  integer,
  type Key,
  keyOf,
  Purpose,
  unit,
  word,
} from '../../base/random/index.ts';
import type { Graph } from '../../graph/index.ts';
import { type AliasTables, aliasTables, pickByAlias } from '../partners/sampling.ts';

/**
 * The ticks of Poisson clocks, one clock per node. A round is a unit of time. In each round, the number of all ticks is
 * a Poisson number, each tick is of a random node by its rate, and their times are independent and uniform. This is the
 * same law as waiting for each clock, but each round can be drawn without the rounds before it.
 */
export interface Ticks {
  /** Begins a run (repetition counts from 1). */
  begin(repetition: number): void;
  /** Those of the rates; null if all nodes have the rate 1. */
  readonly tables: AliasTables | null;
  /** Returns the number of ticks of a round (from 1). */
  count(round: number): number;
  /** Returns the nodes of the ticks of a round (from 1), in the order of time; valid until the next call. */
  draw(round: number): Uint32Array;
  /** Returns the time of a tick by its place in the round, in rounds since the start of the run. */
  timeOf(round: number, place: number): number;
}

/**
 * Returns the maximum mean number of ticks per round in a graph: 1000 per node, or one per neighbor of each node. More
 * would make a single round almost endless.
 */
export function mostTicks({
  nodeCount,
  neighbors,
}: Pick<Graph, 'nodeCount' | 'neighbors'>): number {
  return Math.max(1000 * nodeCount, neighbors.length);
}

/** The mean of the Poisson numbers that are added up, since a single large one is hard to draw exactly. */
const MEAN = 16;

/** Creates the clocks. `rates` are the mean numbers of ticks per round, by node; null: all 1. */
export function createTicks(
  simulation: { readonly seed: number; readonly graphWords: readonly number[] },
  nodeCount: number,
  rates: Float64Array | null,
): Ticks {
  const total = rates === null ? nodeCount : rates.reduce((sum, rate) => sum + rate, 0);
  const tables = rates === null ? null : aliasTables(Uint32Array.of(0, nodeCount), rates);
  const parts = Math.floor(total / MEAN);
  const part = cumulativePoisson(MEAN);
  const rest = cumulativePoisson(total - parts * MEAN);
  const keysOf = (repetition: number) => ({
    count: keyOf(simulation, Purpose.tick, repetition),
    node: keyOf(simulation, Purpose.initiator, repetition),
    time: keyOf(simulation, Purpose.time, repetition),
  });
  let keys = keysOf(0);
  let nodes = new Uint32Array(0);
  let last = { round: 0, count: 0 };

  function count(round: number): number {
    if (last.round === round) return last.count;
    const { k0, k1 } = deriveKey([round], keys.count);
    let sum = firstAbove(rest, unit(k0, k1, parts, 0));
    for (let index = 0; index < parts; index++) sum += firstAbove(part, unit(k0, k1, index, 0));
    last = { round, count: sum };
    return sum;
  }

  return {
    tables,
    count,
    begin(repetition) {
      last = { round: 0, count: 0 };
      keys = keysOf(repetition);
    },
    draw(round) {
      const ticks = count(round);
      if (ticks > nodes.length) nodes = new Uint32Array(Math.ceil(1.1 * ticks));
      const { k0, k1 } = deriveKey([round], keys.node);
      for (let tick = 0; tick < ticks; tick++) {
        nodes[tick] =
          tables === null
            ? integer(k0, k1, tick, nodeCount)
            : pickByAlias(tables, 0, nodeCount, unit(k0, k1, tick, 0));
      }
      return nodes.subarray(0, ticks);
    },
    timeOf: (round, place) =>
      round - 1 + uniformOfRank(deriveKey([round], keys.time), count(round), place),
  };
}

/** Returns the probabilities of at most 0, 1, 2, … events, up to the last number that a double can tell from 1. */
function cumulativePoisson(mean: number): number[] {
  const sums: number[] = [];
  let term = exp(-mean);
  let sum = term;
  for (let events = 1; term > 0 && (sum < 1 || events < mean); events++) {
    sums.push(sum);
    term *= mean / events;
    if (events > mean && sum + term === sum) break;
    sum += term;
  }
  return sums;
}

/** Searches without a branch on the draw, which would be mispredicted. */
function firstAbove(sums: readonly number[], draw: number): number {
  let place = 0;
  for (let left = sums.length; left > 0; left >>= 1) {
    place += ((left + 1) >> 1) & -(sums[place + (left >> 1)] <= draw);
  }
  return place;
}

/** Returns the draw with this rank (from 0) among `count` uniform ones. It sorts only those near its expected value. */
function uniformOfRank({ k0, k1 }: Key, count: number, rank: number): number {
  const deviation = Math.sqrt(((rank + 1) * (count - rank)) / count);
  for (let width = 3 * deviation; ; width *= 4) {
    // The first word of a draw is its highest 32 bits.
    const low = Math.max(0, Math.floor(((rank - width) / count) * 2 ** 32));
    const span = Math.min(2 ** 32 - 1, Math.ceil(((rank + width) / count) * 2 ** 32)) - low;
    const near: number[] = [];
    let below = 0;
    for (let index = 0; index < count; index++) {
      const high = word(k0, k1, index, 0);
      below += +(high < low);
      if ((high - low) >>> 0 <= span) near.push(unit(k0, k1, index, 0));
    }
    if (below <= rank && rank < below + near.length)
      return Float64Array.from(near).sort()[rank - below];
    if (span === 2 ** 32 - 1)
      throw new RangeError(`a round of ${count} ticks has no place ${rank}`);
  }
}
