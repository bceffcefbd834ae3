import type { Aggregate } from '../protocols/index.ts';

export type { Aggregate };

/** All aggregates, the default first. */
export const AGGREGATES: readonly Aggregate[] = ['minimum', 'maximum', 'mean'];

/** Returns the value that all nodes should converge to: the minimum, maximum or mean of the start values. */
export function finalValue(aggregate: Aggregate, start: Float64Array): number {
  let result = aggregate === 'minimum' ? Infinity : aggregate === 'maximum' ? -Infinity : 0;
  const { length } = start;
  if (aggregate === 'mean') for (let node = 0; node < length; node++) result += start[node];
  else if (aggregate === 'minimum')
    for (let node = 0; node < length; node++) result = Math.min(result, start[node]);
  else for (let node = 0; node < length; node++) result = Math.max(result, start[node]);
  return aggregate === 'mean' ? result / length : result;
}

/** Returns max - min of the values. */
export function spread(values: Float64Array): number {
  let low = Infinity;
  let high = -Infinity;
  for (let node = 0, { length } = values; node < length; node++) {
    const value = values[node];
    if (value < low) low = value;
    if (value > high) high = value;
  }
  return high - low;
}

/** Returns the `spread` of all values, and the mean of the nodes that are up (NaN if none is), in one pass. */
export function measureValues(
  values: Float64Array,
  faults: { isDown(node: number): boolean } | null = null,
): { readonly spread: number; readonly mean: number } {
  let low = Infinity;
  let high = -Infinity;
  let sum = 0;
  let up = values.length;
  for (let node = 0, { length } = values; node < length; node++) {
    const value = values[node];
    if (value < low) low = value;
    if (value > high) high = value;
    if (faults?.isDown(node)) up--;
    else sum += value;
  }
  return { spread: high - low, mean: sum / up };
}
