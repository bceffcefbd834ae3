import { createEdgeList, type EdgeList } from '../edge-list.ts';

/** A set of edges without self-loops and duplicates, with fast lookup. Takes about 20 bytes per edge. */
export interface EdgeSet {
  /** The edges in the order in which they were added. Do not add to this list directly. */
  readonly edges: EdgeList;
  has(a: number, b: number): boolean;
  /**
   * Adds an edge. Returns false, and adds nothing, if the edge is a self-loop or is already in the set in either
   * direction.
   */
  add(a: number, b: number): boolean;
}

/**
 * Creates an empty set.
 *
 * @param expected approximate number of edges; the set grows if there are more
 */
export function createEdgeSet(expected = 16): EdgeSet {
  const edges = createEdgeList(expected);
  /**
   * A hash table with open addressing, at most half full. An entry is the edge's index plus 1, or 0 if the slot is
   * empty.
   */
  let table = new Uint32Array(2 ** Math.ceil(Math.log2(2 * expected + 32)));

  /** Returns the slot of an edge, or the empty slot where it would be inserted. */
  function findSlot(low: number, high: number): number {
    const mask = table.length - 1;
    const { sources, targets } = edges;
    let slot = hash(low, high) & mask;
    for (let edge = table[slot]; edge !== 0; edge = table[slot]) {
      if (sources[edge - 1] === low && targets[edge - 1] === high) break;
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  function grow(): void {
    table = new Uint32Array(2 * table.length);
    for (let edge = 0; edge < edges.length; edge++)
      table[findSlot(edges.sources[edge], edges.targets[edge])] = edge + 1;
  }

  return {
    edges,
    has: (a, b) => a !== b && table[a < b ? findSlot(a, b) : findSlot(b, a)] !== 0,
    add(a, b) {
      if (a === b) return false;
      const low = Math.min(a, b);
      const high = Math.max(a, b);
      const slot = findSlot(low, high);
      if (table[slot] !== 0) return false;
      edges.add(low, high);
      table[slot] = edges.length;
      if (2 * edges.length > table.length) grow();
      return true;
    },
  };
}

function hash(low: number, high: number): number {
  const mixed = Math.imul(low ^ Math.imul(high, 0x9e3779b1), 0x85ebca6b);
  return mixed ^ (mixed >>> 15);
}
