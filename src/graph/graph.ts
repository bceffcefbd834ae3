import { firstFrom } from './search.ts';

/**
 * An undirected graph without self-loops and duplicate edges, in compressed sparse row (CSR) format. Nodes have the
 * indices 0..nodeCount-1, in ascending order of their numeric ids. Unless the schedule is randomized, nodes also take
 * their turns in this order.
 */
export interface Graph {
  readonly nodeCount: number;
  /** Number of undirected edges. Each occurs twice in `neighbors`. */
  readonly edgeCount: number;
  /** An array of nodeCount + 1 entries: the neighbors of node i are neighbors[offsets[i]..offsets[i + 1]). */
  readonly offsets: Uint32Array;
  /** The neighbor lists of all nodes, concatenated, each in ascending order. Has 2 * edgeCount entries. */
  readonly neighbors: Uint32Array;
  /**
   * The numeric id of each node in the original file, ascending but not necessarily contiguous. Null if every id equals
   * the node's index.
   */
  readonly numbers: Float64Array | null;
  /** The label of each node, if the file has labels that are not integers. Null if the numeric ids are the labels. */
  readonly labels: readonly string[] | null;
}

/** Returns a node's numeric id, which identifies the node in results. */
export function numberOf(graph: Graph, node: number): number {
  return graph.numbers === null ? node : graph.numbers[node];
}

/** Returns a node's label from its file, or its numeric id as a string. */
export function labelOf(graph: Graph, node: number): string {
  return graph.labels?.[node] ?? String(numberOf(graph, node));
}

/** Returns the number of a node's neighbors. */
export function degreeOf(graph: Graph, node: number): number {
  return graph.offsets[node + 1] - graph.offsets[node];
}

/** Returns the slot (index in `neighbors`) of the edge between two nodes, or -1 if they are not neighbors. */
export function slotOf({ offsets, neighbors }: Graph, from: number, to: number): number {
  const slot = firstFrom(neighbors, to, offsets[from], offsets[from + 1]);
  return slot < offsets[from + 1] && neighbors[slot] === to ? slot : -1;
}

/**
 * Returns, for each entry of `graph.neighbors` (the edge from i to j), the index of the reverse entry (from j to i).
 * Takes O(m) and needs no search: neighbor lists are sorted and nodes are visited in ascending order, so the reverse
 * entry is always the next unused entry in j's list.
 */
export function reverseEdges(graph: Graph): Uint32Array {
  const { nodeCount, offsets, neighbors } = graph;
  const reverse = new Uint32Array(neighbors.length);
  const next = offsets.slice();
  for (let node = 0; node < nodeCount; node++) {
    const end = offsets[node + 1];
    for (let edge = offsets[node]; edge < end; edge++) reverse[edge] = next[neighbors[edge]]++;
  }
  return reverse;
}

const shared = new WeakMap<Graph, Graph>();

/** Copies a graph to shared memory, so that worker threads need no copies. Each graph is copied only once. */
export function shareGraph(graph: Graph): Graph {
  let copy = shared.get(graph);
  if (copy === undefined) {
    copy = {
      ...graph,
      offsets: inSharedMemory(graph.offsets),
      neighbors: inSharedMemory(graph.neighbors),
      numbers: graph.numbers === null ? null : inSharedMemory(graph.numbers),
    };
    shared.set(graph, copy);
  }
  return copy;
}

/** Copies an array to shared memory. Returns the array itself if it is already shared. */
export function inSharedMemory<T extends Uint32Array | Float64Array>(array: T): T {
  if (array.buffer instanceof SharedArrayBuffer) return array;
  const copy = new (array.constructor as new (buffer: SharedArrayBuffer) => T)(
    new SharedArrayBuffer(array.byteLength),
  );
  copy.set(array as never);
  return copy;
}
