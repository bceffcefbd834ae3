import type { Graph } from '../graph.ts';
import type { Scores } from './finding.ts';
import { dot, lanczos, multiply, normalize } from './lanczos.ts';

/** Maximum error of the score vector, which is normalized to a Euclidean norm of 1. */
const TOLERANCE = 1e-6;
/**
 * Maximum number of matrix entries to read while searching for an eigenvalue. Reaching this limit takes minutes. It is
 * reached on graphs whose two largest eigenvalues almost coincide.
 */
const MAXIMUM_WORK = 2e10;

/**
 * Computes eigenvector centrality (P. Bonacich, 1972): the eigenvector for the adjacency matrix's largest eigenvalue,
 * with nonnegative entries and Euclidean norm 1.
 *
 * The eigenvector is unique only if the largest eigenvalue is not repeated. To check this, the second largest
 * eigenvalue is also approximated, until the two can be distinguished. That check has a failure probability of 1e-6 (J.
 * Kuczynski, H. Wozniakowski: Estimating the largest eigenvalue by the power and Lanczos algorithms with a random
 * start, 1992).
 */
export function eigenvector(graph: Graph): Scores {
  const { nodeCount } = graph;
  if (graph.edgeCount === 0) {
    return { scores: null, reason: 'a graph without edges has no eigenvector centrality' };
  }
  const maximumSteps = Math.ceil(MAXIMUM_WORK / (nodeCount + graph.neighbors.length));
  const leading = lanczos(graph, {
    start: new Float64Array(nodeCount).fill(1),
    isEnough: (value, residual) => residual <= 1e-12 * value,
    maximumSteps,
  });
  if (!leading.isEnough) return notConverged(leading.value);
  const scores = leading.vector();
  makePositive(scores);
  polish(graph, scores);
  const image = new Float64Array(nodeCount);
  multiply(graph, scores, image);
  const value = dot(image, scores);
  for (let node = 0; node < nodeCount; node++) image[node] -= value * scores[node];
  const residual = Math.sqrt(dot(image, image));

  if (nodeCount === 2) return { scores, reason: null };
  const confidence = Math.log(1.648 * Math.sqrt(nodeCount) * 1e6);
  const second = lanczos(graph, {
    start: pseudorandomVector(nodeCount),
    orthogonalTo: scores,
    // Stop if the two eigenvalues coincide. Otherwise, stop once enough steps have been taken to be confident that the
    // second eigenvalue is below the midpoint of `found` and the leading eigenvalue.
    isEnough: (found, _, steps) =>
      value - found <= 1e-9 * value ||
      Math.sqrt((value - found) / (4 * value)) * (2 * steps - 1) >= confidence,
    maximumSteps,
  });
  if (!second.isEnough) return notConverged(value);
  const gap = (value - second.value) / 2;
  if (residual > TOLERANCE * gap || gap <= 1e-9 * value) {
    return {
      scores: null,
      reason:
        `the largest eigenvalue of the adjacency matrix, ${value.toPrecision(6)}, is not simple (or too close ` +
        'to the second one), so the leading eigenvector is not unique',
    };
  }
  return { scores, reason: null };
}

function notConverged(value: number): Scores {
  return {
    scores: null,
    reason:
      `the largest eigenvalue of the adjacency matrix, about ${value.toPrecision(6)}, is too close to the ` +
      'second one to distinguish them in reasonable time',
  };
}

/**
 * Negates the vector if its sum is negative, and sets entries at the level of rounding errors to 0. This is valid
 * because the leading eigenvector of a nonnegative matrix is nonnegative.
 */
function makePositive(vector: Float64Array): void {
  let sum = 0;
  let largest = 0;
  for (const entry of vector) {
    sum += entry;
    largest = Math.max(largest, Math.abs(entry));
  }
  for (let node = 0; node < vector.length; node++) {
    const entry = sum < 0 ? -vector[node] : vector[node];
    vector[node] = entry > 1e-12 * largest ? entry : 0;
  }
}

/**
 * Refines the eigenvector by power iteration with A + I, where A is the adjacency matrix. Peripheral nodes can have
 * entries smaller than the rounding errors of the large entries. This step gives those small entries the same relative
 * accuracy as the large entries. Nodes in other connected components keep their entries of 0.
 */
function polish(graph: Graph, vector: Float64Array): void {
  const product = new Float64Array(vector.length);
  for (let step = 0, change = 1; step < 200 && change > 1e-10; step++) {
    multiply(graph, vector, product);
    for (let node = 0; node < vector.length; node++) product[node] += vector[node];
    normalize(product);
    change = 0;
    for (let node = 0; node < vector.length; node++) {
      if (product[node] > 0) change = Math.max(change, Math.abs(1 - vector[node] / product[node]));
      vector[node] = product[node];
    }
  }
}

/**
 * Returns a deterministic pseudorandom vector with entries in (-1, 1), from Knuth's multiplicative hash of the node
 * index.
 */
function pseudorandomVector(nodeCount: number): Float64Array {
  const vector = new Float64Array(nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    let hash = Math.imul(node + 1, 2654435761);
    hash = Math.imul(hash ^ (hash >>> 15), 2246822519);
    vector[node] = ((hash ^ (hash >>> 13)) | 0) / 2 ** 31;
  }
  return vector;
}
