import type { Summary } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { count, decimal } from '../../format.ts';

type Summarized = Pick<Summary, 'graph' | 'execution' | 'runs' | 'converged' | 'mean'> &
  Partial<Pick<Summary, 'cutOff'>>;

/** Formats the mean number of rounds or, for several executions or graphs, the range of the means: "3.13 to 16.50". */
export function roundsText(summaries: readonly Summarized[]): string {
  const means = summaries.flatMap(({ mean }) => mean ?? []);
  if (means.length < summaries.length) {
    const missing = summaries.reduce((sum, { runs, converged }) => sum + runs - converged, 0);
    return `${count(missing)} not converged`;
  }
  if (means.length === 0) return '';
  const [min, max] = [Math.min(...means), Math.max(...means)].map((mean) => decimal(mean));
  const cutOff = summaries.reduce((sum, summary) => sum + (summary.cutOff ?? 0), 0);
  const rounds = min === max ? min : `${min} to ${max}`;
  return cutOff === 0 ? rounds : `${rounds}, ${count(cutOff)} cut off`;
}

/**
 * Formats the speed-up of a simulation over its baseline, such as "1.50×". The speed-up is the ratio of their mean
 * numbers of rounds. Returns an empty string unless the simulation has exactly one mean, and the baseline has exactly
 * one mean for the same graph.
 */
export function speedUpText(
  [summary, ...more]: readonly Summarized[] = [],
  baseline: readonly Summarized[] = [],
): string {
  if (summary?.mean === undefined || more.length > 0) return '';
  const same = baseline.filter(({ graph }) => graph === summary.graph);
  return same.length !== 1 || same[0].mean === undefined
    ? ''
    : `${(same[0].mean / summary.mean).toFixed(2)}×`;
}

/**
 * Derives a title from the name of an example's simulation file. For the example "karate", the file
 * "karate-default-memory.yaml" gets the title "default memory".
 */
export function exampleTitle(file: string, example: string): string {
  const stem = file.replace(/\.[a-z]+$/i, '');
  const suffix = stem.startsWith(`${example}-`) ? stem.slice(example.length + 1) : stem;
  return suffix.replaceAll(/[-_]+/g, ' ');
}
