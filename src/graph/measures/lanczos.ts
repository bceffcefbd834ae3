import type { Graph } from '../graph.ts';

/** How to search for the largest eigenvalue. */
interface LanczosOptions {
  /** The initial vector, with any norm. It is not changed. */
  readonly start: Float64Array;
  /** A unit vector. If given, the search is restricted to vectors orthogonal to it. */
  readonly orthogonalTo?: Float64Array;
  /**
   * Decides whether an approximation is good enough, given the largest eigenvalue found, its residual and the number of
   * steps.
   */
  readonly isEnough: (value: number, residual: number, steps: number) => boolean;
  readonly maximumSteps: number;
}

/** The result of a Lanczos search. */
interface LanczosResult {
  /** The largest eigenvalue found. It approaches the true eigenvalue from below. */
  readonly value: number;
  /** Whether the result met the `isEnough` criterion; false if the maximum number of steps was reached first. */
  readonly isEnough: boolean;
  /** Computes the eigenvector of `value`, with norm 1. This repeats all steps of the search. */
  vector(): Float64Array;
}

/**
 * Finds the largest eigenvalue of the graph's adjacency matrix by the Lanczos method (C. C. Paige: Computational
 * variants of the Lanczos method, 1972). The basis is not stored; the eigenvector is computed by repeating the same
 * steps. Memory use is therefore 4 vectors, regardless of the number of steps.
 */
export function lanczos(graph: Graph, options: LanczosOptions): LanczosResult {
  const { isEnough, maximumSteps } = options;
  const diagonal: number[] = [];
  const offDiagonal: number[] = [];
  const walk = createWalk(graph, options);
  for (let nextCheck = 1; ; ) {
    walk.step();
    diagonal.push(walk.along());
    offDiagonal.push(walk.beside());
    const steps = diagonal.length;
    const ends = offDiagonal[steps - 1] === 0 || steps >= maximumSteps;
    if (steps < nextCheck && !ends) continue;
    nextCheck = Math.ceil(steps * 1.1);
    const { value, vector } = largestEigenpair(diagonal, offDiagonal);
    const residual = offDiagonal[steps - 1] * Math.abs(vector[steps - 1]);
    const enough = offDiagonal[steps - 1] === 0 || isEnough(value, residual, steps);
    if (enough || ends) {
      return { value, isEnough: enough, vector: () => combine(graph, options, vector) };
    }
  }
}

/** Returns the weighted sum of the Lanczos vectors, with norm 1. */
function combine(graph: Graph, options: LanczosOptions, weights: Float64Array): Float64Array {
  const walk = createWalk(graph, options);
  const sum = new Float64Array(graph.nodeCount);
  for (let step = 0; step < weights.length; step++) {
    const vector = walk.vector();
    for (let node = 0; node < sum.length; node++) sum[node] += weights[step] * vector[node];
    if (step + 1 < weights.length) walk.step();
  }
  normalize(sum);
  return sum;
}

function createWalk(graph: Graph, { start, orthogonalTo }: LanczosOptions) {
  let current = start.slice();
  if (orthogonalTo) removeProjection(current, orthogonalTo);
  normalize(current);
  let previous = new Float64Array(graph.nodeCount);
  let product = new Float64Array(graph.nodeCount);
  let along = 0;
  let offDiagonal = 0;
  return {
    vector: () => current,
    along: () => along,
    beside: () => offDiagonal,
    step() {
      multiply(graph, current, product);
      for (let node = 0; node < product.length; node++)
        product[node] -= offDiagonal * previous[node];
      along = dot(product, current);
      for (let node = 0; node < product.length; node++) product[node] -= along * current[node];
      if (orthogonalTo) removeProjection(product, orthogonalTo);
      offDiagonal = normalize(product);
      [previous, current, product] = [current, product, previous];
    },
  };
}

/** Multiplies the graph's adjacency matrix by `vector`, and writes the result to `product`. */
export function multiply(graph: Graph, vector: Float64Array, product: Float64Array): void {
  const { nodeCount, offsets, neighbors } = graph;
  for (let node = 0; node < nodeCount; node++) {
    let sum = 0;
    for (let i = offsets[node], end = offsets[node + 1]; i < end; i++) sum += vector[neighbors[i]];
    product[node] = sum;
  }
}

/** Returns the dot product of two vectors. */
export function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let node = 0; node < a.length; node++) sum += a[node] * b[node];
  return sum;
}

/**
 * Divides the vector by its Euclidean norm and returns the norm. A vector that is 0 except for rounding errors becomes
 * 0.
 */
export function normalize(vector: Float64Array): number {
  const norm = Math.sqrt(dot(vector, vector));
  if (norm < 1e-13) {
    vector.fill(0);
    return 0;
  }
  for (let node = 0; node < vector.length; node++) vector[node] /= norm;
  return norm;
}

function removeProjection(vector: Float64Array, direction: Float64Array): void {
  const part = dot(vector, direction);
  for (let node = 0; node < vector.length; node++) vector[node] -= part * direction[node];
}

/** The largest eigenvalue of a symmetric tridiagonal matrix, and its eigenvector with Euclidean norm 1. */
interface LargestEigenpair {
  readonly value: number;
  readonly vector: Float64Array;
}

/**
 * Finds the largest eigenpair of a symmetric tridiagonal matrix by bisection, then inverse iteration.
 *
 * @param offDiagonal the positive off-diagonal entries: entry i is between rows i and i + 1. An extra entry at the end is
 * ignored
 */
function largestEigenpair(
  diagonal: readonly number[],
  offDiagonal: readonly number[],
): LargestEigenpair {
  const size = diagonal.length;
  const offDiagonalAt = (i: number) => (i < 0 || i + 1 >= size ? 0 : offDiagonal[i]);
  let low = diagonal[0];
  let high = low;
  for (let i = 0; i < size; i++) {
    low = Math.max(low, diagonal[i]);
    high = Math.max(high, diagonal[i] + offDiagonalAt(i - 1) + offDiagonalAt(i));
  }
  // Gershgorin's bound may equal the eigenvalue, but the shift must be above it.
  high += Math.abs(high) * 1e-15 + Number.MIN_VALUE;
  const pivots = new Float64Array(size);
  for (let middle = (low + high) / 2; middle > low && middle < high; middle = (low + high) / 2) {
    if (isAbove(middle, diagonal, offDiagonal, pivots)) high = middle;
    else low = middle;
  }
  isAbove(high, diagonal, offDiagonal, pivots);
  const vector = new Float64Array(size).fill(1);
  for (let iteration = 0; iteration < 3; iteration++) {
    // Solves (high I - T) y = vector with the pivots of its LDL factorization.
    for (let i = 1; i < size; i++)
      vector[i] += (offDiagonalAt(i - 1) / pivots[i - 1]) * vector[i - 1];
    vector[size - 1] /= pivots[size - 1];
    for (let i = size - 2; i >= 0; i--) {
      vector[i] = (vector[i] + offDiagonalAt(i) * vector[i + 1]) / pivots[i];
    }
    let largest = 0;
    for (const entry of vector) largest = Math.max(largest, Math.abs(entry));
    let squares = 0;
    for (let i = 0; i < size; i++) squares += (vector[i] / largest) ** 2;
    const norm = largest * Math.sqrt(squares);
    for (let i = 0; i < size; i++) vector[i] /= norm;
  }
  return { value: high, vector };
}

/**
 * Checks whether the shift is above all eigenvalues of the tridiagonal matrix T. Fills in the pivots of (shift * I -
 * T), which are all positive in that case.
 */
function isAbove(
  shift: number,
  diagonal: readonly number[],
  offDiagonal: readonly number[],
  pivots: Float64Array,
): boolean {
  for (let i = 0; i < diagonal.length; i++) {
    pivots[i] = shift - diagonal[i] - (i === 0 ? 0 : offDiagonal[i - 1] ** 2 / pivots[i - 1]);
    if (!(pivots[i] > 0)) return false;
  }
  return true;
}
