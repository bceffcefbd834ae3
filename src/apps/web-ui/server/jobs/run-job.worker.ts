import { parentPort, workerData } from 'node:worker_threads';
import { reportUncaught } from '../../../../base/runtime/threads.ts';
import { type JobRequest, runJob } from './run-job.ts';

reportUncaught();
const port = parentPort!;
const canceled = new AbortController();
// The only message that the server sends is a cancellation request.
port.on('message', () => canceled.abort(new Error('canceled')));
await runJob(
  workerData as JobRequest,
  (event, transfer) => port.postMessage(event, transfer ?? []),
  canceled.signal,
);
