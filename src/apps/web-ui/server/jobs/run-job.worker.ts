import { parentPort, workerData } from 'node:worker_threads';
import { reportUncaught } from '../../../../base/runtime/threads.ts';
import { type JobRequest, type Post, runJob, runSimulation } from './run-job.ts';
import type { SearchRequest } from './run-search.ts';

reportUncaught();
const port = parentPort!;
const canceled = new AbortController();
// The only message that the server sends is a cancellation request.
port.on('message', () => canceled.abort(new Error('canceled')));
const post: Post = (event, transfer) => port.postMessage(event, transfer ?? []);

async function work(request: JobRequest | SearchRequest): Promise<void> {
  if ('simulation' in request) return runSimulation(request, post, canceled.signal);
  // Each job has a new thread, so a simulation should not wait for the code of the analysis.
  const { runSearch } = await import('./run-search.ts');
  return runSearch(request, post, canceled.signal);
}

await runJob(() => work(workerData), post, canceled.signal);
