import { unit } from '../../base/random/index.ts';

/**
 * The alias tables of all nodes, each over the node's own slots (positions in the graph's `neighbors`). They pick by
 * fixed weights in constant time (Walker 1977; built as in Vose 1991).
 */
export interface AliasTables {
  /** Slot s is kept with probability keep[s], otherwise alias[s] is taken. */
  readonly keep: Float64Array;
  readonly alias: Uint32Array;
}

/**
 * Builds the alias tables of `weights`, which are parallel to the slots. `offsets` divides the slots among the nodes.
 */
export function aliasTables(offsets: Uint32Array, weights: Float64Array): AliasTables {
  const keep = new Float64Array(weights.length).fill(1);
  const alias = new Uint32Array(weights.length);
  const largest = largestDegree(offsets);
  // Two stacks in one array: slots below the mean grow from the left, the others from the right.
  const stack = new Uint32Array(largest);
  for (let node = 0; node + 1 < offsets.length; node++) {
    const begin = offsets[node];
    const end = offsets[node + 1];
    let sum = 0;
    for (let slot = begin; slot < end; slot++) sum += weights[slot];
    if (!(sum > 0)) continue; // keep is 1 everywhere, so the pick is uniform
    let small = 0;
    let large = largest;
    for (let slot = begin; slot < end; slot++) {
      // Dividing first prevents an overflow of weights near the largest number.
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
    // The remaining entries differ from 1 only by rounding.
    while (small > 0) keep[stack[--small]] = 1;
    while (large < largest) keep[stack[large++]] = 1;
  }
  return { keep, alias };
}

/** Returns the largest number of slots that a node has. */
export function largestDegree(offsets: Uint32Array): number {
  let largest = 0;
  for (let node = 0; node + 1 < offsets.length; node++) {
    largest = Math.max(largest, offsets[node + 1] - offsets[node]);
  }
  return largest;
}

/** Picks a slot by its start weight. */
export function pickByAlias(
  tables: AliasTables,
  begin: number,
  degree: number,
  draw: number,
): number {
  const scaled = draw * degree;
  const column = scaled >>> 0;
  const slot = (begin + column) >>> 0;
  // The alias is always read, since a mispredicted branch costs more.
  const alias = tables.alias[slot];
  return (alias + Math.imul(slot - alias, +(scaled - column < tables.keep[slot]))) >>> 0;
}

/** Picks a slot by changing weights, in one pass for their sum and one up to the draw. Uniform if the sum is 0. */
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
  // Counting to the end costs less than leaving early by a mispredicted branch.
  for (let next = begin; next < end; next++) {
    reached += weights[next];
    slot += +(reached <= target);
  }
  if (slot < end) return slot;
  // The target was rounded up to the sum, so take the last weight above 0.
  do slot--;
  while (weights[slot] === 0);
  return slot;
}

/** Nodes of at least this degree try rejection sampling before they scan changing weights. */
export const LARGE_DEGREE = 64;
/** Number of rejection attempts before the scan. */
export const REJECTIONS = 4;

/**
 * Picks a slot by weights that were only lowered from the start weights. It makes a few attempts of rejection sampling
 * over the alias tables of the start weights, and then scans. This bounds the cost however low the weights are.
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
