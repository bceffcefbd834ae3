import { ROUNDS } from '../../../../base/gen/kernel.ts';
import { type Kernel, loadKernel, writeAddresses } from '../../../../base/runtime/kernel.ts';
import type { Choice } from '../../../../strategies/partners/choice.ts';
import { type AliasTables, largestDegree } from '../../../../strategies/partners/sampling.ts';

/**
 * The functions exported by kernel/rounds. They read and write the memory areas listed in `measureAreas`. `bits` is a
 * mask with one bit for each lane to process.
 */
interface KernelFunctions {
  /** Sets each node to its start code and clears its counters. */
  begin(bits: number): void;
  /** The three steps of a round, for the block of nodes `from` to `to` - 1. */
  draw(from: number, to: number, bits: number): void;
  pick(from: number, to: number, bits: number): void;
  exchange(from: number, to: number, bits: number): void;
  /**
   * Picks partners and performs the exchanges for a block of nodes. It is called instead of `pick` and `exchange` if
   * nodes remember earlier partners.
   */
  remember(from: number, to: number): void;
  /** Counts, for each lane, the nodes that hold the final value, and adds the counts to the `holding` memory area. */
  countHolding(): void;
  /**
   * Finds, for each lane, the largest number of exchanges that any node received, and writes it to the `busiest` memory
   * area.
   */
  findBusiest(bits: number): void;
}

/** The kernel that simulates rounds in lanes. */
export type RoundsKernel = Kernel<KernelFunctions>;

/** Loads the WebAssembly kernel that simulates rounds in lanes. Returns null if the kernel cannot be loaded. */
export function loadRoundsKernel(): RoundsKernel | null {
  return loadKernel(ROUNDS);
}

/** Size of a vector in bytes. */
const VECTOR = 16;
/**
 * The maximum number of lanes. With this many lanes and one byte per value, a node's record fills exactly one cache
 * line.
 */
export const MAX_LANES = 2 * VECTOR;
/** Number of random draws prepared per block. A block fills a quarter of an L1 cache. */
export const BLOCK = 2048;
const ARRAYS = { 1: Uint8Array, 2: Uint16Array, 4: Uint32Array };

/** The parameters that determine the layout of a node's record. */
export interface Shape {
  /** Number of lanes: 1, 16 (for codes of at most two bytes), or 32 (for one-byte codes). */
  readonly lanes: number;
  readonly codeBytes: keyof typeof ARRAYS;
  readonly isSynchronous: boolean;
}

/**
 * Returns the size of a node's record in bytes. For each lane, the record holds the code of the node's value and a
 * one-byte exchange counter. If there is only one lane, the counter has as many bytes as the code.
 */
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
    /** The random keys: `k0` for each lane, then `k1` for each lane. */
    keys: 8 * MAX_LANES,
    /** Per lane: the code that all nodes hold once the run has converged. */
    finals: MAX_LANES,
    /**
     * One count per lane in each area. `useful` counts the exchanges that changed a node's value. `holding` counts the
     * nodes that have the final value. `busiest` is the largest number of exchanges that any node received.
     */
    useful: 4 * lanes,
    holding: 4 * lanes,
    busiest: 4 * lanes,
    /** Per lane: the sum of the greater code of each exchange. See `LaneRounds.informed`. */
    informed: 4 * lanes,
    /** Scratch space for moving values between vectors and individual lanes. */
    scratch: MAX_LANES,
    /** The random words and the partner picks of a block. */
    words: 4 * BLOCK,
    lowWords: memory === null ? 0 : 4 * BLOCK,
    picks: BLOCK,
    /**
     * One record per node. A record holds the code of the node's value in each lane, followed by the number of
     * exchanges that the node has received in each lane.
     */
    records,
    /** The records at the start of a synchronous round. */
    before: isSynchronous ? records : 0,
    /** Per node: the start code. */
    codes: 4 * nodeCount,
    /** The graph. Each neighbor is stored as the address of its record. */
    offsets: 4 * (nodeCount + 1),
    neighbors: 4 * neighbors.length,
    /**
     * The alias tables for weighted sampling, and compact copies with one byte per entry. `keepBytes` holds the
     * probabilities in units of 1/256. `aliasBytes` holds each alias as a position in the node's neighbor list.
     */
    keep: 8 * aliased,
    alias: 4 * aliased,
    keepBytes: aliased,
    aliasBytes: aliased,
    /**
     * The arrays of the nodes' partner memory (see `Memory`). `sums` is scratch space for the running sums of one
     * node's weights. `weights` and `sums` are padded, because the scan that picks a partner reads up to 3 weights past
     * the end.
     */
    weights: memory === null ? 0 : 8 * (remembered + 3),
    startWeights: 8 * remembered,
    reverse: 4 * remembered,
    sums: memory === null ? 0 : 8 * (largestDegree(offsets) + 3),
    /** Per node: the address of its entry in `spills`, or 0 if it has none. */
    spillOf: 4 * nodeCount,
    /**
     * Wider counters for nodes whose small exchange counters have overflowed. Each entry holds the address of the
     * node's record, followed by a 32-bit counter for each lane. Most of this area is never touched.
     */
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

  /**
   * Copies the weights of a `Choice` into the kernel's memory. The argument must be the same as the `choice` that was
   * passed to `layOut`, except for its weights.
   */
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
    informed: view('informed'),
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
