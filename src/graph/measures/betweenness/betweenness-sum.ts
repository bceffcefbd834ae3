import { nextTurn } from '../../../base/runtime/next-turn.ts';
import { createFastBrandes, type SumSources } from './brandes.ts';

/** Execution options, which do not affect the result. */
export interface SumOptions {
  /** Number of worker threads (default: 1). */
  readonly jobs?: number;
  readonly signal?: AbortSignal;
  /** Called with the number of finished chunks. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** The minimum amount of work that justifies starting worker threads, measured as sources * (nodes + 2 * edges). */
export const LARGE_BETWEENNESS_WORK = 3e7;

/** Checks whether there is enough work for worker threads. */
export function isLarge(
  graph: { readonly offsets: Uint32Array; readonly neighbors: Uint32Array },
  sources: number,
): boolean {
  return sources * (graph.offsets.length + graph.neighbors.length) >= LARGE_BETWEENNESS_WORK;
}

/** The dependency values of Brandes' betweenness algorithm (see `SumSources`), summed over all source nodes. */
export interface DependencySums {
  /** The sum for each node. */
  readonly total: Float64Array;
  /** Number of chunks of sources. */
  readonly chunks: number;
  /** The sum of s², over all chunks and nodes, where s is the sum that one chunk contributes to one node. */
  readonly squares: number;
}

/** Adds the sums of a chunk. Chunks may arrive in any order. Returns true once all chunks have been added. */
type Add = (chunk: number, sums: Float64Array) => boolean;

/** Sums all chunks of the work in several threads. */
export type SumInThreads = (
  work: BetweennessWork,
  threads: number,
  add: Add,
  signal?: AbortSignal,
) => Promise<void>;

/**
 * Sums the dependencies of all sources.
 *
 * @param sumInThreads used if `jobs` is above 1 and the work is large enough for threads; if omitted, the current
 * thread does all the work
 */
export async function sumDependencies(
  work: BetweennessWork,
  { jobs = 1, signal, onProgress }: SumOptions,
  sumInThreads?: SumInThreads,
): Promise<DependencySums> {
  signal?.throwIfAborted();
  const total = new Float64Array(work.offsets.length - 1);
  let squares = 0;
  const addUp = (sums: Float64Array) => {
    // Accumulate in a local variable, because updating a captured variable would allocate for each node.
    let all = squares;
    for (let node = 0; node < total.length; node++) {
      total[node] += sums[node];
      all += sums[node] * sums[node];
    }
    squares = all;
  };
  const add = createOrderedAdder(addUp, chunkCount(work), onProgress);
  const threads = Math.min(jobs, chunkCount(work));
  if (sumInThreads !== undefined && threads > 1 && isLarge(work, work.sources.length)) {
    await sumInThreads(work, threads, add, signal);
  } else {
    await sumInCurrentThread(work, add, signal);
  }
  return { total, chunks: chunkCount(work), squares };
}

/**
 * Creates a function that accepts the chunks' sums in any order, and adds them up in order of chunk index. That
 * function returns true once all chunks have been added.
 */
function createOrderedAdder(
  addUp: (sums: Float64Array) => void,
  chunks: number,
  onProgress?: SumOptions['onProgress'],
): Add {
  const waiting = new Map<number, Float64Array>();
  let next = 0;
  return (chunk, sums) => {
    waiting.set(chunk, sums);
    for (let ready = waiting.get(next); ready; ready = waiting.get(next)) {
      addUp(ready);
      waiting.delete(next++);
    }
    onProgress?.(next, chunks);
    return next === chunks;
  };
}

async function sumInCurrentThread(
  work: BetweennessWork,
  add: Add,
  signal?: AbortSignal,
): Promise<void> {
  const sumSources = createFastBrandes(work.offsets, work.neighbors);
  for (let chunk = 0; chunk < chunkCount(work); chunk++) {
    add(chunk, sumChunk(sumSources, work, chunk));
    await nextTurn();
    signal?.throwIfAborted();
  }
}

/** The input of the betweenness sum, in shared memory if worker threads are used. */
export interface BetweennessWork {
  readonly offsets: Uint32Array;
  readonly neighbors: Uint32Array;
  readonly sources: Uint32Array;
}

/** The chunk size is fixed, so that the order of additions does not depend on the number of threads. */
const SOURCES_PER_CHUNK = 16;

/** Returns the number of chunks. */
export function chunkCount(work: BetweennessWork): number {
  return Math.ceil(work.sources.length / SOURCES_PER_CHUNK);
}

/** Returns, for each node, the sum of its dependency values over the source nodes of one chunk. */
export function sumChunk(
  sumSources: SumSources,
  work: BetweennessWork,
  chunk: number,
): Float64Array<ArrayBuffer> {
  const start = chunk * SOURCES_PER_CHUNK;
  return sumSources(work.sources.subarray(start, start + SOURCES_PER_CHUNK));
}
