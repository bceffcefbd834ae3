import {
  deriveKey,
  deriveStreamKey,
  exp,
  integer,
  type Key,
  Purpose,
  unit,
  word,
} from '../../../base/random/index.ts';
import type { Graph } from '../../../graph/index.ts';
import {
  type AliasTables,
  aliasTables,
  pickByAlias,
} from '../../../strategies/partners/sampling.ts';

/**
 * The ticks of independent Poisson clocks, one per node, with a round as the unit of time.
 *
 * The clocks are not simulated one by one. Instead, the total number of ticks in a round is drawn from a Poisson
 * distribution. Each tick is assigned to a random node, with probability proportional to the node's rate, and gets an
 * independent, uniformly distributed time. The result has the same distribution as separate clocks, and any round can
 * be drawn without drawing the earlier rounds.
 */
export interface Ticks {
  /** Starts a run. `repetition` counts from 1. */
  begin(repetition: number): void;
  /** The alias tables for sampling nodes by rate; null if every node has rate 1. */
  readonly tables: AliasTables | null;
  /** Returns the number of ticks in a round (counted from 1). */
  count(round: number): number;
  /**
   * Returns which node each tick of a round belongs to, in time order. Rounds count from 1. The array is only valid
   * until the next call.
   */
  draw(round: number): Uint32Array;
  /** Returns the time of the tick at position `place` in a round, measured in rounds since the start of the run. */
  timeOf(round: number, place: number): number;
}

/**
 * Returns the upper limit on the mean number of ticks per round in a graph. The limit is 1000 times the number of
 * nodes, or the sum of all degrees, whichever is larger. With higher clock rates, a single round would take almost
 * forever.
 */
export function maxTicksPerRound({
  nodeCount,
  neighbors,
}: Pick<Graph, 'nodeCount' | 'neighbors'>): number {
  return Math.max(1000 * nodeCount, neighbors.length);
}

/**
 * It is hard to sample exactly from a Poisson distribution with a large mean. Such a sample is therefore computed as a
 * sum of smaller Poisson samples, each with this mean.
 */
const CHUNK_MEAN = 16;

/** Creates the clocks. `rates` holds each node's mean number of ticks per round; null means all 1. */
export function createTicks(
  simulation: { readonly seed: number; readonly graphWords: readonly number[] },
  nodeCount: number,
  rates: Float64Array | null,
): Ticks {
  const total = rates === null ? nodeCount : rates.reduce((sum, rate) => sum + rate, 0);
  const tables = rates === null ? null : aliasTables(Uint32Array.of(0, nodeCount), rates);
  const parts = Math.floor(total / CHUNK_MEAN);
  const part = cumulativePoisson(CHUNK_MEAN);
  const rest = cumulativePoisson(total - parts * CHUNK_MEAN);
  const createKeys = (repetition: number) => ({
    count: deriveStreamKey(simulation, Purpose.tick, repetition),
    node: deriveStreamKey(simulation, Purpose.initiator, repetition),
    time: deriveStreamKey(simulation, Purpose.time, repetition),
  });
  let keys = createKeys(0);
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
      keys = createKeys(repetition);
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

/**
 * Returns the Poisson CDF: the probabilities of at most 0, 1, 2, … events. The list ends at the last probability that
 * is distinguishable from 1 in double precision.
 */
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

/**
 * Returns the index of the first entry greater than `draw`. The binary search is branchless, because a branch on a
 * random draw would be mispredicted.
 */
function firstAbove(sums: readonly number[], draw: number): number {
  let place = 0;
  for (let left = sums.length; left > 0; left >>= 1) {
    place += ((left + 1) >> 1) & -(sums[place + (left >> 1)] <= draw);
  }
  return place;
}

/**
 * Draws `count` uniform random numbers, and returns the number that would be at index `rank` if they were sorted in
 * ascending order. To save time, only the numbers close to the expected result are actually sorted.
 */
function uniformOfRank({ k0, k1 }: Key, count: number, rank: number): number {
  const deviation = Math.sqrt(((rank + 1) * (count - rank)) / count);
  for (let width = 3 * deviation; ; width *= 4) {
    // `word` returns the 32 most significant bits of the draw.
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
      throw new RangeError(`a round of ${count} ticks has no tick at position ${rank}`);
  }
}
