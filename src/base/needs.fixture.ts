import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Test } from 'uvu';

/**
 * Declares a test that starts other programs: `needs(test, 'bash')('name', …)`. If one of them is not on the PATH, the
 * test is skipped, with a line that testing/run.ts and .ci/run show.
 */
export function needs<Context>(test: Test<Context>, ...programs: string[]): Test<Context>['skip'] {
  const missing = programs.filter((program) => !isOnPath(program));
  if (missing.length === 0) return test;
  return (name, body) => {
    console.log(`skip  ${name}: needs ${missing.join(', ')} on the PATH`);
    test.skip(name, body);
  };
}

function isOnPath(program: string): boolean {
  const file = process.platform === 'win32' ? `${program}.exe` : program;
  return (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, file)));
}
