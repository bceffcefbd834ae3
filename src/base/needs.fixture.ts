import { existsSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { delimiter, join } from 'node:path';
import type { Test } from 'uvu';

/** What a test can need besides programs. */
const SYSTEMS: Readonly<Record<string, boolean>> = {
  Linux: process.platform === 'linux',
  // Signals, permissions, symbolic links and file names as on Linux and macOS.
  POSIX: process.platform !== 'win32',
  // The loopback address ::1.
  IPv6: Object.values(networkInterfaces()).some((all) =>
    all?.some(({ address }) => address === '::1'),
  ),
  // Flags of Node and V8.
  Node: !('Deno' in globalThis),
  // Modules run only on these runtimes.
  'Node 24': 'Deno' in globalThis || Number.parseInt(process.versions.node, 10) >= 24,
};

/**
 * Declares a test that starts other programs or needs a system: `needs(test, 'bash')('name', …)`. If a program is not on
 * the PATH, or the system is another, the test is skipped, with a line that testing/run.ts and .ci/run show.
 */
export function needs<Context>(test: Test<Context>, ...needed: string[]): Test<Context> {
  const missing = needed.filter((need) => !(SYSTEMS[need] ?? isOnPath(need)));
  if (missing.length === 0) return test;
  const skip: Test<Context>['skip'] = (name, body) => {
    console.log(`skip  ${name}: needs ${missing.join(', ')}`);
    test.skip(name, body);
  };
  return Object.assign(skip, test, { only: skip });
}

/** The shells and utilities that Git or WSL put on the PATH of Windows see other paths and processes than Node does. */
function isOnPath(program: string): boolean {
  if (process.platform === 'win32') return false;
  return (process.env.PATH ?? '')
    .split(delimiter)
    .some((folder) => existsSync(join(folder, program)));
}
