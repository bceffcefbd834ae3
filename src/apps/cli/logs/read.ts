import { type Cluster, KubernetesError } from '../../../cluster/kubernetes/api/index.ts';
import { notice, type Printer } from '../terminal/print.ts';
import type { LoggedPod } from './pods.ts';

export interface ReadOptions {
  /** Whether this is the only pod. Otherwise each line begins with the name of its pod. */
  readonly isAlone: boolean;
  /** Whether to wait for new lines until the pod ends. */
  readonly follow?: boolean;
}

/** Prints logs of pods. */
export interface LogReader {
  /** Prints the new lines of a pod's log, or a notice if the log cannot be read. */
  read(pod: LoggedPod, options: ReadOptions): Promise<void>;
  hasPrinted(): boolean;
  /** Whether the last attempt to read some log failed. */
  hasFailed(): boolean;
}

/** Statuses that would be the same for every pod: no connection, invalid credentials, missing permission. */
const HOPELESS = [0, 401, 403];
/** A line with its time. Messages of the kubelet itself have none. */
const TIMED = /^(\d{4}-\d\d-\d\dT\S+) (.*)$/s;

/** Creates a reader that prints with this printer, and stops when the output is closed. */
export function createLogReader(cluster: Cluster, { print, gone }: Printer): LogReader {
  /** The time of each pod's last printed line. Requests have a resolution of one second, so lines can repeat. */
  const printed = new Map<string, string>();
  const said = new Set<string>();
  const failed = new Set<string>();

  return {
    hasPrinted: () => printed.size > 0,
    hasFailed: () => failed.size > 0,
    async read({ name, namespace, container, phase }, { isAlone, follow }) {
      if (phase === 'Pending') return notice(`${name} has not started yet`);
      const since = printed.get(name);
      const begin = isAlone ? '' : `[${name}] `;
      try {
        const options = { follow, since, signal: gone };
        for await (const line of cluster.logs({ name, namespace }, container, options)) {
          const [, time = '', text = line] = TIMED.exec(line) ?? [];
          if (time !== '' && time <= (printed.get(name) ?? '')) continue;
          if (time !== '') printed.set(name, time);
          await print(`${begin}${text}\n`);
        }
        failed.delete(name);
      } catch (error) {
        if (gone.aborted) return;
        if (!(error instanceof KubernetesError) || HOPELESS.includes(error.status)) throw error;
        if (!said.has(error.message)) notice(error.message);
        said.add(error.message);
        failed.add(name);
      }
    },
  };
}
