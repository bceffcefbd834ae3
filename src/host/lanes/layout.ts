import type { Choice } from '../choice.ts';
import { type AliasTables, largestDegree } from '../draws/sampling.ts';
import type { RoundsKernel } from './kernel.ts';

/** Size of a vector in bytes, and so the largest number of lanes. */
export const VECTOR = 16;
/** Number of draws that are prepared at a time. They fill a quarter of a first-level cache. */
export const BLOCK = 2048;
const ARRAYS = { 1: Uint8Array, 2: Uint16Array, 4: Uint32Array };

/** The form of the nodes' records. */
export interface Shape {
  /** Either 1, or as many as fill a vector. */
  readonly lanes: number;
  readonly codeBytes: keyof typeof ARRAYS;
  readonly isSynchronous: boolean;
}

/** Returns the size of each area of the kernel's memory in bytes. */
function measureAreas({ offsets, neighbors, tables, memory }: Choice, shape: Shape) {
  const nodeCount = offsets.length - 1;
  const { lanes, codeBytes, isSynchronous } = shape;
  const records = nodeCount * 2 * lanes * codeBytes;
  const aliased = tables === null ? 0 : neighbors.length;
  const remembered = memory === null ? 0 : neighbors.length;
  return {
    /** k0 by lane, then k1 by lane. */
    keys: 8 * VECTOR,
    /** By lane: the code that all nodes hold in the end. */
    finals: VECTOR,
    /** By lane: exchanges that changed a code, nodes with the final code, and the most exchanges that a node received. */
    useful: 4 * lanes,
    holding: 4 * lanes,
    busiest: 4 * lanes,
    /** The draws and the picks of a block. */
    words: 4 * BLOCK,
    lowWords: memory === null ? 0 : 4 * BLOCK,
    picks: codeBytes * BLOCK,
    /** By node: its codes by lane, then counters of the same size for the exchanges that it received. */
    records,
    /** The records at the start of a synchronous round. */
    before: isSynchronous ? records : 0,
    /** By node: the start code. */
    codes: 4 * nodeCount,
    /** The graph. A neighbor is the address of its record. */
    offsets: 4 * (nodeCount + 1),
    neighbors: 4 * neighbors.length,
    /** The alias tables, and the same in bytes: 256ths, and positions among a node's neighbors. */
    keep: 8 * aliased,
    alias: 4 * aliased,
    keepBytes: aliased,
    aliasBytes: aliased,
    /** The arrays of a Memory, and the running sums of one node's weights. */
    weights: 8 * remembered,
    startWeights: 8 * remembered,
    reverse: 4 * remembered,
    sums: memory === null ? 0 : 8 * largestDegree(offsets),
    /** By node: the address of its entry in `spills`, or 0. */
    spillOf: 4 * nodeCount,
    /** For each node whose counters were too small: the address of its record, then 32-bit counters. Mostly untouched. */
    spills: 4 * nodeCount * (1 + lanes),
  };
}

/**
 * Lays out the kernel's memory and copies the graph into it. Returns views of the areas that change; null if
 * there is not enough memory.
 */
export function layOut(kernel: RoundsKernel, choice: Choice, shape: Shape) {
  const { offsets, neighbors, tables, memory } = choice;
  const { lanes, codeBytes } = shape;
  const sizes = measureAreas(choice, shape);
  type Area = keyof typeof sizes;
  const areas = kernel.divide(sizes);
  if (areas === null) return null;
  const { at, buffer } = areas;
  kernel.set({ nodeCount: offsets.length - 1, lanes, codeBytes, spillCount: 0 });
  const view = (area: Area, bytes: Shape['codeBytes'] = 4) =>
    new ARRAYS[bytes](buffer, at[area], sizes[area] / bytes);

  view('spillOf').fill(0);
  view('offsets').set(offsets);
  writeAddresses(neighbors, at.records, 2 * lanes * codeBytes, view('neighbors'));
  if (tables !== null) {
    new Float64Array(buffer, at.keep).set(tables.keep);
    view('alias').set(tables.alias);
  }
  if (memory !== null) {
    kernel.set({ factor: memory.factor, isForgetful: +(memory.kind === 'complex') });
    new Float64Array(buffer, at.startWeights).set(memory.start);
    view('reverse').set(memory.reverse);
  } else if (tables !== null) {
    writeBytes(offsets, tables, view('keepBytes', 1), view('aliasBytes', 1));
  }
  return {
    keys: view('keys'),
    finals: view('finals', codeBytes),
    useful: view('useful'),
    holding: view('holding'),
    busiest: view('busiest'),
    records: view('records', codeBytes),
    before: view('before', codeBytes),
    codes: view('codes'),
    weights: view('weights'),
    startWeights: view('startWeights'),
  };
}

type View = Uint8Array | Uint16Array | Uint32Array;

function writeAddresses(nodes: Uint32Array, first: number, stride: number, out: View): void {
  for (let slot = 0; slot < nodes.length; slot++) out[slot] = first + stride * nodes[slot];
}

function writeBytes(offsets: Uint32Array, tables: AliasTables, keep: View, alias: View): void {
  for (let node = 0; node + 1 < offsets.length; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      keep[slot] = Math.min(255, 256 * tables.keep[slot]);
      alias[slot] = tables.alias[slot] - offsets[node];
    }
  }
}
