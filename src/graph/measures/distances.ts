import type { Graph } from '../graph.ts';

/** The results of breadth-first searches from several nodes. The arrays are parallel. */
export interface Distances {
  /** The start nodes. */
  readonly sources: Uint32Array;
  /** Number of other nodes that each start node reaches. */
  readonly reached: Uint32Array;
  /** For each start node, the sum of its distances to the nodes it reaches, in edges. */
  readonly sums: Float64Array;
  /** For each start node, its maximum distance to a node it reaches. */
  readonly eccentricities: Float64Array;
}

/** Runs a breadth-first search from each source. Takes O(n + m) per source. */
export function distancesFrom(graph: Graph, sources: Uint32Array): Distances {
  const reached = new Uint32Array(sources.length);
  const sums = new Float64Array(sources.length);
  const eccentricities = new Float64Array(sources.length);
  const search = createSearch(graph);
  for (let i = 0; i < sources.length; i++) {
    const { levels, order } = search(sources[i]);
    reached[i] = order.length - 1;
    eccentricities[i] = levels.length - 1;
    for (let depth = 1, start = 1; depth < levels.length; start = levels[depth++]) {
      sums[i] += depth * (levels[depth] - start);
    }
  }
  return { sources, reached, sums, eccentricities };
}

/** The nodes that a search reaches, nearest first. Valid until the next search. */
interface Reached {
  readonly order: Uint32Array;
  /**
   * levels[d] is the number of nodes at most d edges away. The nodes at exactly distance d therefore start at index
   * levels[d - 1] of `order`, and end just before index levels[d].
   */
  readonly levels: readonly number[];
}

/** Creates a breadth-first search over a graph. Its working arrays are reused for all start nodes. */
function createSearch({ nodeCount, offsets, neighbors }: Graph) {
  const order = new Uint32Array(nodeCount);
  const seenBy = new Uint32Array(nodeCount);
  let searches = 0;
  return (source: number): Reached => {
    const search = ++searches;
    const levels = [1];
    let length = 1;
    order[0] = source;
    seenBy[source] = search;
    for (let head = 0, end = 1; head < length; end = length) {
      for (; head < end; head++) {
        const node = order[head];
        for (let i = offsets[node], last = offsets[node + 1]; i < last; i++) {
          const neighbor = neighbors[i];
          if (seenBy[neighbor] === search) continue;
          seenBy[neighbor] = search;
          order[length++] = neighbor;
        }
      }
      if (length > end) levels.push(length);
    }
    return { order: order.subarray(0, length), levels };
  };
}

/** Bounds of a graph's diameter. If they are equal, the diameter is known. */
export interface DiameterBounds {
  readonly low: number;
  readonly high: number;
}

/**
 * Finds the diameter of a connected graph, which is the largest eccentricity of any node. By the triangle inequality,
 * each breadth-first search tightens a lower and an upper bound on every node's eccentricity. The next search starts at
 * the node with the highest upper bound or the lowest lower bound. Most graphs need few searches (F. W. Takes, W. A.
 * Kosters: Determining the diameter of small world networks, 2011).
 *
 * @param maxSearches maximum number of searches; each takes O(n + m)
 */
export function diameter(graph: Graph, maxSearches: number): DiameterBounds {
  const { nodeCount } = graph;
  const search = createSearch(graph);
  const low = new Uint32Array(nodeCount);
  const high = new Uint32Array(nodeCount).fill(nodeCount - 1);
  let bounds: DiameterBounds = { low: 0, high: nodeCount - 1 };
  for (let searches = 0; searches < maxSearches && bounds.low < bounds.high; searches++) {
    // Start alternately from the node with the highest upper bound on its eccentricity and from the node with the
    // lowest lower bound.
    const { order, levels } = search(searches % 2 === 0 ? farthest(low, high) : central(low, high));
    const eccentricity = levels.length - 1;
    for (let depth = 0, i = 0; depth < levels.length; depth++) {
      for (; i < levels[depth]; i++) {
        const node = order[i];
        low[node] = Math.max(low[node], depth, eccentricity - depth);
        high[node] = Math.min(high[node], eccentricity + depth);
      }
    }
    bounds = { low: largest(low), high: largest(high) };
  }
  return bounds;
}

function farthest(low: Uint32Array, high: Uint32Array): number {
  let best = -1;
  for (let node = 0; node < high.length; node++) {
    if (low[node] < high[node] && (best < 0 || high[node] > high[best])) best = node;
  }
  return best;
}

function central(low: Uint32Array, high: Uint32Array): number {
  let best = -1;
  for (let node = 0; node < low.length; node++) {
    if (low[node] < high[node] && (best < 0 || low[node] < low[best])) best = node;
  }
  return best;
}

function largest(values: Uint32Array): number {
  let result = 0;
  for (const value of values) result = Math.max(result, value);
  return result;
}
