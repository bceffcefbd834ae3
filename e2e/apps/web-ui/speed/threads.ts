/** CPU time of threads on Linux. */
import { readdirSync, readFileSync } from 'node:fs';
import { setPriority } from 'node:os';

/** Name of Node's worker threads. */
const WORKER = 'WorkerThread';

/** Returns the CPU time of the worker threads of a process on this machine, by thread, in seconds. */
export function workerSeconds(pid: number): Map<number, number> {
  const seconds = new Map<number, number>();
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    try {
      if (readFileSync(`/proc/${pid}/task/${thread}/comm`, 'utf8').trim() !== WORKER) continue;
      const [ran] = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ');
      seconds.set(Number(thread), Number(ran) / 1e9);
    } catch {
      // The thread has exited in the meantime.
    }
  }
  return seconds;
}

/** Gives a process the lowest priority. */
export function stepBack(pid: number): void {
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    try {
      setPriority(Number(thread), 19);
    } catch {
      // The process has exited in the meantime.
    }
  }
}
