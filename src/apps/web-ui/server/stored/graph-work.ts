import { inputError } from '../../../../base/errors/index.ts';
import type { Graph } from '../../../../graph/index.ts';
import {
  estimateBetweennessSeconds,
  type GraphMeasures,
  type MeasureName,
  measureGraph,
} from '../../../../graph/measures/index.ts';
import type { GraphLayout } from '../../../../simulator/pictures/layout.ts';
import type { Measure, NodeMeasures } from '../../../../strategies/index.ts';

/** A slow computation on a graph. */
export interface GraphWork {
  /** The graph, without labels. */
  readonly graph: Graph;
  /** The name of the graph, for messages. */
  readonly name: string;
  /** The graph's content hash as 32-bit words. Together with the seed, it determines all random draws. */
  readonly words: readonly number[];
  readonly wanted: 'layout' | 'measures' | Measure;
  /** The whole-graph measures to compute. */
  readonly only?: readonly MeasureName[];
  /** The communities already detected with `seed`, if the requested whole-graph measures need them. */
  readonly communities?: Uint32Array;
  /**
   * The seed for detecting communities, for planning a timetable, and for sampling the nodes (pivots) from which
   * measures are estimated. Layouts do not depend on the seed.
   */
  readonly seed: number;
  /** The number of nodes (pivots) to sample for estimating betweenness, or null to compute betweenness exactly. */
  readonly sample: number | null;
}

/** The result of a `GraphWork`. Only the requested field is set. */
export type GraphWorkResult = Omit<NodeMeasures, 'decimals'> & {
  readonly layout?: GraphLayout;
  readonly measures?: GraphMeasures;
};

/** Exact betweenness is refused if it is estimated to take longer than this, because a caller is waiting for it. */
const MAX_SECONDS = 120;
/**
 * In graphs larger than `LARGE_GRAPH_SIZE` (nodes plus edge endpoints), distances are estimated from only
 * `LARGE_GRAPH_PIVOTS` sampled nodes. The command `gossip measure` samples more nodes.
 */
const LARGE_GRAPH_SIZE = 200_000;
const LARGE_GRAPH_PIVOTS = 100;

/**
 * Computes a layout or measures. Modules are imported on demand, because most work runs in a new thread. Loading all
 * modules in that thread would take longer than processing a typical graph.
 *
 * @param maxSeconds the maximum estimated duration of computing betweenness, in seconds
 * @throws GossipError `input` if a measure is undefined for the graph or would take too long
 */
export async function doGraphWork(
  work: GraphWork,
  maxSeconds = MAX_SECONDS,
): Promise<GraphWorkResult> {
  const { graph, name, words, wanted, seed, sample } = work;
  if (wanted === 'layout') {
    const { layOut } = await import('../../../../simulator/pictures/layout.ts');
    return { layout: layOut(graph) };
  }
  if (wanted === 'measures') {
    const isLarge = graph.nodeCount + graph.neighbors.length > LARGE_GRAPH_SIZE;
    const options = { seed, words, communities: work.communities };
    const estimated = isLarge ? { ...options, sample: LARGE_GRAPH_PIVOTS } : options;
    return { measures: await measureGraph(graph, estimated, work.only) };
  }
  if (wanted === 'betweenness' && sample === null) await checkBetweennessDuration(work, maxSeconds);
  const { createMeasurer } = await import('../../../../simulator/run/measures.ts');
  const measurer = createMeasurer({ jobs: 1, exact: true, sample, notice: () => {} });
  const planned = { source: { graph, name }, words, decimals: null, communities: null };
  const { decimals: _, ...measures } = await measurer.measure(planned, [wanted], seed);
  return measures;
}

async function checkBetweennessDuration(
  { graph, name }: GraphWork,
  maxSeconds: number,
): Promise<void> {
  const seconds = estimateBetweennessSeconds(graph, 1);
  if (seconds <= maxSeconds) return;
  const { secondsText } = await import('../../../../simulator/estimate/format.ts');
  throw inputError(
    `computing the betweenness of ${name} would take about ${secondsText(seconds)}: the limit is ${secondsText(maxSeconds)}`,
  );
}
