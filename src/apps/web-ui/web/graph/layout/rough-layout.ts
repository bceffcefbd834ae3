import type { GraphLayout } from '../../../../../simulator/pictures/layout.ts';
import { computeDegrees } from '../geometry.ts';

interface Edges {
  readonly sources: ArrayLike<number>;
  readonly targets: ArrayLike<number>;
}

const PIVOTS = 16;
const ITERATIONS = 100;
/** The golden angle. Placing consecutive points of a spiral this far apart fills a disk evenly. */
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

/**
 * Computes a rough layout from each node's distances to a few pivot nodes. It needs only one breadth-first search per
 * pivot. Neighbors end up close together, and the layout is wider than it is tall.
 *
 * The method is Pivot MDS (U. Brandes and C. Pich: Eigensolver methods for progressive multidimensional scaling of
 * large data, Graph Drawing 2006). The result is scaled so that the force-directed layout can use it as its starting
 * point.
 */
export function roughLayout(nodes: number, edges: Edges): GraphLayout {
  const columns = doubleCenter(squaredDistances(nodes, edges));
  const products = columns.map((column) =>
    Float64Array.from(columns, (other) => dot(column, other)),
  );
  const first = mainAxis(products, null);
  const [x, y] = [first, mainAxis(products, first)].map((axis) => combine(columns, axis));
  const scale = (8 * nodes) / (Math.sqrt(dot(x, x) + dot(y, y)) || 1);
  // Offset each node slightly. Nodes with identical distances to the pivots would otherwise coincide, and the layout
  // forces could not separate them.
  for (let node = 0; node < nodes; node++) {
    const aside = 0.6 * Math.sqrt(nodes * ((node * Math.SQRT2) % 1));
    x[node] = scale * x[node] + aside * Math.cos(node * GOLDEN_ANGLE);
    y[node] = scale * y[node] + aside * Math.sin(node * GOLDEN_ANGLE);
  }
  return { x, y };
}

/**
 * Returns, for each pivot, the squared distance to every node. Unreachable nodes count as one hop beyond the farthest
 * reachable node.
 */
function squaredDistances(nodes: number, edges: Edges): Float64Array[] {
  const { sources, targets } = edges;
  const starts = new Uint32Array(nodes + 1);
  starts.set(computeDegrees(nodes, edges));
  for (let node = 1; node <= nodes; node++) starts[node] += starts[node - 1];
  const neighbors = new Uint32Array(2 * sources.length);
  for (let edge = 0; edge < sources.length; edge++) {
    neighbors[--starts[sources[edge]]] = targets[edge];
    neighbors[--starts[targets[edge]]] = sources[edge];
  }
  const queue = new Uint32Array(nodes);
  return Array.from({ length: PIVOTS }, (_, pivot) => {
    const distances = new Float64Array(nodes).fill(-1);
    // Choose the pivots at irregularly spaced node indices. In a lattice graph, evenly spaced indices could put all
    // pivots in the same column.
    queue[0] = Math.floor(nodes * (((pivot + 1) * Math.SQRT2) % 1));
    distances[queue[0]] = 0;
    let end = 1;
    for (let at = 0; at < end; at++) {
      const node = queue[at];
      for (let slot = starts[node]; slot < starts[node + 1]; slot++) {
        if (distances[neighbors[slot]] >= 0) continue;
        distances[neighbors[slot]] = distances[node] + 1;
        queue[end++] = neighbors[slot];
      }
    }
    const beyond = distances[queue[end - 1]] + 1;
    for (let node = 0; node < nodes; node++)
      distances[node] = (distances[node] < 0 ? beyond : distances[node]) ** 2;
    return distances;
  });
}

/** Double-centers the matrix in place, by subtracting the row means and the column means. */
function doubleCenter(columns: Float64Array[]): Float64Array[] {
  const means = combine(columns, new Float64Array(PIVOTS).fill(1 / PIVOTS));
  for (const column of columns) {
    let sum = 0;
    for (let node = 0; node < column.length; node++) sum += column[node] - means[node];
    for (let node = 0; node < column.length; node++)
      column[node] -= means[node] + sum / column.length;
  }
  return columns;
}

/**
 * Uses power iteration to find the eigenvector with the largest eigenvalue. If `other` is given, the result is
 * orthogonal to it.
 */
function mainAxis(matrix: readonly Float64Array[], other: Float64Array | null): Float64Array {
  let axis: Float64Array = matrix[0].map((_, index) => Math.sin(index + (other === null ? 1 : 2)));
  for (let step = 0; step < ITERATIONS; step++) {
    let next = combine(matrix, axis);
    if (other !== null) next = combine([next, other], [1, -dot(next, other)]);
    axis = combine([next], [1 / (Math.sqrt(dot(next, next)) || 1)]);
  }
  return axis;
}

function combine(columns: readonly Float64Array[], weights: ArrayLike<number>): Float64Array {
  const sum = new Float64Array(columns[0].length);
  for (const [index, column] of columns.entries()) {
    for (let row = 0; row < sum.length; row++) sum[row] += weights[index] * column[row];
  }
  return sum;
}

function dot(vector: Float64Array, other: Float64Array): number {
  let sum = 0;
  for (let row = 0; row < vector.length; row++) sum += vector[row] * other[row];
  return sum;
}
