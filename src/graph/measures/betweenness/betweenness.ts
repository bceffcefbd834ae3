import { GossipError, inputError } from '../../../base/errors/index.ts';
import { studentQuantile } from '../../../base/statistics/index.ts';
import type { Graph } from '../../graph.ts';
import { allNodes, drawPivots } from '../pivots.ts';
import {
  type DependencySums,
  type SumInThreads,
  type SumOptions,
  sumDependencies,
} from './betweenness-sum.ts';

/** How to compute betweenness. */
export interface BetweennessOptions extends SumOptions {
  /**
   * If set, betweenness is estimated from `count` randomly sampled source nodes (pivots) instead of being computed from
   * all nodes. `draw` returns random numbers in [0, 1).
   */
  readonly sample?: { readonly count: number; readonly draw: () => number };
}

/** The betweenness of all nodes, with bounds on the sampling error. */
export interface Betweenness {
  /**
   * The betweenness of each node. For each pair of other nodes, take the share of their shortest paths that pass
   * through this node. The score is the sum of these shares times 2/((n-1)(n-2)).
   */
  readonly scores: Float64Array;
  /** With 95 % probability, no node's error exceeds this bound; 0 if the result is exact. */
  readonly errorBound: number;
  /**
   * With 95 % probability, the root mean square of all nodes' errors does not exceed this bound; 0 if the result is
   * exact.
   */
  readonly meanError: number;
}

/**
 * Computes betweenness centrality, normalized as in networkx for undirected graphs. If there are fewer than 3 nodes,
 * all scores are 0.
 *
 * Without `options.sample`, the result is exact (Brandes 2001). Otherwise it is estimated from source nodes (pivots)
 * that are drawn uniformly without replacement (U. Brandes, C. Pich: Centrality estimation in large networks, 2007).
 *
 * The error bound of an estimate is n/(n-1) * sqrt(ln(2n / 0.05) / (2 * pivots)). This Hoeffding bound holds for all
 * nodes simultaneously (D. Eppstein, J. Wang: Fast approximation of centrality, 2004).
 *
 * @param sumInThreads see `sumDependencies`
 * @throws GossipError if the sample size is not a positive integer, or if the number of shortest paths between two
 * nodes overflows a double. If the signal is aborted, throws its reason
 */
export async function betweenness(
  graph: Graph,
  options: BetweennessOptions = {},
  sumInThreads?: SumInThreads,
): Promise<Betweenness> {
  const { nodeCount } = graph;
  const { sample } = options;
  if (sample && !(Number.isInteger(sample.count) && sample.count > 0)) {
    throw inputError(`the number of pivots must be a positive integer, not ${sample.count}`);
  }
  if (nodeCount < 3) return { scores: new Float64Array(nodeCount), errorBound: 0, meanError: 0 };
  const isExact = sample === undefined || sample.count >= nodeCount;
  const sources = isExact ? allNodes(nodeCount) : drawPivots(nodeCount, sample.count, sample.draw);
  const work = { offsets: graph.offsets, neighbors: graph.neighbors, sources };
  const sums = await sumDependencies(work, options, sumInThreads);
  const scores = sums.total;
  if (Number.isNaN(scores[0])) {
    throw new GossipError(
      'failed',
      'betweenness cannot be computed: two nodes of this graph have more than 10^308 shortest paths between them',
    );
  }
  const scale = nodeCount / sources.length / ((nodeCount - 1) * (nodeCount - 2));
  const deviation = isExact ? 0 : estimateTotalError(sums);
  for (let node = 0; node < nodeCount; node++) scores[node] *= scale;
  if (isExact) return { scores, errorBound: 0, meanError: 0 };
  const errorBound =
    (nodeCount / (nodeCount - 1)) *
    Math.sqrt(Math.log((2 * nodeCount) / 0.05) / (2 * sources.length));
  const meanError = Math.min(errorBound, (scale * deviation) / Math.sqrt(nodeCount));
  return { scores, errorBound, meanError };
}

/**
 * Returns a 95 % upper confidence bound on the Euclidean norm of the sampling error in `total`. The bound is based on
 * the variance between chunks of source nodes, and uses a Student's t quantile. The bound is exact if the error vector
 * varies along only one direction, and conservative if that vector varies along many directions.
 */
function estimateTotalError({ total, chunks, squares }: DependencySums): number {
  if (chunks < 2) return Number.POSITIVE_INFINITY;
  const ofMean = total.reduce((sum, value) => sum + value * value, 0) / chunks;
  const variance = Math.max(0, squares - ofMean) * (chunks / (chunks - 1));
  return studentQuantile(0.975, chunks - 1) * Math.sqrt(variance);
}
