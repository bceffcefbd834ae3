import { degreeOf, type Graph } from '../graph.ts';

/** Returns the average degree of each node's neighbors; 0 for nodes without neighbors. */
export function neighborDegrees(graph: Graph): Float64Array {
  const { nodeCount, offsets, neighbors } = graph;
  const means = new Float64Array(nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    let sum = 0;
    for (let i = offsets[node]; i < offsets[node + 1]; i++) sum += degreeOf(graph, neighbors[i]);
    means[node] = sum / Math.max(1, degreeOf(graph, node));
  }
  return means;
}

/**
 * Computes the degree assortativity: Pearson's correlation of the degrees at the two ends of an edge (M. E. J. Newman:
 * Mixing patterns in networks, 2003). NaN if all nodes with edges have the same degree.
 */
export function assortativity(graph: Graph): number {
  const { nodeCount, offsets, neighbors } = graph;
  // Center the degrees on their mean before summing, because large squares would lose precision.
  let mean = 0;
  for (let node = 0; node < nodeCount; node++) mean += degreeOf(graph, node) ** 2;
  mean /= neighbors.length;
  let products = 0;
  let squares = 0;
  for (let node = 0; node < nodeCount; node++) {
    const distance = degreeOf(graph, node) - mean;
    let others = 0;
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      others += degreeOf(graph, neighbors[i]) - mean;
    }
    products += distance * others;
    squares += distance * distance * degreeOf(graph, node);
  }
  return products / squares;
}

/**
 * Returns the core number of each node: the largest k for which the node is in a subgraph where every node has at least
 * k neighbors (V. Batagelj, M. Zaveršnik: An O(m) algorithm for cores decomposition of networks, 2003).
 */
export function coreNumbers(graph: Graph): Uint32Array {
  const { nodeCount, offsets, neighbors } = graph;
  const degrees = new Uint32Array(nodeCount);
  /** For each degree, the position in `order` of the first node with that degree. `order` is sorted by degree. */
  const starts = new Uint32Array(nodeCount + 1);
  for (let node = 0; node < nodeCount; node++) {
    degrees[node] = degreeOf(graph, node);
    starts[degrees[node] + 1]++;
  }
  for (let degree = 0; degree < nodeCount; degree++) starts[degree + 1] += starts[degree];
  const order = new Uint32Array(nodeCount);
  const positions = new Uint32Array(nodeCount);
  const next = starts.slice();
  for (let node = 0; node < nodeCount; node++) {
    positions[node] = next[degrees[node]]++;
    order[positions[node]] = node;
  }
  for (let i = 0; i < nodeCount; i++) {
    const node = order[i];
    for (let j = offsets[node]; j < offsets[node + 1]; j++) {
      const neighbor = neighbors[j];
      const degree = degrees[neighbor];
      if (degree <= degrees[node]) continue;
      // Decrement the neighbor's degree while keeping `order` sorted. Swap the neighbor to the front of its degree
      // bucket, then move the bucket boundary past it.
      const place = starts[degree]++;
      const first = order[place];
      order[positions[neighbor]] = first;
      positions[first] = positions[neighbor];
      order[place] = neighbor;
      positions[neighbor] = place;
      degrees[neighbor]--;
    }
  }
  return degrees;
}

/**
 * Returns the rich-club coefficient for each k = 0, 1, …, without normalization. It is the edge density among the nodes
 * that have more than k neighbors. The list ends when fewer than two such nodes remain (V. Colizza et al.: Detecting
 * rich-club ordering in complex networks, 2006).
 */
export function richClub(graph: Graph): Float64Array {
  const { nodeCount, edgeCount, offsets, neighbors } = graph;
  let largest = 0;
  for (let node = 0; node < nodeCount; node++) largest = Math.max(largest, degreeOf(graph, node));
  const nodesOfDegree = new Uint32Array(largest + 1);
  /**
   * Entry d counts the edges whose lower-degree endpoint has degree d. Such an edge belongs to the rich club for k only
   * if d is above k.
   */
  const edgesOfDegree = new Uint32Array(largest + 1);
  for (let node = 0; node < nodeCount; node++) {
    const degree = degreeOf(graph, node);
    nodesOfDegree[degree]++;
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      if (node < neighbors[i]) edgesOfDegree[Math.min(degree, degreeOf(graph, neighbors[i]))]++;
    }
  }
  const densities: number[] = [];
  let nodes = nodeCount;
  let edges = edgeCount;
  for (let k = 0; k <= largest; k++) {
    nodes -= nodesOfDegree[k];
    edges -= edgesOfDegree[k];
    if (nodes < 2) break;
    densities.push((2 * edges) / (nodes * (nodes - 1)));
  }
  return Float64Array.from(densities);
}
