import { degreeOf, type Graph } from '../graph.ts';

/**
 * Counts the triangles that each node is part of. Each triangle is found once, from its node of lowest degree (M.
 * Latapy: Main-memory triangle computations, 2008). Takes O(m sqrt m).
 */
export function countTriangles(graph: Graph): Float64Array {
  const { nodeCount, offsets, neighbors } = graph;
  const markedBy = new Int32Array(nodeCount).fill(-1);
  const triangles = new Float64Array(nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      if (isBelow(offsets, node, neighbors[i])) markedBy[neighbors[i]] = node;
    }
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      const neighbor = neighbors[i];
      if (markedBy[neighbor] !== node) continue;
      for (let j = offsets[neighbor]; j < offsets[neighbor + 1]; j++) {
        const third = neighbors[j];
        if (markedBy[third] !== node || !isBelow(offsets, neighbor, third)) continue;
        triangles[node]++;
        triangles[neighbor]++;
        triangles[third]++;
      }
    }
  }
  return triangles;
}

/**
 * Returns the clustering coefficient of each node: the share of pairs of its neighbors that are neighbors of each
 * other, or 0 if the node has fewer than two neighbors.
 */
export function clustering(graph: Graph, triangles: Float64Array): Float64Array {
  return triangles.map((count, node) => count / Math.max(1, pairsAt(graph, node)));
}

/**
 * Computes the transitivity: three times the number of triangles, divided by the number of two-edge paths. Returns 0 if
 * there are no such paths.
 */
export function transitivity(graph: Graph, triangles = countTriangles(graph)): number {
  let closed = 0;
  let paths = 0;
  for (let node = 0; node < graph.nodeCount; node++) {
    closed += triangles[node];
    paths += pairsAt(graph, node);
  }
  return closed / Math.max(1, paths);
}

function pairsAt(graph: Graph, node: number): number {
  const degree = degreeOf(graph, node);
  return (degree * (degree - 1)) / 2;
}

/** Orders nodes by degree, then by index. */
function isBelow(offsets: Uint32Array, a: number, b: number): boolean {
  const difference = offsets[a + 1] - offsets[a] - (offsets[b + 1] - offsets[b]);
  return difference < 0 || (difference === 0 && a < b);
}
