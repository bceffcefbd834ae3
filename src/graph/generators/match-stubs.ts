import { integer, type Key } from '../../base/random/index.ts';
import { createEdgeList, type EdgeList } from '../edge-list.ts';
import type { Graph } from '../graph.ts';
import { firstAbove } from '../search.ts';

/**
 * The neighbor lists of a graph under construction. Each edge appears in the rows of both endpoints, and rows are
 * unsorted.
 */
export interface NeighborRows {
  /** The start of each node's row, followed by the end of the last row. */
  readonly offsets: Uint32Array;
  /** Number of neighbors of each node. A row may have room for more. */
  readonly lengths: Uint32Array;
  readonly neighbors: Uint32Array;
}

/** Creates empty rows with room for `degrees[i]` neighbors of node i. */
export function createRows(degrees: Uint32Array): NeighborRows {
  const offsets = new Uint32Array(degrees.length + 1);
  for (let node = 0; node < degrees.length; node++)
    offsets[node + 1] = offsets[node] + degrees[node];
  return {
    offsets,
    lengths: new Uint32Array(degrees.length),
    neighbors: new Uint32Array(offsets[degrees.length]),
  };
}

/** Adds an edge to the rows of both ends, which must have room for it. */
export function addEdge({ offsets, lengths, neighbors }: NeighborRows, a: number, b: number) {
  neighbors[offsets[a] + lengths[a]++] = b;
  neighbors[offsets[b] + lengths[b]++] = a;
}

/** Removes one copy of an existing edge. */
export function removeEdge(rows: NeighborRows, a: number, b: number): void {
  removeFrom(rows, a, b);
  removeFrom(rows, b, a);
}

/** Checks whether an edge exists. Searches the shorter of the two rows. */
export function hasEdge({ offsets, lengths, neighbors }: NeighborRows, a: number, b: number) {
  const [node, other] = lengths[a] < lengths[b] ? [a, b] : [b, a];
  const end = offsets[node] + lengths[node];
  for (let slot = offsets[node]; slot < end; slot++) if (neighbors[slot] === other) return true;
  return false;
}

/** Creates a graph from the combined edges of several `NeighborRows` over the same nodes. No edge may occur twice. */
export function graphFromRows(parts: readonly NeighborRows[]): Graph {
  const nodeCount = parts[0].lengths.length;
  const offsets = new Uint32Array(nodeCount + 1);
  for (let node = 0; node < nodeCount; node++) {
    offsets[node + 1] = offsets[node];
    for (const { lengths } of parts) offsets[node + 1] += lengths[node];
  }
  const neighbors = new Uint32Array(offsets[nodeCount]);
  // Sort the rows without comparisons: visit the nodes in ascending order, and append each node to the rows of its
  // neighbors.
  const next = offsets.slice(0, nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    for (const part of parts) {
      const end = part.offsets[node] + part.lengths[node];
      for (let slot = part.offsets[node]; slot < end; slot++)
        neighbors[next[part.neighbors[slot]]++] = node;
    }
  }
  const edgeCount = neighbors.length / 2;
  return { nodeCount, edgeCount, offsets, neighbors, numbers: null, labels: null };
}

function removeFrom({ offsets, lengths, neighbors }: NeighborRows, node: number, other: number) {
  let slot = offsets[node];
  while (neighbors[slot] !== other) slot++;
  neighbors[slot] = neighbors[offsets[node] + --lengths[node]];
}

/**
 * Limits on the attempts to repair invalid edges, given the number of stubs (edge endpoints). `triesForOne` applies to
 * a single edge, and `triesForAll` to all edges together. In a dense graph, repairing an edge may take many attempts to
 * find an unconnected pair of nodes, and such a pair may not exist. Large graphs are sparse, so a few attempts per edge
 * are enough.
 */
const triesForOne = (slots: number) => 4 * slots + 100;
const triesForAll = (slots: number) => 5 * slots + Math.min(100 * slots, 1e7) + 1000;

/**
 * Connects the nodes first..end-1 at random until their rows are full. Stubs (edge endpoints) are paired at random, and
 * each invalid edge is then repaired by swapping endpoints with random edges. Edges that cannot be placed are left out,
 * so some rows may not be filled.
 *
 * This follows B. D. McKay, N. C. Wormald (Uniform generation of random regular graphs of moderate degree, J.
 * Algorithms 11, 1990), but omits the rejection steps that make the distribution exactly uniform.
 *
 * @param rows the rows to fill; the rows of these nodes must be empty
 * @param apart a group for each node; nodes in the same group are never connected. Null allows all edges
 * @param allOrNothing whether to stop at the first edge that cannot be placed, for callers that cannot use partly
 * filled rows
 * @returns whether all edges were placed
 */
export function matchStubs(
  rows: NeighborRows,
  first: number,
  end: number,
  apart: Uint32Array | null,
  key: Key,
  allOrNothing = false,
): boolean {
  let draws = pairStubs(rows, first, end, key);
  const draw = (range: number) => integer(key.k0, key.k1, draws++, range);
  const surplus = surplusEdges(rows, first, end, apart);
  const slots = rows.offsets[end] - rows.offsets[first];
  let tries = triesForAll(slots);
  let isFull = slots % 2 === 0;
  for (let i = 0; i < surplus.length && (isFull || !allOrNothing); i++) {
    const maxTries = Math.min(tries, triesForOne(slots));
    const { sources, targets } = surplus;
    const taken = repairEdge(rows, first, end, apart, draw, sources[i], targets[i], maxTries);
    if (taken > maxTries) isFull = false;
    tries -= Math.min(taken, maxTries);
  }
  return isFull;
}

/** Fills the rows with a uniformly random matching of the stubs. Returns the number of random draws used. */
function pairStubs(rows: NeighborRows, first: number, end: number, { k0, k1 }: Key): number {
  const { offsets } = rows;
  const start = offsets[first];
  const stubs = new Uint32Array(offsets[end] - start);
  for (let node = first; node < end; node++)
    stubs.fill(node, offsets[node] - start, offsets[node + 1] - start);
  let draws = 0;
  for (let last = stubs.length - 1; last > 0; last -= 2) {
    const partner = integer(k0, k1, draws++, last);
    addEdge(rows, stubs[last], stubs[partner]);
    stubs[partner] = stubs[last - 1];
  }
  return draws;
}

/** Returns the invalid edges: self-loops, edges between nodes in the same `apart` group, and duplicates. */
function surplusEdges(
  { offsets, lengths, neighbors }: NeighborRows,
  first: number,
  end: number,
  apart: Uint32Array | null,
): EdgeList {
  const surplus = createEdgeList();
  const seenBy = new Uint32Array(end - first);
  for (let node = first; node < end; node++) {
    const last = offsets[node] + lengths[node];
    for (let slot = offsets[node], loopEnds = 0; slot < last; slot++) {
      const neighbor = neighbors[slot];
      if (neighbor < node) continue;
      if (neighbor === node) {
        if (++loopEnds % 2 === 0) surplus.add(node, node);
      } else if (
        seenBy[neighbor - first] === node + 1 ||
        (apart !== null && apart[node] === apart[neighbor])
      )
        surplus.add(node, neighbor);
      seenBy[neighbor - first] = node + 1;
    }
  }
  return surplus;
}

/**
 * Repairs the invalid edge (u, v). Each attempt draws a random edge (x, y), and tries to replace the two edges with (u,
 * x) and (v, y). If both new edges are valid, the repair is done. If only one new edge is valid, it is kept, and the
 * repair continues with the other new edge as (u, v).
 *
 * @returns the number of attempts, or `maxTries` + 1 if the repair failed and the edge was dropped
 */
function repairEdge(
  rows: NeighborRows,
  first: number,
  end: number,
  apart: Uint32Array | null,
  draw: (range: number) => number,
  u: number,
  v: number,
  maxTries: number,
): number {
  const { offsets, neighbors } = rows;
  const fits = (a: number, b: number) =>
    a !== b && (apart === null || apart[a] !== apart[b]) && !hasEdge(rows, a, b);
  // An earlier switch may have removed the edge.
  if (!hasEdge(rows, u, v)) return 0;
  removeEdge(rows, u, v);
  for (let tries = 1; tries <= maxTries; tries++) {
    if (fits(u, v)) {
      addEdge(rows, u, v);
      return tries;
    }
    const slot = offsets[first] + draw(offsets[end] - offsets[first]);
    const x = firstAbove(offsets, slot, first + 1, end) - 1;
    const y = neighbors[slot];
    if (slot >= offsets[x] + rows.lengths[x]) continue;
    const isFirstValid = fits(u, x);
    // Switching with a self-loop at x connects both u and v to x, which is valid only if u and v are different nodes.
    const other = fits(v, y) && !(isFirstValid && u === v && x === y);
    if (!isFirstValid && !other) continue;
    removeEdge(rows, x, y);
    if (isFirstValid) addEdge(rows, u, x);
    if (other) addEdge(rows, v, y);
    if (isFirstValid && other) return tries;
    if (isFirstValid) u = y;
    else v = x;
  }
  return maxTries + 1;
}
