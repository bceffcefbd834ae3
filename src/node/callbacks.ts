import type { Log } from '../server/http/log.ts';

/**
 * Runs a program's callback once the current exchange is complete, so that it may use the node, and cannot break it.
 *
 * @param option names the callback in the log, if it fails
 */
export function runCallback(option: string, callback: () => unknown, log: Log): void {
  Promise.resolve()
    .then(callback)
    .catch((error) => log(`${option} failed`, { problem: `${error}` }));
}
