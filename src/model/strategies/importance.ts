/**
 * How the strategies that call the highest weight rate neighbors. Ids do not cover built-in code, so a change to a constant
 * here is a correction of stored results.
 */
import type { View } from './strategy.ts';

/** Writes the importance of each neighbor, a positive number, at the start of a run. */
export type Rate = (view: View, importance: Float64Array) => void;

/** All neighbors have the importance 1. */
export function rateEqually({ degree }: View, importance: Float64Array): void {
  importance.fill(1, 0, degree);
}

/** The importance of a neighbor is its betweenness + 0.03 × the highest betweenness among the node's neighbors. */
export function rateByBetweenness({ degree, measures }: View, importance: Float64Array): void {
  const { betweenness } = measures;
  let highest = 0;
  for (let k = 0; k < degree; k++) highest = Math.max(highest, betweenness[k]);
  // The floor gives every neighbor a turn in the end, which matters after crashes.
  const floor = 0.03 * highest || 1;
  for (let k = 0; k < degree; k++) importance[k] = betweenness[k] + floor;
}
