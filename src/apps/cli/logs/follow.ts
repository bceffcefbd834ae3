import { setTimeout as sleep } from 'node:timers/promises';
import { inputError } from '../../../base/errors/index.ts';
import type { ParsedSimulation } from '../../../cluster/kubernetes/operator/index.ts';
import type { LoggedPod } from './pods.ts';
import type { LogReader } from './read.ts';

/** A Simulation and the pods whose logs to print. */
export interface Looked {
  readonly simulation: ParsedSimulation;
  readonly pods: readonly LoggedPod[];
}

const LOOK_EVERY = 1000;
/** Maximum number of logs to follow, since each takes a connection. */
const MOST_AT_ONCE = 100;
const ENDS = ['Complete', 'Failed', 'Refused'];

/**
 * Prints the logs of all pods, including those that start later, until the Simulation finishes. Returns its last known
 * state.
 */
export async function followLogs(
  look: () => Promise<Looked>,
  reader: LogReader,
  gone: AbortSignal,
): Promise<Looked> {
  const reading = new Set<string>();
  const read = new Set<string>();
  const failed = Promise.withResolvers<never>();
  failed.promise.catch(() => {});

  async function begin(pod: LoggedPod, isAlone: boolean): Promise<void> {
    reading.add(pod.name);
    try {
      await reader.read(pod, { isAlone, follow: true });
      // The connection may close before the pod ends. Then the next look continues its log.
      if (['Succeeded', 'Failed'].includes(pod.phase)) read.add(pod.name);
    } catch (error) {
      failed.reject(error);
    } finally {
      reading.delete(pod.name);
    }
  }

  for (;;) {
    const looked = await Promise.race([look(), failed.promise]);
    const { simulation, pods } = looked;
    const open = pods.filter(({ name }) => !read.has(name));
    if (open.length > MOST_AT_ONCE) {
      throw inputError(
        `--follow supports at most ${MOST_AT_ONCE} pods, but there are ${open.length}: run the command without --follow`,
      );
    }
    const isOver = open.length === 0 && ENDS.includes(simulation.status.state ?? '');
    if (isOver || gone.aborted) return looked;
    for (const pod of open)
      if (pod.phase !== 'Pending' && !reading.has(pod.name)) void begin(pod, pods.length === 1);
    const pause = sleep(LOOK_EVERY, undefined, { signal: gone }).catch(() => {});
    await Promise.race([pause, failed.promise]);
  }
}
