/** Summarizes timed news. The JSON of `gossip cluster --news` has the fields of `NewsAnswer`, so they must stay. */
import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  pairedMeans,
  ratioInterval,
  standardDeviation,
  studentQuantile,
} from '../../../base/statistics/index.ts';
import { type GraphSource, labelOf } from '../../../graph/index.ts';
import type { MeasuredStart, TimedPiece } from '../../../runner/news/measure.ts';
import { hasNews, type Scenario } from '../../../runner/news/scenario.ts';
import type { Parameters } from '../../../strategies/strategy.ts';

/** What was measured and predicted with one algorithm. */
interface TimedAlgorithm {
  readonly algorithm: string;
  readonly parameters: Parameters;
  /** One for each scenario that has news, with its predicted mean, in periods. */
  readonly starts: readonly (MeasuredStart & { readonly predicted: number })[];
}

/** All that `gossip cluster --news` has measured and predicted. */
export interface Timings {
  readonly source: Pick<GraphSource, 'name' | 'graph'>;
  readonly seed: number;
  readonly periodMs: number;
  readonly processes: number;
  readonly scenarios: readonly Scenario[];
  readonly algorithms: readonly TimedAlgorithm[];
}

/** The result of one algorithm. Means are over the starts with news, because the pieces of one start share the clocks' phases. */
export interface NewsRow extends Omit<TimedAlgorithm, 'starts'> {
  /** The mean periods until all agree. */
  readonly periods: number;
  /** Its 95 % confidence interval; null with one start. */
  readonly interval: Interval | null;
  /** The same mean in simulations; null if news got stuck in one. */
  readonly predicted: number | null;
  /**
   * Over the baseline, whose own is null. The intervals of all rows together have 95 % confidence. They are null with
   * under five starts.
   */
  readonly speedUp: { readonly ratio: number; readonly interval: Interval | null } | null;
  /** The share of their turns that the nodes missed, from 0 to 1. */
  readonly missedShare: number;
  /** For each start, its pieces of news. */
  readonly pieces: readonly (readonly TimedPiece[])[];
}

/** The results of all algorithms, and their conditions. */
export interface NewsAnswer extends Pick<Timings, 'seed' | 'periodMs' | 'processes'> {
  readonly graph: string;
  readonly nodes: number;
  /** `default` if it was timed, and otherwise the first algorithm. Null if no start had news. */
  readonly baseline: string | null;
  /** The starts in which no two survivors were neighbors. They have no sources, and no time to measure or predict. */
  readonly isolatedStarts: number;
  /** For each start, the labels of the nodes that were down, of the survivors that they cut off, and of the sources. */
  readonly starts: readonly Readonly<Record<'down' | 'cutOff' | 'sources', readonly string[]>>[];
  /** Empty if no start had news. */
  readonly algorithms: readonly NewsRow[];
}

const LEVEL = 0.05;

/** Computes the means, intervals and speed-ups. */
export function summarizeTimings({
  source: { name, graph },
  scenarios,
  algorithms,
  ...conditions
}: Timings): NewsAnswer {
  const baseline = algorithms.find(({ algorithm }) => algorithm === 'default') ?? algorithms[0];
  const all = [...Array(graph.nodeCount).keys()];
  const toLabels = (nodes: readonly number[]) => nodes.map((node) => labelOf(graph, node));
  const starts = scenarios.map(({ down, reachable, sources }) => {
    const known = new Set([...down, ...reachable]);
    const cutOff = all.filter((node) => !known.has(node));
    return { down: toLabels(down), cutOff: toLabels(cutOff), sources: toLabels(sources) };
  });
  return {
    graph: name,
    nodes: graph.nodeCount,
    ...conditions,
    baseline: algorithms.length > 0 ? baseline.algorithm : null,
    isolatedStarts: scenarios.filter((scenario) => !hasNews(scenario)).length,
    algorithms: algorithms.map((timed) => toRow(timed, baseline, algorithms.length - 1, scenarios)),
    starts,
  };
}

function toRow(
  timed: TimedAlgorithm,
  baseline: TimedAlgorithm,
  comparisons: number,
  scenarios: readonly Scenario[],
): NewsRow {
  const { algorithm, parameters, starts } = timed;
  const withNews = scenarios.filter(hasNews);
  const means = listMeans(timed);
  const predicted = mean(starts.map((start) => start.predicted));
  const missed = mean(starts.map(({ turns }) => turns.missed));
  const taken = mean(starts.map(({ turns }) => turns.taken));
  return {
    algorithm,
    parameters,
    periods: mean(means),
    interval: estimateInterval(means),
    predicted: predicted === Infinity ? null : predicted,
    speedUp: timed === baseline ? null : compare(listMeans(baseline), means, comparisons),
    missedShare: missed === 0 ? 0 : missed / (missed + taken),
    pieces: scenarios.map((scenario) => starts[withNews.indexOf(scenario)]?.pieces ?? []),
  };
}

function listMeans({ starts }: TimedAlgorithm): number[] {
  return starts.map(({ pieces }) => mean(pieces.map(({ periods }) => periods)));
}

/** Unlike `meanInterval`, it accepts as few as two values. The interval is then wide, which shows how little they say. */
function estimateInterval(means: readonly number[]): Interval | null {
  if (means.length < 2) return null;
  const error = standardDeviation(means) / Math.sqrt(means.length);
  const half = studentQuantile(1 - LEVEL / 2, means.length - 1) * error;
  return { low: Math.max(mean(means) - half, 0), high: mean(means) + half };
}

function compare(baseline: readonly number[], own: readonly number[], comparisons: number) {
  const means = pairedMeans(baseline, own);
  const hasInterval = own.length >= MIN_VALUES_FOR_INTERVAL;
  return {
    ratio: means.numerator / means.denominator,
    interval: hasInterval ? ratioInterval(means, LEVEL / comparisons) : null,
  };
}
