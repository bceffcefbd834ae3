import {
  FEWEST_FOR_INTERVAL,
  type Interval,
  mean,
  meanProbability,
  sameRatioProbability,
} from '../../base/statistics/index.ts';
import type { ComparedGraph, ComparedRow } from './compared-graph.ts';
import { levelOf } from './pairs.ts';
import { type Ranks, ranksOf } from './ranks.ts';
import { ratioOverGraphs } from './ratio-over-graphs.ts';

/** The results of one algorithm with its parameters over several graphs, which are a sample of similar graphs. */
export interface SeriesRow
  extends Pick<ComparedRow, 'algorithm' | 'parameters' | 'behavior' | 'knows'> {
  /** Null with fewer than 5 graphs. */
  readonly ranks: Ranks | null;
  readonly isBaseline: boolean;
  /** Geometric mean over graphs of: mean rounds of the baseline / mean rounds of this. */
  readonly ratio: number;
  /** Student's t interval over the log ratios, adjusted for all rows; null with fewer than 5 graphs. */
  readonly interval: Interval | null;
  readonly probability: number | null;
  /** The lowest and the highest ratio on one graph. */
  readonly range: Interval;
  /** Whether the ratios differ significantly between graphs, at DIFFERENCE_LEVEL; null: this cannot be tested. */
  readonly isHeterogeneous: boolean | null;
}

/** All graphs with the same conditions. Each contributes one log ratio of means, so the graphs are the sample. */
export interface ComparedSeries {
  /** Indices of the graphs in the comparison. */
  readonly graphs: readonly number[];
  /** Ordered from fastest to slowest. Only algorithms whose runs converged on every graph are included. */
  readonly rows: readonly SeriesRow[];
  readonly comparisons: number;
}

/**
 * Significance level of the test whether speed-ups differ between graphs. 10 % is usual for tests of heterogeneity,
 * which have little power with few graphs (Cochrane Handbook, 10.10.2).
 */
export const DIFFERENCE_LEVEL = 0.1;

/** Compares the algorithms that have runs on all of these graphs; null if there are fewer than two. */
export function compareOverGraphs(
  tables: readonly ComparedGraph[],
  graphs: readonly number[],
): ComparedSeries | null {
  const found = Map.groupBy(
    graphs.flatMap((graph) => distinct(tables[graph].rows)),
    nameOf,
  );
  const candidates = [...found.values()]
    .filter((rows) => rows.length === graphs.length && rows.every(isCompared))
    .map((rows) => ({ rows, logs: rows.map(({ meanRounds }) => Math.log(meanRounds!)) }))
    .sort((a, b) => mean(a.logs) - mean(b.logs));
  const comparisons = found.size - 1;
  if (
    candidates.length < 2 ||
    !candidates.some(({ rows }) => rows.every((row) => row.isBaseline))
  ) {
    return null;
  }
  const level = levelOf(comparisons);
  const ranks = ranksOf(candidates.length, (one, other) => {
    const logs = candidates[one].logs.map((log, graph) => log - candidates[other].logs[graph]);
    return (meanProbability(logs) ?? 1) < level;
  });
  const rows = candidates.map(({ rows }, index): SeriesRow => {
    const { algorithm, parameters, behavior, knows } = rows[0];
    const isBaseline = rows.every((row) => row.isBaseline);
    const ratios = rows.map(({ contrast }) => contrast?.ratio ?? 1);
    return {
      ...{ algorithm, parameters, behavior, knows, isBaseline },
      ranks: graphs.length < FEWEST_FOR_INTERVAL ? null : ranks[index],
      ...ratioOverGraphs(ratios, comparisons),
      range: { low: Math.min(...ratios), high: Math.max(...ratios) },
      isHeterogeneous: isBaseline ? null : differ(rows),
    };
  });
  return { graphs, rows, comparisons };
}

function differ(rows: readonly ComparedRow[]): boolean | null {
  const means = rows.flatMap(({ contrast }) => contrast?.means ?? []);
  const probability = means.length < rows.length ? null : sameRatioProbability(means);
  return probability === null ? null : probability < DIFFERENCE_LEVEL;
}

function isCompared({ meanRounds, isBaseline, contrast }: ComparedRow): boolean {
  return meanRounds !== null && (isBaseline || contrast !== null);
}

/** Keeps one row per name: the baseline, or else the first seed. */
function distinct(rows: readonly ComparedRow[]): ComparedRow[] {
  const names = Map.groupBy(rows, nameOf);
  return [...names.values()].map((some) => some.find(({ isBaseline }) => isBaseline) ?? some[0]);
}

function nameOf({ algorithm, parameters, behavior }: ComparedRow): string {
  return `${algorithm} ${parameters} ${JSON.stringify(behavior)}`;
}
