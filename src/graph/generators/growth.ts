import { inputError } from '../../base/errors/index.ts';
import { real } from './parameters.ts';

/** Creates the parameter for the number of edges that each new node adds to a growing graph. */
export function newEdges() {
  return real(
    1,
    1_000_000,
    'edges per new node; for example, 1.4 means 2 edges with probability 0.4, and otherwise 1',
  );
}

/**
 * Draws the number of edges for a new node: `newEdges` rounded up with a probability equal to its fractional part, and
 * otherwise rounded down (N. Moshiri: The dual-Barabási-Albert model, 2018).
 */
export function drawCount(newEdges: number, draw: () => number): number {
  const whole = Math.floor(newEdges);
  return draw() < newEdges - whole ? whole + 1 : whole;
}

/**
 * Checks that there are enough nodes for a new node to have `newEdges` distinct neighbors.
 *
 * @throws GossipError if there are too few
 */
export function requireNodesFor(newEdges: number, nodeCount: number): void {
  if (Math.ceil(newEdges) >= nodeCount) {
    throw inputError(
      `${nodeCount} nodes are too few for newEdges ${newEdges}: use at least ${Math.ceil(newEdges) + 1} nodes, or fewer new edges`,
    );
  }
}

/** The neighbors of each node in a growing graph, plus an integer mark for each node, initially 0. */
interface GrowingNeighbors {
  mark(node: number, mark: number): void;
  isMarked(node: number, mark: number): boolean;
  /** Adds a new edge. It must not exist yet. */
  join(node: number, other: number): void;
  /** Draws uniformly among the neighbors that do not have the given mark. Returns -1 if all neighbors have it. */
  draw(node: number, mark: number, draw: () => number): number;
}

/**
 * The layout of a node's record of `SIZE` integers. The record holds the node's mark (at offset 0), its degree, and the
 * index at which its neighbor list starts. If the neighbor list is short enough, it is stored in the rest of the
 * record.
 */
const SIZE = 16;
const DEGREE = 1;
const START = 2;
const ROW = 3;
const SHORT = SIZE - ROW;

/**
 * Creates the neighbor lists of a growing graph. Memory access dominates the running time, so all data of a low-degree
 * node is kept together in 64 bytes. When a node's list is full, it is moved to the end of the shared array and given
 * about twice the capacity.
 *
 * @param expected approximate number of edges
 */
export function createGrowingNeighbors(nodeCount: number, expected: number): GrowingNeighbors {
  let used = nodeCount * SIZE;
  let all = new Uint32Array(used + Math.ceil(expected));
  for (let node = 0; node < nodeCount; node++) all[node * SIZE + START] = node * SIZE + ROW;

  /** Moves a row with `length` neighbors to the end of the array, and reserves `capacity` entries for it. */
  const move = (node: number, length: number, capacity: number) => {
    if (used + capacity > all.length) {
      if (used + capacity >= 2 ** 32)
        throw inputError('too many nodes and edges for this graph family');
      const larger = new Uint32Array(Math.min(2 ** 32, Math.ceil(1.5 * (used + capacity))));
      larger.set(all);
      all = larger;
    }
    const start = all[node * SIZE + START];
    all.copyWithin(used, start, start + length);
    all[node * SIZE + START] = used;
    used += capacity;
  };
  const add = (node: number, neighbor: number) => {
    const degree = all[node * SIZE + DEGREE]++;
    if (degree === SHORT) move(node, degree, 2 * SIZE);
    else if (degree > SIZE && (degree & (degree - 1)) === 0) move(node, degree, 2 * degree);
    all[all[node * SIZE + START] + degree] = neighbor;
  };

  return {
    mark(node, mark) {
      all[node * SIZE] = mark;
    },
    isMarked: (node, mark) => all[node * SIZE] === mark,
    join(node, other) {
      add(node, other);
      add(other, node);
    },
    draw(node, mark, draw) {
      const start = all[node * SIZE + START];
      // Marked neighbors move to the end of the row, so they are not drawn again.
      for (let end = start + all[node * SIZE + DEGREE]; end > start; ) {
        const slot = start + Math.floor(draw() * (end - start));
        const neighbor = all[slot];
        if (all[neighbor * SIZE] !== mark) return neighbor;
        all[slot] = all[--end];
        all[end] = neighbor;
      }
      return -1;
    },
  };
}
