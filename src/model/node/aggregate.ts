import type { Aggregate } from '../protocols/index.ts';

export type { Aggregate };

/** All aggregates, the default first. */
export const AGGREGATES: readonly Aggregate[] = ['minimum', 'maximum', 'mean'];

/** Returns the value that all nodes hold in the end: the minimum, the maximum or the mean of the start values. */
export function finalValue(aggregate: Aggregate, start: Float64Array): number {
  let result = aggregate === 'minimum' ? Infinity : aggregate === 'maximum' ? -Infinity : 0;
  for (let node = 0; node < start.length; node++) {
    const value = start[node];
    if (aggregate === 'minimum') result = Math.min(result, value);
    else if (aggregate === 'maximum') result = Math.max(result, value);
    else result += value;
  }
  return aggregate === 'mean' ? result / start.length : result;
}

/** Returns max - min of the values. */
export function spread(values: Float64Array): number {
  let low = Infinity;
  let high = -Infinity;
  for (let node = 0; node < values.length; node++) {
    const value = values[node];
    if (value < low) low = value;
    if (value > high) high = value;
  }
  return high - low;
}
