import { unit } from '../../base/random/index.ts';

/**
 * The alias tables of all nodes, each covering that node's slots (positions in the graph's `neighbors`). They allow
 * sampling by fixed weights in constant time (Walker 1977; built as in Vose 1991).
 */
export interface AliasTables {
  /** To sample, draw a slot s uniformly. The result is s with probability `keep[s]`, and `alias[s]` otherwise. */
  readonly keep: Float64Array;
  readonly alias: Uint32Array;
}

/** Builds the alias tables for `weights`, which has one entry per slot. `offsets` gives each node's range of slots. */
export function aliasTables(offsets: Uint32Array, weights: Float64Array): AliasTables {
  const keep = new Float64Array(weights.length).fill(1);
  const alias = new Uint32Array(weights.length);
  const largest = largestDegree(offsets);
  // Two stacks share this array. The stack of slots whose weight is below the node's mean weight grows from the left.
  // The stack of all other slots grows from the right.
  const stack = new Uint32Array(largest);
  for (let node = 0; node + 1 < offsets.length; node++) {
    const begin = offsets[node];
    const end = offsets[node + 1];
    let sum = 0;
    for (let slot = begin; slot < end; slot++) sum += weights[slot];
    if (!(sum > 0)) continue; // `keep` is 1 for all slots, so the pick is uniform
    let small = 0;
    let large = largest;
    for (let slot = begin; slot < end; slot++) {
      // Divide first, so that weights near Number.MAX_VALUE do not overflow.
      keep[slot] = (weights[slot] / sum) * (end - begin);
      if (keep[slot] < 1) stack[small++] = slot;
      else stack[--large] = slot;
    }
    while (small > 0 && large < largest) {
      const low = stack[--small];
      const high = stack[large];
      alias[low] = high;
      keep[high] -= 1 - keep[low];
      if (keep[high] < 1) {
        large++;
        stack[small++] = high;
      }
    }
    // Any slot left on a stack has a `keep` value of 1 except for rounding errors, so set it to exactly 1.
    while (small > 0) keep[stack[--small]] = 1;
    while (large < largest) keep[stack[large++]] = 1;
  }
  return { keep, alias };
}

/** Returns the maximum degree of any node. */
export function largestDegree(offsets: Uint32Array): number {
  let largest = 0;
  for (let node = 0; node + 1 < offsets.length; node++) {
    largest = Math.max(largest, offsets[node + 1] - offsets[node]);
  }
  return largest;
}

/** Picks a slot with probability proportional to its initial weight. */
export function pickByAlias(
  tables: AliasTables,
  begin: number,
  degree: number,
  draw: number,
): number {
  const scaled = draw * degree;
  const column = scaled >>> 0;
  const slot = (begin + column) >>> 0;
  // Read the alias unconditionally, because a mispredicted branch costs more than the load.
  const alias = tables.alias[slot];
  return (alias + Math.imul(slot - alias, +(scaled - column < tables.keep[slot]))) >>> 0;
}

/**
 * Picks a slot with probability proportional to its weight, or uniformly if all weights are 0. It scans the weights
 * twice (to sum them, then to find the slot), so it suits weights that change during a run.
 */
export function pickByScan(
  weights: Float64Array,
  begin: number,
  degree: number,
  draw: number,
): number {
  const end = begin + degree;
  let sum = 0;
  for (let slot = begin; slot < end; slot++) sum += weights[slot];
  if (!(sum > 0)) return begin + Math.floor(draw * degree);
  const target = draw * sum;
  let reached = 0;
  let slot = begin;
  // Scanning to the end is cheaper than exiting early on a mispredicted branch.
  for (let next = begin; next < end; next++) {
    reached += weights[next];
    slot += +(reached <= target);
  }
  if (slot < end) return slot;
  // Rounding made the target equal to the sum, so take the last slot with a positive weight.
  do slot--;
  while (weights[slot] === 0);
  return slot;
}

/** When weights change during a run, nodes of at least this degree try rejection sampling before a scan. */
export const LARGE_DEGREE = 64;
/** The number of attempts at rejection sampling that `pickByRejection` makes before it falls back to a linear scan. */
export const REJECTIONS = 4;

/**
 * Picks a slot with probability proportional to its current weight, which must not exceed its initial weight in
 * `start`. First makes a few attempts at rejection sampling, using the alias tables of the initial weights. If all
 * attempts fail, it falls back to a linear scan. This bounds the cost no matter how low the weights have become.
 */
export function pickByRejection(
  tables: AliasTables,
  start: Float64Array,
  weights: Float64Array,
  begin: number,
  degree: number,
  k0: number,
  k1: number,
  counter: number,
): number {
  for (let attempt = 0; attempt < REJECTIONS; attempt++) {
    const slot = pickByAlias(tables, begin, degree, unit(k0, k1, counter, 2 * attempt));
    if (unit(k0, k1, counter, 2 * attempt + 1) * start[slot] < weights[slot]) return slot;
  }
  return pickByScan(weights, begin, degree, unit(k0, k1, counter, 2 * REJECTIONS));
}

/**
 * Returns the position of the highest of weights[0..degree). Of equal weights, the one with the highest of
 * ranks[begin..begin + degree) wins, and of equal ranks the first.
 */
export function pickHighest(
  weights: Float64Array,
  degree: number,
  ranks: Int32Array,
  begin: number,
): number {
  let highest = weights[0];
  for (let place = 1; place < degree; place++) {
    const weight = weights[place];
    if (weight > highest) highest = weight;
  }
  let best = 0;
  let bestRank = -(2 ** 31);
  for (let place = degree - 1; place >= 0; place--) {
    const rank = ranks[begin + place];
    // A mask instead of a branch, which would often be mispredicted.
    const wins = -(+(weights[place] === highest) & +(rank >= bestRank));
    bestRank ^= (bestRank ^ rank) & wins;
    best ^= (best ^ place) & wins;
  }
  return best;
}
