import { mean } from '../../base/statistics/index.ts';
import type { RunRow } from '../../simulation/storage/index.ts';

/**
 * The number of nodes as nodes can compute it: if some start with 1 and all others with 0, their mean is the number of
 * sources / the number of nodes.
 */
export interface SizeEstimate {
  /** From the mean of all values at the end. */
  readonly size: number;
  /** The lowest and highest estimate that a single node can have at the end; null: no upper limit. */
  readonly low: number;
  readonly high: number | null;
}

/**
 * Returns the estimate over several runs; null if a run did not converge, or ended at 0.
 *
 * @param sources the number of nodes that start with 1
 * @param tolerance the largest difference of two values at the end
 */
export function sizeEstimateOf(
  runs: readonly Pick<RunRow, 'value'>[],
  sources: number,
  tolerance: number,
): SizeEstimate | null {
  const values = runs.flatMap(({ value }) => value ?? []);
  if (values.length < runs.length || values.some((value) => value <= 0)) return null;
  const lowest = Math.min(...values) - tolerance;
  return {
    size: mean(values.map((value) => sources / value)),
    low: sources / (Math.max(...values) + tolerance),
    high: lowest > 0 ? sources / lowest : null,
  };
}
