/**
 * How the strategies that call the highest weight rate neighbors. Ids do not cover built-in code, so a change to a constant
 * here is a correction of stored results.
 */
import { largestDegree } from './partners/sampling.ts';
import type { View } from './strategy.ts';

/** What importance depends on. It is the same in every run. */
type Neighborhood = Pick<View, 'degree' | 'measures'>;

/** Writes the importance of each neighbor, a positive number, at the start of a run. */
export type Rate = (view: Neighborhood, importance: Float64Array) => void;

/** All neighbors have the importance 1. */
export function rateEqually({ degree }: Neighborhood, importance: Float64Array): void {
  importance.fill(1, 0, degree);
}

/** The importance of a neighbor is (its neighbors that the node does not reach itself + 0.1) ^ 0.75. */
export function rateByReach({ degree, measures }: Neighborhood, importance: Float64Array): void {
  for (let k = 0; k < degree; k++) {
    const reach = Math.max(measures.degree[k] - 1 - measures.commonNeighbors[k], 0);
    // Unlike `**`, square roots are the same in every runtime.
    const root = Math.sqrt(reach + 0.1);
    importance[k] = root * Math.sqrt(root);
  }
}

/** The importance of a neighbor is its betweenness + 0.03 × the highest betweenness among the node's neighbors. */
export function rateByBetweenness(
  { degree, measures }: Neighborhood,
  importance: Float64Array,
): void {
  const { betweenness } = measures;
  let highest = 0;
  for (let k = 0; k < degree; k++) highest = Math.max(highest, betweenness[k]);
  // The floor gives every neighbor a turn in the end, which matters after crashes.
  const floor = 0.03 * highest || 1;
  for (let k = 0; k < degree; k++) importance[k] = betweenness[k] + floor;
}

/** Returns the importance of the neighbor in each slot of a graph. `measures` are by slot too. */
export function rateSlots(
  offsets: Uint32Array,
  measures: Readonly<Record<string, Float64Array>>,
  rate: Rate,
): Float64Array {
  const nodeCount = offsets.length - 1;
  const importance = new Float64Array(offsets[nodeCount]);
  // Copying a node's measures takes less time than creating subarrays.
  const out = new Float64Array(largestDegree(offsets));
  const copies = Object.entries(measures).map(([name, all]) => ({ name, all, own: out.slice() }));
  const shown = Object.fromEntries(copies.map(({ name, own }) => [name, own]));
  const view = { degree: 0, measures: shown as View['measures'] };
  for (let node = 0; node < nodeCount; node++) {
    const first = offsets[node];
    view.degree = offsets[node + 1] - first;
    for (const { all, own } of copies) {
      for (let k = 0; k < view.degree; k++) own[k] = all[first + k];
    }
    rate(view, out);
    for (let k = 0; k < view.degree; k++) importance[first + k] = out[k];
  }
  return importance;
}
