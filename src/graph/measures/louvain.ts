import type { UndirectedGraph } from 'graphology';
import louvainModule from 'graphology-communities-louvain';
import { inputError } from '../../base/errors/index.ts';
import type { Graph } from '../graph.ts';

// The type declarations of this CommonJS package put the function in a `default` property, but Node and bundlers
// provide the function directly.
type Louvain = typeof louvainModule extends { default: infer Default }
  ? Default
  : typeof louvainModule;
/** graphology's implementation of the Louvain method. */
export const louvain = louvainModule as unknown as Louvain;

/** Limits the number of nodes and of edges, because the algorithm keeps objects for them on the JavaScript heap. */
const MAX_GRAPH_SIZE = 2 ** 24;

/**
 * Finds the community of each node by the Louvain method (V. D. Blondel et al.: Fast unfolding of communities in large
 * networks, J. Stat. Mech. P10008, 2008). Communities are numbered from 0 in the order of their first nodes. The method
 * visits nodes in a random order taken from `draw`, so the partition depends only on the graph and those random
 * numbers.
 *
 * @param draw returns numbers in [0, 1)
 * @throws GossipError if the graph has more than 2^24 nodes or edges
 */
export function communities(graph: Graph, draw: () => number): Uint32Array {
  const { nodeCount, edgeCount } = graph;
  const nodes = new Uint32Array(nodeCount).map((_, node) => node);
  if (edgeCount === 0) return nodes;
  if (edgeCount > MAX_GRAPH_SIZE || nodeCount > MAX_GRAPH_SIZE) {
    throw inputError(
      `communities can be found in graphs with up to ${MAX_GRAPH_SIZE} nodes and edges; this one has ${nodeCount} nodes and ${edgeCount} edges`,
    );
  }
  const found = louvain(asGraphology(graph), { rng: draw, getEdgeWeight: null });
  const numbers = new Map<number, number>();
  return nodes.map((node) => {
    if (!numbers.has(found[node])) numbers.set(found[node], numbers.size);
    return numbers.get(found[node])!;
  });
}

/** Computes Newman's modularity of a partition of the nodes, from -1/2 to 1; 0 for a graph without edges. */
export function modularity(graph: Graph, communities: ArrayLike<number>): number {
  const { nodeCount, offsets, neighbors } = graph;
  if (neighbors.length === 0) return 0;
  let inside = 0;
  const ends = new Float64Array(nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    ends[communities[node]] += offsets[node + 1] - offsets[node];
    for (let i = offsets[node]; i < offsets[node + 1]; i++) {
      if (communities[neighbors[i]] === communities[node]) inside++;
    }
  }
  const expected = ends.reduce((sum, count) => sum + (count / neighbors.length) ** 2, 0);
  return inside / neighbors.length - expected;
}

/** Returns the number of nodes in each community. */
export function communitySizes(communities: Uint32Array): Float64Array {
  const sizes: number[] = [];
  for (const community of communities) sizes[community] = (sizes[community] ?? 0) + 1;
  return Float64Array.from(sizes);
}

/**
 * Adapts a graph to the interface that graphology's Louvain expects, with the nodes 0..nodeCount-1 and their edges in
 * ascending order. Copying the graph into graphology would take longer than the algorithm itself, and would need an
 * object per edge. The view implements only what Louvain reads, so any other use throws.
 */
export function asGraphology({ nodeCount, edgeCount, offsets, neighbors }: Graph): UndirectedGraph {
  const view = {
    type: 'undirected',
    multi: false,
    order: nodeCount,
    size: edgeCount,
    selfLoopCount: 0,
    undirectedDegreeWithoutSelfLoops: (node: number) => offsets[node + 1] - offsets[node],
    forEachNode(visit: (node: number) => void) {
      for (let node = 0; node < nodeCount; node++) visit(node);
    },
    forEachEdge(visit: (key: null, attributes: null, source: number, target: number) => void) {
      for (let node = 0; node < nodeCount; node++) {
        for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
          if (node < neighbors[slot]) visit(null, null, node, neighbors[slot]);
        }
      }
    },
    // graphology recognizes a graph by the presence of these two methods.
    addUndirectedEdgeWithKey: rejectChange,
    dropNode: rejectChange,
  };
  return view as unknown as UndirectedGraph;
}

function rejectChange(): never {
  throw new TypeError('this view of a graph cannot be changed');
}
