import { BRANDES } from '../../../base/gen/kernel.ts';
import { loadKernel, writeAddresses } from '../../../base/runtime/kernel.ts';
import { createBrandes, type SumSources } from './brandes.ts';

/** On smaller graphs, loading the kernel takes longer than it saves. */
const FEWEST_NODES = 100;
/** The marks of a node before a search, as kernel/brandes.ts leaves them. */
const UNREACHED = 4 << 16;

/** Creates the accumulation of createBrandes in WebAssembly, or in JavaScript if that is not available. */
export function createFastBrandes(offsets: Uint32Array, neighbors: Uint32Array): SumSources {
  const fast = offsets.length > FEWEST_NODES ? createKernelBrandes(offsets, neighbors) : null;
  return fast ?? createBrandes(offsets, neighbors);
}

/** Creates the accumulation of kernel/brandes.ts; null if the kernel is not available or cannot hold the graph. */
export function createKernelBrandes(
  offsets: Uint32Array,
  neighbors: Uint32Array,
): SumSources | null {
  const nodeCount = offsets.length - 1;
  const kernel = loadKernel<{ addDependencies(source: number): 0 | 1 }>(BRANDES);
  const memory = kernel?.divide({
    offsets: offsets.byteLength,
    /** Here and below, a node is the address of its marks. */
    neighbors: neighbors.byteLength,
    /** By node: what the search knows about it. */
    marks: 4 * nodeCount,
    /** By node: the number of shortest paths to it, and the source's dependency on it. */
    numbers: 16 * nodeCount,
    sums: 8 * nodeCount,
    /** The nodes by depth. The search writes one entry too many. */
    order: 4 * (nodeCount + 1),
    /** The two nodes of each edge on a shortest path, then of all edges of the current depth. */
    steps: 8 * (neighbors.length + 8),
  });
  if (!kernel || !memory) return null;
  const { buffer, at } = memory;
  new Uint32Array(buffer, at.offsets).set(offsets);
  writeAddresses(neighbors, at.marks, 4, new Uint32Array(buffer, at.neighbors));
  new Int32Array(buffer, at.marks, nodeCount).fill(UNREACHED);
  const sums = new Float64Array(buffer, at.sums, nodeCount);
  return (sources) => {
    sums.fill(0);
    for (const source of sources) {
      if (!kernel.functions.addDependencies(source)) sums.fill(Number.NaN);
    }
    return sums.slice();
  };
}
