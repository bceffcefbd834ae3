import { inputError } from '../base/errors/index.ts';
import type { Graph } from './graph.ts';

/** A graph without self-loops and duplicate edges, and the number of edges that were removed. */
export interface BuiltGraph {
  readonly graph: Graph;
  /** Number of edges that joined a node with itself. */
  readonly loops: number;
  /** Number of duplicate edges. An edge and its reverse count as the same edge. */
  readonly doubles: number;
}

/**
 * Neighbor lists up to this length are sorted by insertion sort, which is faster than the built-in sort for short
 * lists.
 */
const shortRow = 32;

/**
 * Creates a graph with nodes 0..nodeCount-1 and the edges sources[i]–targets[i]. Self-loops and duplicate edges are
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
 * Like `graphFromEdges`, but also counts the removed edges.
 *
 * The resulting graph takes 8 bytes per edge and 4 bytes per node. Building it temporarily takes another 4 bytes per
 * edge, plus a second copy of the neighbors if there are duplicate edges.
 *
 * @throws GossipError if an edge has a node index of `nodeCount` or more
 */
export function buildFromEdges(
  nodeCount: number,
  sources: Uint32Array,
  targets: Uint32Array,
): BuiltGraph {
  // Writing each neighbor directly to its row would miss the cache every time. Instead, neighbors are first grouped by
  // block of rows, and then distributed to the rows within each block.
  const shift = Math.min(16, Math.max(10, Math.ceil(Math.log2(nodeCount / 256))));
  const ends = new Uint32Array((nodeCount >>> shift) + 2);
  const loops = countByBlock(ends, shift, nodeCount, sources, targets);
  const kept = sources.length - loops;
  if (2 * kept > 0xffffffff)
    throw inputError(`${kept} edges are too many: a graph can have at most 2147483647`);

  let largest = 0;
  for (let block = 1; block < ends.length; block++) {
    largest = Math.max(largest, ends[block]);
    ends[block] += ends[block - 1];
  }
  const neighbors = new Uint32Array(2 * kept);
  const rows = new Uint16Array(2 * kept);
  fillBlocks(neighbors, rows, ends, shift, sources, targets);
  const offsets = new Uint32Array(nodeCount + 1);
  const copy = new Uint32Array(largest);
  for (let block = 0, start = 0; block < ends.length - 1; start = ends[block++]) {
    const first = block * 2 ** shift;
    copy.set(neighbors.subarray(start, ends[block]));
    const ofBlock = offsets.subarray(first, Math.min(nodeCount, first + 2 ** shift));
    fillRows(neighbors, ofBlock, start, copy, rows.subarray(start, ends[block]));
  }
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

/**
 * Adds the degrees of all nodes in block i to counts[i + 1], where a block is 2^shift consecutive nodes. Returns the
 * number of self-loops.
 */
function countByBlock(
  counts: Uint32Array,
  shift: number,
  nodeCount: number,
  sources: Uint32Array,
  targets: Uint32Array,
): number {
  if (sources.length !== targets.length)
    throw inputError('the arrays "sources" and "targets" must have the same length');
  let loops = 0;
  for (let i = 0; i < sources.length; i++) {
    const source = sources[i];
    const target = targets[i];
    if (source >= nodeCount || target >= nodeCount) {
      throw inputError(
        `edge ${source}–${target} has a node index above the maximum, ${nodeCount - 1}`,
      );
    }
    if (source === target) loops++;
    else {
      counts[(source >>> shift) + 1]++;
      counts[(target >>> shift) + 1]++;
    }
  }
  return loops;
}

/**
 * Groups the neighbor entries by block of nodes. Each entry goes to its block's range of `neighbors`. The same index of
 * `rows` records which node of the block the entry belongs to. `next` holds each block's write position, which moves
 * from the start of the block's range to its end.
 */
function fillBlocks(
  neighbors: Uint32Array,
  rows: Uint16Array,
  next: Uint32Array,
  shift: number,
  sources: Uint32Array,
  targets: Uint32Array,
): void {
  const mask = (1 << shift) - 1;
  for (let i = 0; i < sources.length; i++) {
    const source = sources[i];
    const target = targets[i];
    if (source === target) continue;
    const forth = next[source >>> shift]++;
    neighbors[forth] = target;
    rows[forth] = source & mask;
    const back = next[target >>> shift]++;
    neighbors[back] = source;
    rows[back] = target & mask;
  }
}

/**
 * Groups the neighbor entries of one block by row (node), and sets the offsets of those rows. `start` is the index in
 * `neighbors` at which the block begins.
 */
function fillRows(
  neighbors: Uint32Array,
  offsets: Uint32Array,
  start: number,
  ofBlock: Uint32Array,
  rows: Uint16Array,
): void {
  for (let i = 0; i < rows.length; i++) offsets[rows[i]]++;
  for (let row = 0; row < offsets.length; row++) offsets[row] = start += offsets[row];
  // Rows are filled back to front. Edges are usually sorted already, so iterating backward keeps that order and leaves
  // little to sort.
  for (let i = rows.length - 1; i >= 0; i--) neighbors[--offsets[rows[i]]] = ofBlock[i];
}

/**
 * Sorts each node's neighbors, removes duplicates and compacts the array in place. Returns the number of entries that
 * remain.
 */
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
