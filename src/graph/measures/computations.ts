import { deriveStreamKey, Purpose } from '../../base/random/index.ts';
import { wordsOfHash } from '../../base/random/seeds.ts';
import { components } from '../components.ts';
import { contentHash } from '../content-hash.ts';
import { degreeOf, type Graph } from '../graph.ts';
import type { SumOptions } from './betweenness/betweenness-sum.ts';
import { cachedMeasures } from './cache/cache.ts';
import { neighborDegrees, richClub } from './degrees.ts';
import { diameter } from './distances.ts';
import type { Scores } from './finding.ts';
import { hubScore } from './hub-score.ts';
import { pageRank } from './page-rank.ts';
import { powerLaw } from './power-law.ts';
import { clustering, countTriangles } from './triangles.ts';

/** How to measure a graph. */
export interface GraphMeasureOptions extends SumOptions {
  /** Seed for the Louvain partition and for samples. A run with this seed uses the same partition. */
  readonly seed: number;
  /** Whether to compute all measures exactly, even those that are slow on this graph. */
  readonly exact?: boolean;
  /** Estimate distances and betweenness from a sample of this many nodes (at least 2), even on a small graph. */
  readonly sample?: number;
  /**
   * The graph's content hash as 32-bit words (see `wordsOfHash`), if already known. It must be given if the graph's
   * labels have been removed, because the hash cannot be recomputed without the labels.
   */
  readonly words?: readonly number[];
  /** The community of each node in the Louvain partition, if known. */
  readonly communities?: Uint32Array;
}

/**
 * The maximum work for exact results, measured as nodes * (nodes + 2 * edges). For example, 10,000 nodes with 20,000
 * edges reach this limit and take a few seconds. On larger graphs, distances and betweenness are estimated from a
 * sample of nodes. The sample size is chosen so that the estimate needs about this much work, but it stays between
 * `MIN_PIVOTS` and `MAX_PIVOTS`.
 */
const EXACT_WORK = 5e8;
const MIN_PIVOTS = 100;
const MAX_PIVOTS = 1000;

/** The intermediate results that several measures share. Each is computed on first use, then reused. */
export type Computations = ReturnType<typeof createComputations>;

/** Prepares the computations for a graph. Nothing is computed until it is used. */
export function createComputations(graph: Graph, options: GraphMeasureOptions) {
  const { nodeCount, neighbors } = graph;
  const affordable = Math.floor(EXACT_WORK / (nodeCount + neighbors.length));
  const isSmall = nodeCount <= affordable;
  const isExactRequested = options.exact === true;
  const isExact = isExactRequested || isSmall;
  const defaultPivots = isExact
    ? nodeCount
    : Math.min(MAX_PIVOTS, Math.max(MIN_PIVOTS, affordable));
  const pivots = Math.min(nodeCount, options.sample ?? defaultPivots);
  const graphWords = once(() => options.words ?? wordsOfHash(contentHash(graph)));
  const keyFor = (purpose: number) =>
    deriveStreamKey({ seed: options.seed, graphWords: graphWords() }, purpose);
  const cached = cachedMeasures(graph);
  const sample = once(() => ({ count: pivots, key: keyFor(Purpose.pivot) }));

  const componentCount = once(() => components(graph).count);
  /** Returns the scores if the graph is connected, and otherwise the reason why they are undefined. */
  const ifConnected = (scores: () => Float64Array): Scores =>
    componentCount() === 1
      ? { scores: scores(), reason: null }
      : {
          scores: null,
          reason: `distances are infinite, because the graph has ${componentCount()} connected components`,
        };
  const distances = once(() => cached.distances(sample()));
  const leading = once(() => cached.eigenvector());
  const triangles = once(() => countTriangles(graph));

  return {
    graph,
    /** Whether exact results were explicitly requested, even for slow measures. */
    isAsked: isExactRequested,
    /** Whether everything is computed exactly, because the graph is small or exact results were requested. */
    isExact,
    /** Number of source nodes (pivots) from which distances and betweenness are computed. */
    pivots,
    partCount: componentCount,
    degrees: once(() => Float64Array.from({ length: nodeCount }, (_, i) => degreeOf(graph, i))),
    neighborDegrees: once(() => neighborDegrees(graph)),
    richClub: once(() => richClub(graph)),
    powerLaw: once(() => powerLaw(graph)),
    triangles,
    clustering: once(() => clustering(graph, triangles())),
    /**
     * `pathLengths`, `eccentricities`, `closeness` and `innerNodes` have one score per pivot (sampled source node), not
     * per node.
     */
    pathLengths: once(() =>
      ifConnected(() => distances().sums.map((sum) => sum / Math.max(1, nodeCount - 1))),
    ),
    eccentricities: once(() => ifConnected(() => distances().eccentricities)),
    closeness: once(() => {
      const { sums, reached } = distances();
      // The closeness within the node's connected component, multiplied by the share of the other nodes that are in
      // that component (Wasserman, Faust: Social network analysis, 1994).
      return sums.map((sum, i) =>
        sum === 0 ? 0 : reached[i] ** 2 / sum / Math.max(1, nodeCount - 1),
      );
    }),
    /**
     * Per pivot: a score whose mean equals the mean betweenness. It needs only distances, because a shortest path with
     * k edges passes through k - 1 other nodes, and so adds k - 1 to the total betweenness.
     */
    innerNodes: once(() => {
      const { sums, reached } = distances();
      const pairs = Math.max(1, (nodeCount - 1) * (nodeCount - 2));
      return sums.map((sum, i) => (sum - reached[i]) / pairs);
    }),
    diameter: once(() => diameter(graph, isExact ? nodeCount : pivots)),
    betweenness: once(() => cached.betweenness({ ...options, sample: sample() })),
    eigenvector: leading,
    hubScores: once(() => hubScore(graph, leading())),
    pageRank: once(() => pageRank(graph)),
    communities: once(() => options.communities ?? cached.communities(keyFor(Purpose.community))),
  };
}

function once<T>(compute: () => T): () => T {
  let known: { readonly value: T } | undefined;
  return () => {
    known ??= { value: compute() };
    return known.value;
  };
}
