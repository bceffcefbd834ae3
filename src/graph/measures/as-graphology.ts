import type { UndirectedGraph } from 'graphology';
import type { Graph } from '../graph.ts';

/**
 * Shows a graph to graphology's Louvain, with the nodes 0..nodeCount-1 and their edges in ascending order. A copy in
 * graphology would take longer than the search, and an object for each edge. The view has only what Louvain reads, so any
 * other use of it throws.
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
    // graphology recognizes its graphs by these two.
    addUndirectedEdgeWithKey: refuseChange,
    dropNode: refuseChange,
  };
  return view as unknown as UndirectedGraph;
}

function refuseChange(): never {
  throw new TypeError('this view of a graph cannot be changed');
}
