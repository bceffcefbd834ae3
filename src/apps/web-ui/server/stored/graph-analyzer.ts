import pLimit from 'p-limit';
import { createCache } from '../../../../base/runtime/cache.ts';
import { workInThread } from '../../../../base/runtime/threads.ts';
import { shareGraph } from '../../../../graph/index.ts';
import type { GraphMeasures, MeasureName } from '../../../../graph/measures/index.ts';
import type { Measurer } from '../../../../simulator/index.ts';
import type { GraphLayout } from '../../../../simulator/pictures/layout.ts';
import { weighResponsively } from '../../../../simulator/run/measures.ts';
import { measureNodes } from '../../../../simulator/run/node-measures.ts';
import type { GraphWork, GraphWorkResult } from './graph-work.ts';
import { tooLarge } from './rpc-errors.ts';

/** A graph to measure. */
type MeasureInput = Pick<GraphWork, 'graph' | 'name' | 'words'>;

/** Computes measures and layouts of graphs, and caches them for all callers. */
export interface GraphAnalyzer {
  /** Returns the positions of nodes, which depend only on the graph. */
  layout(graph: MeasureInput): Promise<GraphLayout>;
  /** Returns the community of each node, as detected with `seed`. */
  communities(graph: MeasureInput, seed: number): Promise<Uint32Array>;
  /**
   * Returns the value of a measure for each node. Throws GossipError `input` if the measure is undefined for the graph
   * or would take too long to compute.
   */
  scores(
    graph: MeasureInput,
    measure: 'betweenness' | 'eigenvector' | 'hubScore',
    seed: number,
    sample: number | null,
  ): Promise<Float64Array>;
  /**
   * Returns measures of the graph as a whole. For large graphs, the values are estimates. The seed determines community
   * detection and sampling.
   */
  whole(graph: MeasureInput, seed: number, only: readonly MeasureName[]): Promise<GraphMeasures>;
  /**
   * Returns a `Measurer` for simulations. `sample` is the number of nodes (pivots) to sample for estimating
   * betweenness, or null to compute betweenness exactly.
   */
  measurer(sample: number | null): Measurer;
}

const MAX_CACHE_BYTES = 64 * 2 ** 20;
/** Matches the names of the whole-graph measures that depend on communities. */
const NEEDS_COMMUNITIES = /^modularity$|Communit(ies|ySize)$/;

/** Creates an analyzer. `work` computes the results that are not cached. */
export function createGraphAnalyzer(work: WorkOnGraph): GraphAnalyzer {
  const known = createCache<GraphWorkResult>({ most: MAX_CACHE_BYTES, sizeOf: estimateBytes });

  function get(
    { graph, name, words }: MeasureInput,
    wanted: GraphWork['wanted'],
    seed: number,
    sample: number | null,
  ): Promise<GraphWorkResult> {
    const key = JSON.stringify([words, wanted, seed, sample]);
    return known.get(key, () => work({ graph, name, words, wanted, seed, sample }));
  }

  const analyzer: GraphAnalyzer = {
    layout: async (graph) => (await get(graph, 'layout', 0, null)).layout!,
    communities: async (graph, seed) => (await get(graph, 'community', seed, null)).communities!,
    async scores(graph, measure, seed, sample) {
      // The only score that depends on the seed is betweenness estimated from a sample. Cache every other score under
      // seed 0, so that all seeds share the entry.
      const isSampled = measure === 'betweenness' && sample !== null;
      const found = await get(graph, measure, isSampled ? seed : 0, isSampled ? sample : null);
      return found[measure]!;
    },
    async whole({ graph, name, words }, seed, only) {
      const key = JSON.stringify([words, 'measures', seed, only]);
      const done = await known.get(key, async () => {
        // The communities are usually cached already, because drawing the graph needs them too.
        const communities = only.some((measure) => NEEDS_COMMUNITIES.test(measure))
          ? await analyzer.communities({ graph, name, words }, seed)
          : undefined;
        const wanted = 'measures';
        return work({ graph, name, words, wanted, seed, sample: null, only, communities });
      });
      return done.measures!;
    },
    measurer: (sample) => ({
      weigh: weighResponsively,
      measure(planned, measures, seed) {
        const { source, words } = planned;
        const graph = { graph: source.graph, name: source.name, words };
        return measureNodes(planned, measures, seed, {
          communities: () => analyzer.communities(graph, seed),
          betweenness: () => analyzer.scores(graph, 'betweenness', seed, sample),
          eigenvector: () => analyzer.scores(graph, 'eigenvector', seed, sample),
          hubScore: () => analyzer.scores(graph, 'hubScore', seed, sample),
          plannedRounds: async () => (await get(graph, 'plannedRounds', seed, null)).plannedRounds!,
        });
      },
    }),
  };
  return analyzer;
}

/** The estimated size of one whole-graph measure with its remarks, in bytes. */
const BYTES_PER_FINDING = 200;

function estimateBytes({ layout, measures, ...ofNodes }: GraphWorkResult): number {
  const arrays = [...Object.values(ofNodes), layout?.x, layout?.y];
  const findings = BYTES_PER_FINDING * (measures?.findings.size ?? 0);
  return arrays.reduce((sum, array) => sum + (array?.byteLength ?? 0), findings);
}

/** Runs a computation on a graph in another thread, so that the server stays responsive. */
export type WorkOnGraph = (work: GraphWork) => Promise<GraphWorkResult>;

/**
 * `atOnce` is the maximum number of concurrent threads, and `waiting` is the maximum number of queued computations.
 * Graphs up to the size `small` (nodes plus edge endpoints) are processed in the main thread, because that is faster
 * than starting a thread.
 */
const LIMITS = { atOnce: 2, waiting: 32, small: 1200 };

/**
 * Creates a function that runs each graph computation in a new thread, by default two at a time. Very small graphs are
 * processed in the main thread. `signal` stops the threads. The function throws ConnectError if the queue is full, and
 * rethrows the errors of `doGraphWork`.
 */
export function createGraphWorker(signal: AbortSignal, limits = LIMITS): WorkOnGraph {
  const enqueue = pLimit(limits.atOnce);
  return async (work) => {
    const { graph } = work;
    if (graph.nodeCount + graph.neighbors.length <= limits.small) {
      const { doGraphWork } = await import('./graph-work.ts');
      return doGraphWork({ ...work, graph: { ...graph, labels: null } });
    }
    if (enqueue.activeCount + enqueue.pendingCount >= limits.atOnce + limits.waiting) {
      throw tooLarge('too many graphs are being measured; try again in a minute');
    }
    return enqueue(() =>
      workInThread<GraphWorkResult>(
        'src/apps/web-ui/server/stored/graph.worker',
        { ...work, graph: { ...shareGraph(graph), labels: null } },
        signal,
      ),
    );
  };
}
