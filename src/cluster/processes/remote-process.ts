import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HostClient } from '../host/client/index.ts';

/** A process that holds nodes. */
export interface RemoteProcess {
  readonly client: HostClient;
  /** The address at which it listens for exchanges, "host:port". */
  readonly peerAddress: string;
  /** The epoch of its last configuration, maybe by another runner; absent if it has none. */
  readonly epoch?: number;
  /**
   * How the process ended, such as "was killed by SIGKILL"; null while it runs. Absent for processes that others
   * started.
   */
  readonly fate?: () => string | null;
  /** Absent for processes that others started. */
  readonly isComputing?: IsComputing;
}

/** Checks whether a process uses processor time within a number of milliseconds, or until the signal aborts. */
export type IsComputing = (milliseconds: number, signal?: AbortSignal) => Promise<boolean>;

/**
 * Returns a check for whether a local process is computing: a process that neither computes nor answers hangs. Returns
 * undefined if the system does not provide this (only Linux does).
 */
export function computingOf(pid: number | undefined): IsComputing | undefined {
  if (process.platform !== 'linux' || pid === undefined) return undefined;
  return async (milliseconds, signal) => {
    const before = processorTime(pid);
    // The timer keeps this program alive. Once all hosts are killed, nothing else does.
    await sleep(milliseconds, undefined, { signal }).catch(() => {});
    return processorTime(pid) !== before;
  };
}

/**
 * Returns the processor time that a process has used, in ticks of the system, mostly of 10 ms; 0 if the process does
 * not exist.
 *
 * @param of its pid, or "pid/task/pid" for its first thread alone
 */
export function processorTime(of: number | string): number {
  try {
    const stat = readFileSync(`/proc/${of}/stat`, 'utf8');
    // The fields follow the name in brackets, which may contain any character.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [user, system] = fields.slice(11).map(Number);
    return user + system;
  } catch {
    return 0;
  }
}
