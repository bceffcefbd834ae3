import { readdirSync, readFileSync } from 'node:fs';
import { inputError } from '../../base/errors/index.ts';

/** Open files that each child process takes in its parent: its standard streams, and the connection to it. */
const FILES_EACH = 4;
/** Reserve for files that are open for a short time, such as results being written. */
const FILES_AT_TIMES = 20;

/**
 * Checks that this process may open enough files for a number of child processes, if the system reports its limit
 * (Linux).
 *
 * @throws GossipError `input`
 */
export function refuseWithoutFiles(processes: number): void {
  if (process.platform !== 'linux') return;
  const limits = readFileSync('/proc/self/limits', 'utf8');
  const most = Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY);
  const needed = readdirSync('/proc/self/fd').length + FILES_AT_TIMES + FILES_EACH * processes;
  if (needed <= most) return;
  throw inputError(
    `${processes} processes need about ${needed} open files here, but the limit is ${most}: raise it (ulimit -n ${needed}), or use fewer processes with --processes P`,
  );
}
