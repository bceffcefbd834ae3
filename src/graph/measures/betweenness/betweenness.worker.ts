import { parentPort, workerData } from 'node:worker_threads';
import { type BetweennessWork, sumChunk } from './betweenness-chunk.ts';
import { createFastBrandes } from './fast-brandes.ts';

const work = workerData as BetweennessWork;
const sumSources = createFastBrandes(work.offsets, work.neighbors);
parentPort!.on('message', (chunk: number) => {
  const sums = sumChunk(sumSources, work, chunk);
  parentPort!.postMessage({ chunk, sums }, [sums.buffer]);
});
