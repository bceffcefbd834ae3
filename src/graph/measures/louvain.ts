import louvainModule from 'graphology-communities-louvain';
import { inputError } from '../../base/errors/index.ts';
import type { Graph } from '../graph.ts';
import { asGraphology } from './as-graphology.ts';

// The types of this CommonJS package declare a default export. Node returns the module itself, and so do bundlers.
type Louvain = typeof louvainModule extends { default: infer Default }
  ? Default
  : typeof louvainModule;
/** Louvain's method as graphology implements it. */
export const louvain = louvainModule as unknown as Louvain;

/** Limits the nodes and the edges, since the search keeps objects for them on the JavaScript heap. */
const MAXIMUM = 2 ** 24;

/**
 * Finds the community of each node by Louvain's method (V. D. Blondel et al.: Fast unfolding of communities in large
 * networks, J. Stat. Mech. P10008, 2008). Communities are numbered from 0 in the order of their first nodes. The method
 * moves nodes in random order, so the partition depends only on the graph and the draws.
 *
 * @param draw returns numbers in [0, 1)
 * @throws GossipError if the graph has more than 2^24 nodes or edges
 */
export function communities(graph: Graph, draw: () => number): Uint32Array {
  const { nodeCount, edgeCount } = graph;
  const nodes = new Uint32Array(nodeCount).map((_, node) => node);
  if (edgeCount === 0) return nodes;
  if (edgeCount > MAXIMUM || nodeCount > MAXIMUM) {
    throw inputError(
      `communities can be found in graphs with up to ${MAXIMUM} nodes and edges; this one has ${nodeCount} nodes and ${edgeCount} edges`,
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
