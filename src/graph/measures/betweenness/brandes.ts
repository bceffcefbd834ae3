import { BRANDES } from '../../../base/gen/kernel.ts';
import { loadKernel, writeAddresses } from '../../../base/runtime/kernel.ts';

/**
 * Returns, for every node v, the sum of the dependencies of the given source nodes on v (U. Brandes: A faster algorithm
 * for betweenness centrality, J. Math. Sociology 25, 2001). For each target, take the share of shortest paths from the
 * source to that target that pass through v. The source's dependency on v is the sum of these shares.
 *
 * If a path count overflows a double, all sums become NaN.
 */
export type SumSources = (sources: Iterable<number>) => Float64Array<ArrayBuffer>;

/**
 * Creates the JavaScript implementation of Brandes' algorithm for a graph. Its working arrays are reused for all
 * sources.
 */
export function createBrandes(offsets: Uint32Array, neighbors: Uint32Array): SumSources {
  const nodeCount = offsets.length - 1;
  const order = new Uint32Array(nodeCount);
  const depth = new Int32Array(nodeCount).fill(-1);
  const paths = new Float64Array(nodeCount);
  const dependency = new Float64Array(nodeCount);

  function addDependencies(source: number, sums: Float64Array): void {
    let reached = 0;
    order[reached++] = source;
    depth[source] = 0;
    paths[source] = 1;
    for (let head = 0; head < reached; head++) {
      const node = order[head];
      const next = depth[node] + 1;
      const count = paths[node];
      for (let i = offsets[node], end = offsets[node + 1]; i < end; i++) {
        const neighbor = neighbors[i];
        if (depth[neighbor] === next) {
          paths[neighbor] += count;
        } else if (depth[neighbor] < 0) {
          depth[neighbor] = next;
          paths[neighbor] = count;
          order[reached++] = neighbor;
        }
      }
    }
    for (let tail = reached - 1; tail > 0; tail--) {
      const node = order[tail];
      const previous = depth[node] - 1;
      if (paths[node] === Infinity) sums.fill(Number.NaN);
      sums[node] += dependency[node];
      const share = (1 + dependency[node]) / paths[node];
      for (let i = offsets[node], end = offsets[node + 1]; i < end; i++) {
        const neighbor = neighbors[i];
        if (depth[neighbor] === previous) dependency[neighbor] += paths[neighbor] * share;
      }
    }
    for (let head = 0; head < reached; head++) {
      depth[order[head]] = -1;
      dependency[order[head]] = 0;
    }
  }

  return (sources) => {
    const sums = new Float64Array(nodeCount);
    for (const source of sources) addDependencies(source, sums);
    return sums;
  };
}

/** On graphs with fewer nodes, loading the WebAssembly kernel takes more time than it saves. */
const MIN_KERNEL_NODES = 100;
/** The value of a node's entry in `marks` before a search. kernel/brandes.ts restores it after each search. */
const UNREACHED = 4 << 16;

/**
 * Creates the WebAssembly implementation of Brandes' algorithm. Falls back to `createBrandes` if the graph is small or
 * the kernel is not available.
 */
export function createFastBrandes(offsets: Uint32Array, neighbors: Uint32Array): SumSources {
  const fast = offsets.length > MIN_KERNEL_NODES ? createKernelBrandes(offsets, neighbors) : null;
  return fast ?? createBrandes(offsets, neighbors);
}

/**
 * Creates the implementation in kernel/brandes.ts. Returns null if the kernel is not available or cannot hold the
 * graph.
 */
export function createKernelBrandes(
  offsets: Uint32Array,
  neighbors: Uint32Array,
): SumSources | null {
  const nodeCount = offsets.length - 1;
  const kernel = loadKernel<{ addDependencies(source: number): 0 | 1 }>(BRANDES);
  const memory = kernel?.divide({
    offsets: offsets.byteLength,
    /**
     * In this memory region and the regions below, a node is identified by the address of its entry in `marks`, not by
     * its index.
     */
    neighbors: neighbors.byteLength,
    /** Per node: its search state. */
    marks: 4 * nodeCount,
    /** Per node: the number of shortest paths to it, and the source's dependency on it. */
    numbers: 16 * nodeCount,
    sums: 8 * nodeCount,
    /** The nodes in order of depth, plus one spare entry because the search writes past the end. */
    order: 4 * (nodeCount + 1),
    /**
     * Pairs of edge endpoints. The edges found so far on shortest paths come first, followed by all edges at the
     * current search depth.
     */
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
