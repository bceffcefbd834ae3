import { graphFromEdges } from './csr.ts';
import type { Graph } from './graph.ts';

/** A list of edges in the order in which they were added. Takes 8 bytes per edge. */
export interface EdgeList {
  readonly length: number;
  /** The endpoints of edge i, for i below `length`. The arrays are replaced when the list grows. */
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
  add(source: number, target: number): void;
  /** Creates the graph with these edges, without self-loops and duplicates. */
  toGraph(nodeCount: number): Graph;
}

/**
 * Creates an empty list.
 *
 * @param expected approximate number of edges; the list grows if there are more
 */
export function createEdgeList(expected = 16): EdgeList {
  let sources = new Uint32Array(Math.ceil(expected) + 16);
  let targets = new Uint32Array(sources.length);
  let length = 0;
  return {
    get length() {
      return length;
    },
    get sources() {
      return sources;
    },
    get targets() {
      return targets;
    },
    add(source, target) {
      if (length === sources.length) {
        sources = growArray(sources);
        targets = growArray(targets);
      }
      sources[length] = source;
      targets[length++] = target;
    },
    toGraph: (nodeCount) =>
      graphFromEdges(nodeCount, sources.subarray(0, length), targets.subarray(0, length)),
  };
}

/** Lists the edges of a graph, each once. */
export function toEdgeList({ nodeCount, edgeCount, offsets, neighbors }: Graph): EdgeList {
  const edges = createEdgeList(edgeCount);
  for (let node = 0; node < nodeCount; node++) {
    for (let edge = offsets[node]; edge < offsets[node + 1]; edge++)
      if (neighbors[edge] > node) edges.add(node, neighbors[edge]);
  }
  return edges;
}

/** Returns, for each node of a graph, its position in `nodes`, or `nodeCount` if `nodes` does not contain it. */
export function computeNodePositions(nodeCount: number, nodes: Uint32Array): Uint32Array {
  const places = new Uint32Array(nodeCount).fill(nodeCount);
  for (let place = 0; place < nodes.length; place++) places[nodes[place]] = place;
  return places;
}

/** Returns the subgraph induced by `nodes`, without labels. Its node i is node `nodes[i]` of `graph`. */
export function subgraph(graph: Graph, nodes: Uint32Array): Graph {
  const { nodeCount, edgeCount, offsets, neighbors } = graph;
  const places = computeNodePositions(nodeCount, nodes);
  const edges = createEdgeList(edgeCount);
  nodes.forEach((node, place) => {
    for (let edge = offsets[node]; edge < offsets[node + 1]; edge++) {
      if (places[neighbors[edge]] < place) edges.add(places[neighbors[edge]], place);
    }
  });
  return edges.toGraph(nodes.length);
}

/** Returns a longer copy of an array. */
export function growArray<T extends Uint8Array | Int32Array | Uint32Array | Float64Array>(
  array: T,
  length = Math.ceil(array.length * 1.5),
): T {
  const larger = new (array.constructor as new (length: number) => T)(length);
  larger.set(array as never);
  return larger;
}
