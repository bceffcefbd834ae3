import { inputError } from '../../base/errors/index.ts';
import { type ComparedGraph, compareOnGraph } from './compared-graph.ts';
import { type ComparedSeries, compareOverGraphs } from './compared-series.ts';
import { conditionsKey } from './conditions.ts';
import { baselineOf } from './default-baseline.ts';
import { findSlowdowns, type Slowdown } from './faults/slowdowns.ts';
import type { Sample } from './sample.ts';
import { baselineName } from './texts/behavior-names.ts';

/** Maximum of samples² × runs per graph. It takes a few seconds to compare. */
const MOST_WORK = 1e9;

/** The comparison of algorithms with its statistics, which all texts, figures and reports show. Plain JSON. */
export interface Comparison {
  /**
   * Name of the algorithm that the others are compared with, and what nodes do if this differs: "default (push)".
   */
  readonly baseline: string;
  /** One table for each graph and each set of conditions, in the order given. */
  readonly graphs: readonly ComparedGraph[];
  /** One table for each set of conditions that several graphs share. */
  readonly series: readonly ComparedSeries[];
  /** The effects of faults on algorithms that also ran without them; absent: none. */
  readonly slowdowns?: readonly Slowdown[];
}

/**
 * Compares samples. Only samples of the same graph and the same conditions are compared with each other.
 *
 * @param baseline the algorithm that the others are compared with (default: `default`, or else the first)
 * @param preferred the sample of this algorithm to use as the baseline (default: one with the plain exchange)
 * @throws GossipError `input` if there is no sample, none of the baseline, or too many
 */
export function compare(
  samples: readonly Sample[],
  baseline?: string,
  preferred: Sample | null = null,
): Comparison {
  if (samples.length === 0) throw inputError('there are no finished runs to compare');
  const algorithms = samples.map(({ algorithm: name }) => ({ algorithm: { name } }));
  const chosen = baselineOf(algorithms, baseline);
  const groups = [...Map.groupBy(samples, ({ conditions }) => conditionsKey(conditions)).values()];
  for (const group of groups) refuseMany(group);
  const graphs = groups.map((group) => compareOnGraph(group, chosen, preferred));
  const places = graphs.map((_, index) => index);
  const kinds = Map.groupBy(places, (index) => JSON.stringify(graphs[index].conditions.fields));
  const series = [...kinds.values()]
    .filter((some) => some.length > 1)
    .flatMap((some) => compareOverGraphs(graphs, some) ?? []);
  const slowdowns = findSlowdowns(groups);
  return {
    baseline: baselineName(graphs, chosen),
    graphs,
    series,
    ...(slowdowns.length > 0 && { slowdowns }),
  };
}

function refuseMany(group: readonly Sample[]): void {
  const runs = Math.max(...group.map((sample) => sample.runs.length));
  if (group.length ** 2 * runs <= MOST_WORK) return;
  throw inputError(
    `${group[0].conditions.graph}: too many to compare: ${group.length} combinations of algorithm and parameters, with up to ${runs} runs each. Select some with --algorithm or --simulation`,
  );
}
