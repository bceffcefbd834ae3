import { parentPort, workerData } from 'node:worker_threads';
import { type BetweennessWork, sumChunk } from './betweenness-sum.ts';
import { createFastBrandes } from './brandes.ts';

const work = workerData as BetweennessWork;
const sumSources = createFastBrandes(work.offsets, work.neighbors);
parentPort!.on('message', (chunk: number) => {
  const sums = sumChunk(sumSources, work, chunk);
  parentPort!.postMessage({ chunk, sums }, [sums.buffer]);
});
