import { ROUNDS } from '../../../base/gen/kernel.ts';
import { type Kernel, loadKernel, writeAddresses } from '../../../base/runtime/kernel.ts';
import type { Choice } from '../../../model/partners/choice.ts';
import { type AliasTables, largestDegree } from '../../../model/partners/sampling.ts';

/**
 * The functions of kernel/rounds. They read and write the areas that layout.ts describes. `bits` has a bit
 * for each lane that is meant.
 */
interface KernelFunctions {
  /** Gives the nodes their start codes, and clears their counters. */
  begin(bits: number): void;
  /** The three steps of a round for a block: the nodes from `from` to `to` - 1. */
  draw(from: number, to: number, bits: number): void;
  pick(from: number, to: number, bits: number): void;
  exchange(from: number, to: number, bits: number): void;
  /** Takes the place of `pick` and `exchange` if nodes have memory. */
  remember(from: number, to: number): void;
  /** Adds to the area `holding`. */
  countHolding(): void;
  /** Writes the area `busiest`. */
  findBusiest(bits: number): void;
}

/** The kernel that plays rounds. */
export type RoundsKernel = Kernel<KernelFunctions>;

/** Loads the kernel that plays rounds; null as for loadKernel. */
export function loadRoundsKernel(): RoundsKernel | null {
  return loadKernel(ROUNDS);
}

/** Size of a vector in bytes. */
const VECTOR = 16;
/** With codes of one byte, the record of a node then fills a cache line. */
export const MOST_LANES = 2 * VECTOR;
/** Number of draws that are prepared at a time. They fill a quarter of a first-level cache. */
export const BLOCK = 2048;
const ARRAYS = { 1: Uint8Array, 2: Uint16Array, 4: Uint32Array };

/** The form of the nodes' records. */
export interface Shape {
  /** 1; 16 if a code has at most two bytes; or 32 if it has one. */
  readonly lanes: number;
  readonly codeBytes: keyof typeof ARRAYS;
  readonly isSynchronous: boolean;
}

/** Returns the size of a node's record in bytes. A counter has one byte, or in a single lane the size of the code. */
export function measureRecord({ lanes, codeBytes }: Shape): number {
  return lanes === 1 ? 2 * codeBytes : lanes * (codeBytes + 1);
}

/** Returns the size of each area of the kernel's memory in bytes. */
function measureAreas({ offsets, neighbors, tables, memory }: Choice, shape: Shape) {
  const nodeCount = offsets.length - 1;
  const { lanes, isSynchronous } = shape;
  const records = nodeCount * measureRecord(shape);
  const aliased = tables === null ? 0 : neighbors.length;
  const remembered = memory === null ? 0 : neighbors.length;
  return {
    /** k0 by lane, then k1 by lane. */
    keys: 8 * MOST_LANES,
    /** By lane: the code that all nodes hold in the end. */
    finals: MOST_LANES,
    /** By lane: exchanges that changed a code, nodes with the final code, and the most exchanges that a node received. */
    useful: 4 * lanes,
    holding: 4 * lanes,
    busiest: 4 * lanes,
    /** For moving numbers between vectors and lanes. */
    scratch: MOST_LANES,
    /** The draws and the picks of a block. */
    words: 4 * BLOCK,
    lowWords: memory === null ? 0 : 4 * BLOCK,
    picks: BLOCK,
    /** By node: its codes by lane, then its counters for the exchanges that it received. */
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
    /** The arrays of a Memory, and the running sums of one node's weights. A scan reads up to 3 weights too many. */
    weights: memory === null ? 0 : 8 * (remembered + 3),
    startWeights: 8 * remembered,
    reverse: 4 * remembered,
    sums: memory === null ? 0 : 8 * (largestDegree(offsets) + 3),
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
  const { offsets, neighbors, memory } = choice;
  const { lanes, codeBytes } = shape;
  const sizes = measureAreas(choice, shape);
  type Area = keyof typeof sizes;
  const areas = kernel.divide(sizes);
  if (areas === null) return null;
  const { at, buffer } = areas;
  const recordBytes = measureRecord(shape);
  kernel.set({ nodeCount: offsets.length - 1, lanes, codeBytes, recordBytes, spillCount: 0 });
  const view = (area: Area, bytes: Shape['codeBytes'] = 4) =>
    new ARRAYS[bytes](buffer, at[area], sizes[area] / bytes);

  view('spillOf').fill(0);
  view('offsets').set(offsets);
  writeAddresses(neighbors, at.records, recordBytes, view('neighbors'));
  if (memory !== null) {
    kernel.set({ factor: memory.factor, isForgetful: +(memory.kind === 'complex') });
    view('weights').fill(0, 2 * neighbors.length);
    view('reverse').set(memory.reverse);
  }

  /** Copies the weights of a choice that differs from the first one in nothing else. */
  function writeWeights({ tables, memory }: Choice): void {
    if (memory !== null) new Float64Array(buffer, at.startWeights).set(memory.start);
    if (tables === null) return;
    new Float64Array(buffer, at.keep).set(tables.keep);
    view('alias').set(tables.alias);
    if (memory === null) writeBytes(offsets, tables, view('keepBytes', 1), view('aliasBytes', 1));
  }

  writeWeights(choice);
  return {
    writeWeights,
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

function writeBytes(offsets: Uint32Array, tables: AliasTables, keep: View, alias: View): void {
  for (let node = 0; node + 1 < offsets.length; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      keep[slot] = Math.min(255, 256 * tables.keep[slot]);
      alias[slot] = tables.alias[slot] - offsets[node];
    }
  }
}
