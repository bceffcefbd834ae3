import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import type { Key } from '../../base/random/index.ts';
import { withDefaultSignals } from '../../base/runtime/index.ts';
import type { Graph, GraphSource } from '../../graph/index.ts';
import {
  cachedMeasures,
  estimateBetweennessSeconds,
  type Scores,
} from '../../graph/measures/index.ts';
import { planTimetable } from '../../graph/measures/timetable.ts';
import type { Measure } from '../../strategies/index.ts';
import type { NodeMeasures } from '../../strategies/view.ts';
import { requireScores } from '../networks/unique-scores.ts';
import type { PlannedGraph } from '../plan/index.ts';
import { estimateNotice, measureNodes } from './node-measures.ts';

/** Options for computing graph measures and reporting notices. */
export interface MeasurerOptions {
  /** The number of worker threads. */
  readonly jobs: number;
  /** Compute exact betweenness even if it takes long. */
  readonly exact: boolean;
  /** The number of sampled source nodes (pivots) from which to estimate betweenness; null to compute it exactly. */
  readonly sample: number | null;
  /** Ignore results that an earlier command cached. */
  readonly anew?: boolean;
  readonly signal?: AbortSignal;
  /** Called with a sentence about a long computation or about the precision of an estimate. */
  readonly notice: (text: Message) => void;
}

/** The parts of a planned graph that measuring needs. */
export interface MeasurableGraph extends Pick<PlannedGraph, 'words' | 'decimals' | 'communities'> {
  readonly source: Pick<GraphSource, 'name' | 'graph'>;
}

/** Computes the measures that strategies need, each once per graph and seed. */
export interface Measurer {
  /**
   * Returns the requested measures for all nodes of a graph.
   *
   * @throws GossipError `input` if a measure is not defined on the graph or would take too long
   */
  measure(
    graph: MeasurableGraph,
    measures: readonly Measure[],
    seed: number,
  ): Promise<NodeMeasures>;
}

/** Exact betweenness requires --exact if it would take longer than this many seconds. */
const MAX_SECONDS_WITHOUT_EXACT = 600;
/** The user gets a notice about any computation that is expected to take at least this many seconds. */
const NOTABLE_SECONDS = 5;

/** Creates a measurer that caches its results while the graphs are in use. */
export function createMeasurer(options: MeasurerOptions): Measurer {
  const known = new WeakMap<Graph, Map<string, Promise<Uint32Array | Float64Array>>>();

  function once<T extends Uint32Array | Float64Array>(
    graph: Graph,
    name: string,
    compute: () => Promise<T>,
  ): Promise<T> {
    const graphCache = known.get(graph) ?? new Map();
    known.set(graph, graphCache);
    if (!graphCache.has(name)) graphCache.set(name, compute());
    return graphCache.get(name);
  }

  return {
    async measure(planned, measures, seed) {
      const { source } = planned;
      const { graph } = source;
      const cached = cachedMeasures(graph, options);
      const busy = <T extends Uint32Array | Float64Array>(what: string, compute: () => T) =>
        once(graph, what, () => withDefaultSignals(compute));
      return measureNodes(planned, measures, seed, {
        communities: (key) => busy(`communities ${seed}`, () => cached.communities(key)),
        betweenness: (key) =>
          once(graph, `betweenness ${options.sample === null ? '' : seed}`, () =>
            measureBetweenness(source, cached, key, options),
          ),
        eigenvector: () =>
          busy('eigenvector', () => requireScores(source, 'eigenvector', cached.eigenvector())),
        hubScore: () =>
          busy('hubScore', () => requireScores(source, 'hubScore', cached.eigenvector())),
        plannedRounds: (key) => busy(`plannedRounds ${seed}`, () => planTimetable(graph, key)),
      });
    },
  };
}

/** Computes eigenvector centralities for the planner, in the disk cache where the runs will find them. */
export function cachedEigenvector(graph: Graph): Scores {
  return cachedMeasures(graph).eigenvector();
}

/**
 * Reports the estimated time to compute a graph's exact betweenness, if that time is long enough to notice.
 *
 * @param estimate estimates the seconds from the graph and the number of worker threads
 * @throws GossipError `input` if the computation would take over ten minutes and `exact` is not set
 */
export function announceBetweenness(
  { graph, name }: MeasurableGraph['source'],
  { jobs, exact, anew, notice }: Pick<MeasurerOptions, 'jobs' | 'exact' | 'anew' | 'notice'>,
  estimate = estimateBetweennessSeconds,
): void {
  const seconds = estimate(graph, jobs, anew);
  if (seconds > MAX_SECONDS_WITHOUT_EXACT && !exact) {
    throw inputError(
      msg`${name}: exact betweenness of ${graph.nodeCount} nodes would take about ${duration(seconds)}; pass ${setting('exact')} to compute it anyway, or ${setting({ sample: 1000 })} to estimate it from that many nodes`,
    );
  }
  if (seconds >= NOTABLE_SECONDS)
    notice(`${name}: computing betweenness takes about ${duration(seconds)}`);
}

async function measureBetweenness(
  source: MeasurableGraph['source'],
  cached: ReturnType<typeof cachedMeasures>,
  key: Key,
  options: MeasurerOptions,
): Promise<Float64Array> {
  const { jobs, sample, signal, notice } = options;
  if (sample !== null) {
    const { scores, errorBound } = await cached.betweenness({
      jobs,
      signal,
      sample: { count: sample, key },
    });
    notice(estimateNotice(source, sample, errorBound));
    return scores;
  }
  announceBetweenness(source, options);
  return (await cached.betweenness({ jobs, signal })).scores;
}

function duration(seconds: number): string {
  if (seconds < 100) return `${Math.ceil(seconds)} s`;
  return seconds < 5400 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
}
