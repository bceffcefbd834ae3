import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Test } from 'uvu';

/** What a test can need besides programs: Linux, or signals and permissions as on Linux and macOS. */
const SYSTEMS: Readonly<Record<string, boolean>> = {
  Linux: process.platform === 'linux',
  POSIX: process.platform !== 'win32',
};

/**
 * Declares a test that starts other programs or needs a system: `needs(test, 'bash')('name', …)`. If a program is not on
 * the PATH, or the system is another, the test is skipped, with a line that testing/run.ts and .ci/run show.
 */
export function needs<Context>(test: Test<Context>, ...needed: string[]): Test<Context>['skip'] {
  const missing = needed.filter((need) => !(SYSTEMS[need] ?? isOnPath(need)));
  if (missing.length === 0) return test;
  return (name, body) => {
    console.log(`skip  ${name}: needs ${missing.join(', ')}`);
    test.skip(name, body);
  };
}

/** The shells and utilities that Git or WSL put on the PATH of Windows see other paths and processes than Node does. */
function isOnPath(program: string): boolean {
  if (process.platform === 'win32') return false;
  return (process.env.PATH ?? '')
    .split(delimiter)
    .some((folder) => existsSync(join(folder, program)));
}
