import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { replayGraph, type Task } from './replay.ts';

/** Repeats all tasks in several threads. The results do not depend on their number. */
export async function replayAll(
  tasks: readonly Task[],
  jobs: number,
): Promise<Map<number, number[]>[]> {
  const results: Map<number, number[]>[] = [];
  if (jobs === 1) {
    for (const task of tasks) results.push(await replayGraph(task));
    return results;
  }
  let next = 0;
  const workers = Array.from(
    { length: Math.min(jobs, tasks.length) },
    () => new Worker(new URL('./replay.worker.ts', import.meta.url)),
  );
  try {
    await Promise.all(
      workers.map(async (worker) => {
        while (next < tasks.length) {
          const index = next++;
          worker.postMessage(tasks[index]);
          [results[index]] = await once(worker, 'message');
        }
      }),
    );
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
  return results;
}
