import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

/**
 * Checks whether a process uses any CPU time during the next `milliseconds`, or is waiting for a core afterward.
 * Aborting the signal ends the observation early.
 */
export type IsComputing = (milliseconds: number, signal?: AbortSignal) => Promise<boolean>;

/**
 * Creates a function that checks whether a local process is using the CPU. A process that neither uses the CPU nor
 * responds is hung. Where the system does not tell, as on Windows, a process counts as computing until it exits.
 */
export function createCpuActivityCheck(pid: number): IsComputing {
  return async (milliseconds, signal) => {
    const before = await readActivity(pid);
    // Do not unref this timer: once all hosts have been killed, nothing else keeps this process alive.
    await sleep(milliseconds, undefined, { signal }).catch(() => {});
    if (before === null || signal?.aborted) return true;
    const after = await readActivity(pid);
    // On an overloaded machine, a runnable process may get less than a clock tick.
    return after === null || after.time !== before.time || after.state.startsWith('R');
  };
}

/** Returns the state of a process, as `ps` abbreviates it, and its CPU time. Returns null if they are unknown. */
async function readActivity(pid: number): Promise<{ state: string; time: unknown } | null> {
  if (process.platform === 'win32') return null;
  // A container may have no ps.
  if (process.platform === 'linux')
    return { state: readStat(pid)[0] ?? '', time: processorTime(pid) };
  return promisify(execFile)('ps', ['-o', 'state=', '-o', 'time=', '-p', `${pid}`]).then(
    ({ stdout }) => {
      const [state, time] = stdout.trim().split(/\s+/);
      return { state, time };
    },
    () => null,
  );
}

/**
 * Returns the CPU time that a process has used, in system clock ticks (typically 10 ms). Returns 0 if the process does
 * not exist.
 *
 * @param of the process id, or "pid/task/pid" for only its main thread
 */
export function processorTime(of: number | string): number {
  const [user = 0, system = 0] = readStat(of).slice(11).map(Number);
  return user + system;
}

/** Returns the fields of /proc/PID/stat from the state on, or none if the process does not exist. */
export function readStat(of: number | string): string[] {
  try {
    const stat = readFileSync(`/proc/${of}/stat`, 'utf8');
    // The fields come after the process name, which is in parentheses and may contain any character.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  } catch {
    return [];
  }
}
