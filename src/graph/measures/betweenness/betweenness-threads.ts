import type { Worker } from 'node:worker_threads';
import { startThread } from '../../../base/runtime/index.ts';
import { inSharedMemory } from '../../graph.ts';
import type { SumInThreads } from './betweenness-sum.ts';
import { type BetweennessWork, chunkCount } from './betweenness-sum.ts';

/**
 * Computes the betweenness sums for all chunks of source nodes in worker threads. Throws the signal's reason if the
 * signal is aborted.
 */
export const sumInThreads: SumInThreads = async (given, threads, add, signal) => {
  const work = shared(given);
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const abort = () => reject(signal?.reason);
  signal?.addEventListener('abort', abort);
  const workers: Worker[] = [];
  let next = 0;
  try {
    while (workers.length < threads) {
      const receive = (done: { chunk: number; sums: Float64Array }) => {
        if (add(done.chunk, done.sums)) resolve();
        else if (next < chunkCount(work)) worker.postMessage(next++);
      };
      const worker = startThread(
        'src/graph/measures/betweenness/betweenness.worker',
        work,
        receive,
        reject,
      );
      workers.push(worker);
      worker.postMessage(next++);
    }
    await promise;
  } finally {
    signal?.removeEventListener('abort', abort);
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
};

function shared(work: BetweennessWork): BetweennessWork {
  return {
    offsets: inSharedMemory(work.offsets),
    neighbors: inSharedMemory(work.neighbors),
    sources: inSharedMemory(work.sources),
  };
}
