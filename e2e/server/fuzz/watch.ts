import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { processorTime } from '../../../src/runner/processes/activity.ts';
import { readPeakMemory } from '../../../testing/process-figures.ts';

/** Maximum resources of a server. */
export interface Worst {
  /** Memory in MB. */
  megabytes: number;
  /**
   * CPU time before a response to a health check, in milliseconds. On an idle machine, the response takes this time.
   */
  silence: number;
}

interface Watched {
  readonly pid: number;
  readonly port: number;
}

const TICK = 10;
const PAUSE = 50;

/**
 * Watches a server until the signal aborts. Runs in a separate thread, so that the sender does not delay it. Throws if
 * the server has exited or fails its health check.
 */
export async function watch(watched: Watched, over: AbortSignal): Promise<Worst> {
  const thread = new Worker(new URL(import.meta.url), { workerData: watched });
  over.addEventListener('abort', () => thread.postMessage('over'));
  // Rejects if the thread throws.
  const [worst] = await once(thread, 'message');
  return worst;
}

async function inspect({ pid, port }: Watched): Promise<Worst> {
  let isOver = false;
  parentPort!.once('message', () => {
    isOver = true;
  });
  const worst: Worst = { megabytes: 0, silence: 0 };
  const computed = () => processorTime(`${pid}/task/${pid}`) * TICK;
  do {
    const before = computed();
    const answer = await fetch(`http://127.0.0.1:${port}/healthz`, {
      signal: AbortSignal.timeout(60_000),
      headers: { connection: 'close' },
    });
    if (answer.status !== 200) throw new Error(`/healthz says ${answer.status}`);
    await answer.arrayBuffer();
    worst.silence = Math.max(worst.silence, computed() - before);
    await sleep(PAUSE);
  } while (!isOver);
  // The system records the maximum, so that no peak is missed.
  worst.megabytes = readPeakMemory(pid) / 2 ** 20;
  return worst;
}

if (!isMainThread) parentPort!.postMessage(await inspect(workerData));
