import type { Summary } from '../../../../base/gen/gossip/v1/simulation_pb.ts';

/** Returns the range of a chart of means and their intervals, with a margin on both sides. */
export function spanOf(
  summaries: readonly Pick<Summary, 'mean' | 'interval'>[],
): readonly [low: number, high: number] {
  const ends = summaries.flatMap(({ mean, interval }) => [
    ...(mean === undefined ? [] : [mean]),
    ...(interval === undefined ? [] : [interval.low, interval.high]),
  ]);
  if (ends.length === 0) return [0, 1];
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  const margin = 0.06 * (high - low) || 1;
  return [low - margin, high + margin];
}
