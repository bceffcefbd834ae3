import { inputError } from '../base/errors/index.ts';
import type { Graph } from './graph.ts';

/** A graph without self-loops and duplicate edges, and the number of edges that were removed. */
export interface BuiltGraph {
  readonly graph: Graph;
  /** Number of edges that joined a node with itself. */
  readonly loops: number;
  /** Number of edges that already existed, in either direction. */
  readonly doubles: number;
}

/** Rows up to this length are sorted by insertion, which is faster than a call of the built-in sort. */
const shortRow = 32;

/**
 * Creates the graph of nodes 0..nodeCount-1 with the edges sources[i]–targets[i]. Loops and duplicate edges are
 * removed.
 */
export function graphFromEdges(
  nodeCount: number,
  sources: Uint32Array,
  targets: Uint32Array,
): Graph {
  return buildFromEdges(nodeCount, sources, targets).graph;
}

/**
 * Creates the same graph and counts the removed edges. Besides its arguments, it allocates only the graph's arrays (8
 * bytes per edge and 4 per node). If there are duplicate edges, it briefly needs a second copy of the neighbors.
 *
 * @throws GossipError if an edge has a node that is not below nodeCount
 */
export function buildFromEdges(
  nodeCount: number,
  sources: Uint32Array,
  targets: Uint32Array,
): BuiltGraph {
  const offsets = new Uint32Array(nodeCount + 1);
  const loops = countDegrees(offsets, nodeCount, sources, targets);
  const kept = sources.length - loops;
  if (2 * kept > 0xffffffff)
    throw inputError(`${kept} edges are too many: a graph has at most 2147483647`);

  for (let node = 0; node < nodeCount; node++) offsets[node + 1] += offsets[node];
  const neighbors = new Uint32Array(2 * kept);
  // Each row is filled from its end: offsets[i + 1] decreases until it is the start of row i. Edges are mostly sorted
  // by their nodes already, so going from the last to the first leaves little to sort.
  for (let i = sources.length - 1; i >= 0; i--) {
    const source = sources[i];
    const target = targets[i];
    if (source === target) continue;
    neighbors[--offsets[source + 1]] = target;
    neighbors[--offsets[target + 1]] = source;
  }
  offsets.copyWithin(0, 1);
  offsets[nodeCount] = neighbors.length;

  const length = sortRows(offsets, neighbors, nodeCount);
  const doubles = (neighbors.length - length) / 2;
  return {
    graph: {
      nodeCount,
      edgeCount: length / 2,
      offsets,
      neighbors: doubles === 0 ? neighbors : neighbors.slice(0, length),
      numbers: null,
      labels: null,
    },
    loops,
    doubles,
  };
}

/** Adds node i's degree to offsets[i + 1]. Returns the number of loops. */
function countDegrees(
  offsets: Uint32Array,
  nodeCount: number,
  sources: Uint32Array,
  targets: Uint32Array,
): number {
  if (sources.length !== targets.length)
    throw inputError('sources and targets must have the same length');
  let loops = 0;
  for (let i = 0; i < sources.length; i++) {
    const source = sources[i];
    const target = targets[i];
    if (source >= nodeCount || target >= nodeCount) {
      throw inputError(`edge ${source}–${target} has a node above the last one, ${nodeCount - 1}`);
    }
    if (source === target) loops++;
    else {
      offsets[source + 1]++;
      offsets[target + 1]++;
    }
  }
  return loops;
}

/** Sorts every row, removes duplicates and closes the gaps in place. Returns the remaining length. */
function sortRows(offsets: Uint32Array, neighbors: Uint32Array, nodeCount: number): number {
  let length = 0;
  let start = 0;
  for (let node = 0; node < nodeCount; node++) {
    const end = offsets[node + 1];
    if (end - start > shortRow) neighbors.subarray(start, end).sort();
    else insertionSort(neighbors, start, end);

    offsets[node] = length;
    for (let i = start; i < end; i++) {
      const neighbor = neighbors[i];
      if (length === offsets[node] || neighbors[length - 1] !== neighbor) {
        neighbors[length++] = neighbor;
      }
    }
    start = end;
  }
  offsets[nodeCount] = length;
  return length;
}

function insertionSort(array: Uint32Array, start: number, end: number): void {
  for (let i = start + 1; i < end; i++) {
    const value = array[i];
    let at = i;
    for (; at > start && array[at - 1] > value; at--) array[at] = array[at - 1];
    array[at] = value;
  }
}
