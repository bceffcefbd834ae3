import { degreeOf, type Graph } from '../graph.ts';
import { multiply } from './lanczos.ts';

const DAMPING = 0.85;
/**
 * The iteration stops when the absolute changes of all ranks in one step sum to less than this value. After each step,
 * that sum is at most `DAMPING` times its previous value.
 */
const TOLERANCE = 1e-13;

/**
 * Computes the PageRank of each node: how often a random walk visits it. The walk continues to a random neighbor with
 * probability 0.85. Otherwise, or if there is no neighbor, it jumps to a uniformly random node (S. Brin, L. Page: The
 * anatomy of a large-scale hypertextual Web search engine, 1998). The ranks sum to 1.
 */
export function pageRank(graph: Graph): Float64Array {
  const { nodeCount } = graph;
  const ranks = new Float64Array(nodeCount).fill(1 / nodeCount);
  const shares = new Float64Array(nodeCount);
  const received = new Float64Array(nodeCount);
  for (let change = 1; change > TOLERANCE; ) {
    let stranded = 0;
    for (let node = 0; node < nodeCount; node++) {
      const degree = degreeOf(graph, node);
      shares[node] = ranks[node] / Math.max(1, degree);
      if (degree === 0) stranded += ranks[node];
    }
    multiply(graph, shares, received);
    const anywhere = (1 - DAMPING + DAMPING * stranded) / nodeCount;
    change = 0;
    for (let node = 0; node < nodeCount; node++) {
      const rank = anywhere + DAMPING * received[node];
      change += Math.abs(rank - ranks[node]);
      ranks[node] = rank;
    }
  }
  return ranks;
}
