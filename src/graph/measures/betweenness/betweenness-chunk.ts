import type { SumSources } from './brandes.ts';

/** The input of the betweenness sum, in shared memory if worker threads are used. */
export interface BetweennessWork {
  readonly offsets: Uint32Array;
  readonly neighbors: Uint32Array;
  readonly sources: Uint32Array;
}

/** Fixed, so that the additions and their order do not depend on the number of threads. */
const SOURCES_PER_CHUNK = 16;

/** Returns the number of chunks. */
export function chunkCount(work: BetweennessWork): number {
  return Math.ceil(work.sources.length / SOURCES_PER_CHUNK);
}

/** Sums the dependencies of one chunk's sources for each node. */
export function sumChunk(
  sumSources: SumSources,
  work: BetweennessWork,
  chunk: number,
): Float64Array<ArrayBuffer> {
  const start = chunk * SOURCES_PER_CHUNK;
  return sumSources(work.sources.subarray(start, start + SOURCES_PER_CHUNK));
}
