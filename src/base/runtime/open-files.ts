import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * Returns how many file descriptors this process and each of its children may have, or Infinity if there is no such
 * limit. Node and Deno raise the soft limit to the hard one when they start.
 */
export function readOpenFileLimit(): number {
  if (process.platform === 'win32') return Infinity;
  const limit =
    process.platform === 'linux'
      ? /^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1]
      : execFileSync('/bin/sh', ['-c', 'ulimit -n'], { encoding: 'utf8' });
  return Number(limit) || Infinity;
}
