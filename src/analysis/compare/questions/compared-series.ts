import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  meanProbability,
  sameRatioProbability,
} from '../../../base/statistics/index.ts';
import { type Combination, combinationKey } from '../data/combination.ts';
import { bonferroniLevel, computeRanks, type Ranks, ratioOverGraphs } from '../data/contrast.ts';
import { kindOf } from '../data/kinds/index.ts';
import type { Sample } from '../data/samples.ts';
import type { GroupMember, SampleGroup } from './groups.ts';

/**
 * The results of one algorithm and its parameters across several graphs. The graphs are treated as a random sample from
 * a population of similar graphs.
 */
export interface SeriesRow extends Combination, Pick<Sample, 'knows'> {
  /** The range of possible ranks. Null if there are fewer than 5 graphs. */
  readonly ranks: Ranks | null;
  readonly isBaseline: boolean;
  /**
   * The geometric mean of the per-graph ratios to the baseline. A value above 1 means that this row is better than the
   * baseline.
   */
  readonly ratio: number;
  /**
   * The 95 % confidence interval of `ratio` (Student's t on the log ratios), corrected for multiple comparisons. Null
   * if there are fewer than 5 graphs.
   */
  readonly interval: Interval | null;
  readonly probability: number | null;
  /** The ratio on each graph of the series. */
  readonly ratios: readonly number[];
  /** The mean rounds, or the mean time, on each graph of the series, with their 95 % confidence intervals. */
  readonly means: readonly { readonly value: number | null; readonly interval: Interval | null }[];
  /** The lowest and the highest of the per-graph ratios. */
  readonly range: Interval;
  /** Whether the ratios differ significantly between graphs, at `DIFFERENCE_LEVEL`. Null if this cannot be tested. */
  readonly isHeterogeneous: boolean | null;
}

/**
 * A comparison across all graphs that were simulated under the same conditions. Each graph counts as one observation:
 * the logarithm of the ratio of means on that graph.
 */
export interface ComparedSeries {
  /** Indices of the graphs in the comparison. */
  readonly graphs: readonly number[];
  /** From best to worst. Only algorithms with a mean on every graph are included. */
  readonly rows: readonly SeriesRow[];
  readonly comparisons: number;
}

/**
 * Significance level for testing whether speed-ups differ between graphs. 10 % is customary for heterogeneity tests,
 * which have little power with few graphs (Cochrane Handbook, 10.10.2).
 */
export const DIFFERENCE_LEVEL = 0.1;

/**
 * Compares the algorithms that have runs in every group listed in `graphs`. Returns null if there are fewer than two
 * such algorithms.
 */
export function compareOverGraphs(
  groups: readonly SampleGroup[],
  graphs: readonly number[],
): ComparedSeries | null {
  const subset = graphs.map((graph) => groups[graph]);
  const sign = subset[0].outcome.lessIsBetter ? 1 : -1;
  const candidates = [...Map.groupBy(subset.flatMap(onePerCombination), keyOf).values()]
    .filter(
      (members) => members.length === graphs.length && members.every(({ contrast }) => contrast),
    )
    .map((members) => ({ members, means: members.map((member) => member.mean!) }))
    .sort((a, b) => sign * (mean(a.means.map(Math.log)) - mean(b.means.map(Math.log))));
  if (candidates.length < 2 || !candidates.some(({ members }) => members.every(isBaselineMember)))
    return null;
  const comparisons = comparisonsOver(subset);
  const ranks = computeRanks(candidates.length, (first, other) =>
    differsOverGraphs(
      candidates[first].means,
      candidates[other].means,
      bonferroniLevel(comparisons),
    ),
  );
  const shown = (subset[0].main ? subset[0].outcome : kindOf(subset[0].members[0].sample).rankedBy)
    .name;
  const rows = candidates.map(({ members }, index): SeriesRow => {
    const { algorithm, parameters, behavior, settings, knows, name } = members[0].sample;
    const isBaseline = members.every(isBaselineMember);
    const contrasts = members.map((member) => (isBaselineMember(member) ? null : member.contrast));
    const ratios = contrasts.map((contrast) => contrast?.ratio ?? 1);
    const means = contrasts.flatMap((contrast) => contrast?.means ?? []);
    const probability = means.length < members.length ? null : sameRatioProbability(means);
    return {
      algorithm,
      parameters,
      behavior,
      settings,
      knows,
      isBaseline,
      ratios,
      ...(name !== undefined && { name }),
      means: members.map(({ summary }) => {
        const { mean: value, interval } = summary.outcomes?.[shown] ?? {
          mean: summary.meanRounds,
          interval: summary.interval,
        };
        return { value, interval };
      }),
      ranks: graphs.length < MIN_VALUES_FOR_INTERVAL ? null : ranks[index],
      ...ratioOverGraphs(ratios, comparisons),
      range: { low: Math.min(...ratios), high: Math.max(...ratios) },
      isHeterogeneous: probability === null ? null : probability < DIFFERENCE_LEVEL,
    };
  });
  return { graphs, rows, comparisons };
}

/** Tests whether two rows differ, from their means or speed-ups on each graph (Student's t on the log ratios). */
export function differsOverGraphs(
  first: readonly number[],
  other: readonly number[],
  level: number,
): boolean {
  const logs = first.map((value, graph) => Math.log(value) - Math.log(other[graph]));
  return (meanProbability(logs) ?? 1) < level;
}

/** Partitions the group indices into series. The groups of a series have the same conditions, except for the graph. */
export function groupIntoSeries(groups: readonly SampleGroup[]): number[][] {
  return [
    ...Map.groupBy(groups.keys(), (index) =>
      JSON.stringify(groups[index].conditions.fields),
    ).values(),
  ];
}

/** Returns the number of comparisons in a series of graphs, for use in the Bonferroni correction. */
export function comparisonsOver(groups: readonly SampleGroup[]): number {
  return new Set(groups.flatMap(({ members }) => members.map(keyOf))).size - 1;
}

function isBaselineMember({ sample, baseline }: GroupMember): boolean {
  return sample === baseline;
}

/**
 * Returns one member for each combination. If a combination ran several times, picks the baseline member, or else the
 * member with the lowest seed. Picking the best result instead would bias the comparison.
 */
function onePerCombination({ members }: SampleGroup): GroupMember[] {
  const order = (a: GroupMember, b: GroupMember) =>
    Number(isBaselineMember(b)) - Number(isBaselineMember(a)) ||
    (a.sample.seed ?? 0) - (b.sample.seed ?? 0) ||
    b.sample.runs.length - a.sample.runs.length;
  return [...Map.groupBy(members, keyOf).values()].map((subset) => subset.toSorted(order)[0]);
}

function keyOf({ sample }: GroupMember): string {
  return combinationKey(sample);
}
