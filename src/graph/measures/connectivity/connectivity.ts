import { degreeOf, type Graph, reverseEdges } from '../../graph.ts';
import type { Computations } from '../computations.ts';
import { exactly, type Finding, missing } from '../finding.ts';
import { createPathCounter, type Network } from './flow.ts';

/** Maximum number of path searches without --exact. This many searches take a few seconds. */
const MAX_SEARCHES = 3e5;

/** Computes the node connectivity, if that is fast or exact results were requested. */
export function findNodeConnectivity(of: Computations): Finding {
  const { nodeCount } = of.graph;
  // Estimate the number of path searches. Each checked pair of nodes needs up to `degree` searches. The minimum-degree
  // node is paired with every other node, and its neighbors are paired with each other.
  return find(of, nodeConnectivity, (degree) => degree * (nodeCount + degree ** 2 / 2));
}

/** Computes the edge connectivity, if that is fast or exact results were requested. */
export function findEdgeConnectivity(of: Computations): Finding {
  // Each node of a dominating set needs one search per disjoint path. A higher degree means more paths per node but a
  // smaller dominating set, so the total number of searches is about the node count.
  return find(of, edgeConnectivity, () => of.graph.nodeCount);
}

/**
 * Computes a connectivity measure, or reports it as missing if that would be too slow.
 *
 * @param searches returns the maximum number of path searches, given the minimum degree
 */
function find(
  of: Computations,
  connectivity: (graph: Graph) => number,
  searches: (degree: number) => number,
): Finding {
  const { graph, isAsked, isExact } = of;
  if (of.partCount() > 1) return exactly(0);
  const { degree } = findMinDegreeNode(graph);
  const isQuick = isExact && searches(degree) <= MAX_SEARCHES;
  if (isAsked || isQuick || degree <= 1) return exactly(connectivity(graph));
  return missing(
    'connectivity was not computed, because it is slow on this graph; to compute it, run gossip measure --exact',
  );
}

/**
 * Returns the minimum number of nodes whose removal disconnects a connected graph, or leaves a single node.
 *
 * Let v be a node of minimum degree. A minimum cut that contains v separates two of v's neighbors. A minimum cut
 * without v separates v from a node that is not its neighbor. Only these pairs of nodes need to be checked (A. H.
 * Esfahanian, S. L. Hakimi: On computing the connectivities of graphs and digraphs, 1984).
 */
export function nodeConnectivity(graph: Graph): number {
  const { nodeCount, offsets, neighbors } = graph;
  const { node: center, degree } = findMinDegreeNode(graph);
  let min = degree;
  if (min <= 1) return min;
  const countPaths = createPathCounter(splitNodes(graph));
  const isNeighbor = new Uint8Array(nodeCount);
  const checkPathsFrom = (from: number, candidates: Iterable<number>) => {
    const row = neighbors.subarray(offsets[from], offsets[from + 1]);
    for (const node of row) isNeighbor[node] = 1;
    for (const node of candidates) {
      if (node === from || isNeighbor[node] === 1) continue;
      // The path begins at the exit vertex of `from` and ends at the entry vertex of the other node (see `splitNodes`).
      min = Math.min(min, countPaths(2 * from + 1, 2 * node, min));
    }
    for (const node of row) isNeighbor[node] = 0;
  };
  checkPathsFrom(center, new Uint32Array(nodeCount).keys());
  const around = neighbors.subarray(offsets[center], offsets[center + 1]);
  around.forEach((node, index) => {
    checkPathsFrom(node, around.subarray(index + 1));
  });
  return min;
}

/**
 * Splits each node i into an entry vertex 2i and an exit vertex 2i + 1, joined by one arc, so that only one path can
 * pass through the node.
 */
function splitNodes(graph: Graph): Network {
  const { nodeCount, offsets, neighbors } = graph;
  const edgeTwins = reverseEdges(graph);
  const length = 2 * (nodeCount + neighbors.length);
  const rows = new Uint32Array(2 * nodeCount + 1);
  const targets = new Uint32Array(length);
  const twins = new Uint32Array(length);
  const capacities = new Uint8Array(length);
  for (let node = 0; node < nodeCount; node++) {
    rows[2 * node] = 2 * (offsets[node] + node);
    rows[2 * node + 1] = rows[2 * node] + 1 + offsets[node + 1] - offsets[node];
  }
  rows[2 * nodeCount] = length;
  const join = (from: number, arc: number, to: number, back: number) => {
    targets[arc] = to;
    targets[back] = from;
    twins[arc] = back;
    twins[back] = arc;
    capacities[arc] = 1;
  };
  for (let node = 0; node < nodeCount; node++) {
    const leaves = 2 * node + 1;
    join(2 * node, rows[2 * node], leaves, rows[leaves]);
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      const enters = 2 * neighbors[i];
      const back = rows[enters] + 1 + edgeTwins[i] - offsets[neighbors[i]];
      join(leaves, rows[leaves] + 1 + i - offsets[node], enters, back);
    }
  }
  return { offsets: rows, targets, twins, capacities };
}

/**
 * Returns the minimum number of edges whose removal disconnects a connected graph.
 *
 * If that number is below the minimum degree, each side of the cut has a node whose neighbors are all on the same side.
 * Every dominating set must then have a node on each side. It is therefore enough to compute the maximum flow from one
 * node of such a set to each of its other nodes (A. H. Esfahanian: Connectivity algorithms, 2013).
 */
export function edgeConnectivity(graph: Graph): number {
  const { offsets, neighbors } = graph;
  let min = findMinDegreeNode(graph).degree;
  if (min <= 1) return min;
  const countPaths = createPathCounter({
    offsets,
    targets: neighbors,
    twins: reverseEdges(graph),
    capacities: new Uint8Array(neighbors.length).fill(1),
  });
  const [first, ...others] = dominatingSet(graph);
  for (const node of others) min = Math.min(min, countPaths(first, node, min));
  return min;
}

/** Returns a set of nodes such that every other node has a neighbor in it. */
function dominatingSet({ nodeCount, offsets, neighbors }: Graph): number[] {
  const isCovered = new Uint8Array(nodeCount);
  const chosen: number[] = [];
  for (let node = 0; node < nodeCount; node++) {
    if (isCovered[node] === 1) continue;
    chosen.push(node);
    for (let i = offsets[node]; i < offsets[node + 1]; i++) isCovered[neighbors[i]] = 1;
  }
  return chosen;
}

/** Returns the first node of minimum degree. That degree is an upper bound for both node and edge connectivity. */
function findMinDegreeNode(graph: Graph): { readonly node: number; readonly degree: number } {
  let node = 0;
  for (let other = 1; other < graph.nodeCount; other++) {
    if (degreeOf(graph, other) < degreeOf(graph, node)) node = other;
  }
  return { node, degree: degreeOf(graph, node) };
}
