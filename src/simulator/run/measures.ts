import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import type { Key } from '../../base/random/index.ts';
import { nextTurn } from '../../base/runtime/next-turn.ts';
import { mustNotBlock } from '../../base/runtime/signals.ts';
import { createTaskThread } from '../../base/runtime/task-thread.ts';
import { type Graph, type GraphSource, shareGraph } from '../../graph/index.ts';
import {
  cachedMeasures,
  estimateBetweennessSeconds,
  type Scores,
} from '../../graph/measures/index.ts';
import { type LoadedStrategy, toCodeOrigin } from '../../strategies/algorithms.ts';
import { BUILTIN_STRATEGIES } from '../../strategies/builtin-strategies.gen.ts';
import type { Measure, Parameters } from '../../strategies/strategy.ts';
import type { NodeData, NodeMeasures } from '../../strategies/view.ts';
import { type Weights, weigh } from '../../strategies/weights.ts';
import { requireScores } from '../networks/unique-scores.ts';
import type { PlannedGraph } from '../plan/index.ts';
import { computeMeasure, type MeasurerTask, type NodeMeasureTask } from './measurer-tasks.ts';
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

/** Computes the measures that strategies need, each once per graph and seed, and the weights that follow from them. */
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
  /** Calls a strategy for all nodes. Throws the errors of `weigh`. */
  weigh(
    graph: Graph,
    algorithm: LoadedStrategy,
    parameters: Parameters,
    data: NodeData,
  ): Promise<Weights>;
}

/** Exact betweenness requires --exact if it would take longer than this many seconds. */
const MAX_SECONDS_WITHOUT_EXACT = 600;
/** The user gets a notice about any computation that is expected to take at least this many seconds. */
const NOTABLE_SECONDS = 5;
/** With fewer edges, built-in code ends before a user would notice that a signal waits. */
const MIN_EDGES_FOR_THREAD = 50_000;

const inThread = createTaskThread<MeasurerTask>('src/simulator/run/measurer.worker');

/** Creates a measurer that caches its results while the graphs are in use. */
export function createMeasurer(options: MeasurerOptions): Measurer {
  const { anew, signal } = options;
  const known = new WeakMap<Graph, Map<string, Promise<unknown>>>();

  function once<T>(graph: Graph, name: string, compute: () => Promise<T>): Promise<T> {
    const graphCache = known.get(graph) ?? new Map();
    known.set(graph, graphCache);
    if (!graphCache.has(name)) graphCache.set(name, compute());
    return graphCache.get(name);
  }

  function compute<T>(graph: Graph, task: NodeMeasureTask): Promise<T> {
    return once(graph, JSON.stringify(task), async () =>
      mustNotBlock() && isLarge(graph)
        ? inThread<T>({ ...task, anew, graph: toSendable(graph) }, signal)
        : (computeMeasure({ ...task, anew, graph }) as T),
    );
  }

  return {
    async measure(planned, measures, seed) {
      const { source } = planned;
      const { graph } = source;
      const findScores = async (name: 'eigenvector' | 'hubScore') =>
        requireScores(source, name, await compute<Scores>(graph, { kind: 'eigenvector' }));
      return measureNodes(planned, measures, seed, {
        communities: (key) => compute(graph, { kind: 'communities', key }),
        betweenness: (key) =>
          once(graph, `betweenness ${options.sample === null ? '' : seed}`, () =>
            measureBetweenness(source, cachedMeasures(graph, options), key, options),
          ),
        eigenvector: () => findScores('eigenvector'),
        hubScore: () => findScores('hubScore'),
        plannedRounds: (key) => compute(graph, { kind: 'plannedRounds', key }),
      });
    },
    weigh: (graph, algorithm, parameters, data) =>
      weighResponsively(graph, algorithm, parameters, data, signal),
  };
}

/** Calls a strategy for all nodes, in another thread if it could keep a signal waiting. */
export async function weighResponsively(
  graph: Graph,
  algorithm: LoadedStrategy,
  parameters: Parameters,
  data: NodeData,
  signal?: AbortSignal,
): Promise<Weights> {
  const { base, sha256, strategy } = algorithm;
  const mayTakeLong = sha256 !== null || (isLarge(graph) && strategy === BUILTIN_STRATEGIES[base]);
  if (mustNotBlock() && mayTakeLong) {
    const task = { graph: toSendable(graph), strategy: toCodeOrigin(algorithm), parameters, data };
    return inThread({ kind: 'weights', ...task }, signal);
  }
  // Lets a signal, or a message that cancels the work, arrive between many short calls.
  await nextTurn();
  return weigh(graph, strategy, parameters, data);
}

function isLarge({ edgeCount }: Graph): boolean {
  return edgeCount >= MIN_EDGES_FOR_THREAD;
}

function toSendable(graph: Graph): Graph {
  return { ...shareGraph(graph), labels: null };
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
