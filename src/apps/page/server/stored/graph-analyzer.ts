import pLimit from 'p-limit';
import { createCache } from '../../../../base/runtime/cache.ts';
import { workInThread } from '../../../../base/runtime/threads.ts';
import { shareGraph } from '../../../../graph/index.ts';
import type { GraphMeasures, MeasureName } from '../../../../graph/measures/index.ts';
import type { Measurer } from '../../../../simulation/index.ts';
import type { GraphLayout } from '../../../../simulation/pictures/layout.ts';
import type { GraphWork, GraphWorkDone } from './graph-work.ts';
import { tooLarge } from './refusals.ts';

/** A graph to measure. */
type Measured = Pick<GraphWork, 'graph' | 'name' | 'words'>;

/** Measures and layouts of graphs, cached for all callers. */
export interface GraphAnalyzer {
  /** Returns the positions of nodes, which depend only on the graph. */
  layout(graph: Measured): Promise<GraphLayout>;
  /** Returns the communities for a seed, by node. */
  communities(graph: Measured, seed: number): Promise<Uint32Array>;
  /** Returns a measure by node. Throws GossipError `input` if it is undefined for the graph or would take too long. */
  scores(
    graph: Measured,
    measure: 'betweenness' | 'eigenvector' | 'hubScore',
    seed: number,
    sample: number | null,
  ): Promise<Float64Array>;
  /** Returns measures of the whole graph. Large graphs are estimated. The seed determines communities and samples. */
  whole(graph: Measured, seed: number, only: readonly MeasureName[]): Promise<GraphMeasures>;
  /** Returns a measurer for simulations; `sample` is the number of pivots for betweenness, null: exact. */
  measurer(sample: number | null): Measurer;
}

/** Size of the cache, in bytes. */
const MOST_CACHED = 64 * 2 ** 20;
/** Measures of whole graphs that need communities. */
const OF_COMMUNITIES = /^modularity$|Communit(ies|ySize)$/;

/** Creates the cache; `work` computes missing values. */
export function createGraphAnalyzer(work: WorkOnGraph): GraphAnalyzer {
  const known = createCache<GraphWorkDone>({ most: MOST_CACHED, weigh: bytesOf });

  function get(
    { graph, name, words }: Measured,
    wanted: GraphWork['wanted'],
    seed: number,
    sample: number | null,
  ): Promise<GraphWorkDone> {
    const key = JSON.stringify([words, wanted, seed, sample]);
    return known.get(key, () => work({ graph, name, words, wanted, seed, sample }));
  }

  const analyzer: GraphAnalyzer = {
    layout: async (graph) => (await get(graph, 'layout', 0, null)).layout!,
    communities: async (graph, seed) => (await get(graph, 'community', seed, null)).communities!,
    async scores(graph, measure, seed, sample) {
      // Only estimates depend on the seed.
      const isDrawn = measure === 'betweenness' && sample !== null;
      const found = await get(graph, measure, isDrawn ? seed : 0, isDrawn ? sample : null);
      return found[measure]!;
    },
    async whole({ graph, name, words }, seed, only) {
      const key = JSON.stringify([words, 'measures', seed, only]);
      const done = await known.get(key, async () => {
        // Usually cached, since drawing the graph needs them too.
        const communities = only.some((measure) => OF_COMMUNITIES.test(measure))
          ? await analyzer.communities({ graph, name, words }, seed)
          : undefined;
        const wanted = 'measures';
        return work({ graph, name, words, wanted, seed, sample: null, only, communities });
      });
      return done.measures!;
    },
    measurer: (sample) => ({
      async measure({ source, words, decimals }, measures, seed) {
        const graph = { graph: source.graph, name: source.name, words };
        const found: Promise<object>[] = [];
        if (measures.some((measure) => /^community|^sameCommunity/.test(measure))) {
          found.push(analyzer.communities(graph, seed).then((communities) => ({ communities })));
        }
        for (const measure of ['betweenness', 'eigenvector', 'hubScore'] as const) {
          if (!measures.includes(measure)) continue;
          const scores = analyzer.scores(graph, measure, seed, sample);
          found.push(scores.then((values) => ({ [measure]: values })));
        }
        return Object.assign({ decimals }, ...(await Promise.all(found)));
      },
    }),
  };
  return analyzer;
}

/** Estimated size of a measure of a whole graph, with its remarks. */
const BYTES_A_FINDING = 200;

function bytesOf({ layout, measures, ...ofNodes }: GraphWorkDone): number {
  const arrays = [...Object.values(ofNodes), layout?.x, layout?.y];
  const findings = BYTES_A_FINDING * (measures?.findings.size ?? 0);
  return arrays.reduce((sum, array) => sum + (array?.byteLength ?? 0), findings);
}

/** Runs a computation on a graph in another thread, so that the server stays responsive. */
export type WorkOnGraph = (work: GraphWork) => Promise<GraphWorkDone>;

/**
 * The number of threads, the length of their queue, and the size (nodes and edge ends) up to which drawing and measuring
 * a graph is faster than starting a thread.
 */
const LIMITS = { atOnce: 2, waiting: 32, small: 1200 };

/**
 * Creates the worker. It starts a thread for each computation except the smallest, two at a time; `signal` stops them.
 * Calls throw ConnectError if the queue is full, and the errors of doGraphWork.
 */
export function createGraphWorker(signal: AbortSignal, limits = LIMITS): WorkOnGraph {
  const inTurn = pLimit(limits.atOnce);
  return async (work) => {
    const { graph } = work;
    if (graph.nodeCount + graph.neighbors.length <= limits.small) {
      const { doGraphWork } = await import('./graph-work.ts');
      return doGraphWork({ ...work, graph: { ...graph, labels: null } });
    }
    if (inTurn.activeCount + inTurn.pendingCount >= limits.atOnce + limits.waiting) {
      throw tooLarge('too many graphs are being measured; try again in a minute');
    }
    return inTurn(() =>
      workInThread<GraphWorkDone>(
        'src/apps/page/server/stored/graph.worker',
        { ...work, graph: { ...shareGraph(graph), labels: null } },
        signal,
      ),
    );
  };
}
