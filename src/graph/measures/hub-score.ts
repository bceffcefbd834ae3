import type { Graph } from '../graph.ts';
import { eigenvector } from './eigenvector.ts';
import type { Scores } from './finding.ts';

/**
 * Computes HITS hub scores (J. Kleinberg: Authoritative sources in a hyperlinked environment, 1999), normalized to sum
 * to 1. On an undirected graph with adjacency matrix A, hub and authority scores both equal the leading eigenvector of
 * A^2, which is normally also the leading eigenvector of A.
 *
 * The exception is when A's leading eigenvector lies on a bipartite connected component. A then has both λ and -λ as
 * eigenvalues, so λ^2 is a repeated eigenvalue of A^2, and the scores are not unique.
 *
 * @param leading the graph's eigenvector centrality, if already known
 */
export function hubScore(graph: Graph, leading: Scores = eigenvector(graph)): Scores {
  if (leading.scores === null) {
    return { scores: null, reason: `hub scores are not unique: ${leading.reason}` };
  }
  if (isComponentBipartite(graph, indexOfLargest(leading.scores))) {
    return {
      scores: null,
      reason:
        'hub scores are not unique: the graph (or the connected component on which the leading eigenvector is nonzero) is bipartite, ' +
        'so the largest eigenvalue of the squared adjacency matrix is repeated',
    };
  }
  const sum = leading.scores.reduce((total, score) => total + score, 0);
  return { scores: leading.scores.map((score) => score / sum), reason: null };
}

function indexOfLargest(scores: Float64Array): number {
  let largest = 0;
  for (let node = 1; node < scores.length; node++) {
    if (scores[node] > scores[largest]) largest = node;
  }
  return largest;
}

function isComponentBipartite(graph: Graph, root: number): boolean {
  const { nodeCount, offsets, neighbors } = graph;
  const side = new Int8Array(nodeCount);
  const queue = new Uint32Array(nodeCount);
  let reached = 0;
  side[root] = 1;
  queue[reached++] = root;
  for (let head = 0; head < reached; head++) {
    const node = queue[head];
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      const neighbor = neighbors[i];
      if (side[neighbor] === side[node]) return false;
      if (side[neighbor] === 0) {
        side[neighbor] = -side[node];
        queue[reached++] = neighbor;
      }
    }
  }
  return true;
}
