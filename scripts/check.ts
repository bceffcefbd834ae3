// npm run check [BASE]: checks a change before you commit it: types, lint, and the nearest tests of the changed files.
// Then names the suites of .ci/run that the change calls for. The change is all that differs from BASE, such as main; by
// default, what is not committed.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readImporters, selectTests } from './nearest-tests.ts';
import { suitesFor } from './suites.ts';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
const [base = 'HEAD'] = process.argv.slice(2);
const changed = [
  // Both paths of a moved file count.
  ...filesOf('diff', '-z', '--name-only', '--no-renames', base, '--'),
  ...filesOf('ls-files', '-z', '--others', '--exclude-standard'),
];
const tests = selectTests(changed, readImporters()).filter(existsSync);

const [types, lint] = await Promise.all([passes('npm run -s types'), passes('npm run -s lint')]);
// Slow tests take minutes, so only those beside a change run.
const folders = new Set(changed.map(posix.dirname));
const slowTests = tests.filter(
  (file) =>
    folders.has(posix.dirname(file)) && readFileSync(file, 'utf8').includes('slow.fixture.ts'),
);
const tested =
  testsPass(tests, process.env) && testsPass(slowTests, { ...process.env, GOSSIP_RUNS: 'slow' });
const failed = Object.entries({ types, lint, tests: tested }).filter(([, passed]) => !passed);
console.log(
  failed.length === 0
    ? `All checks pass: types, lint, ${tests.length} test files.`
    : `Failed: ${failed.map(([name]) => name).join(', ')}.`,
);
if (changed.length > 0) {
  const suites = suitesFor(changed);
  const names = suites.length === 0 || suites.includes('all') ? suites : ['plain', ...suites];
  console.log(`Before you submit this change, run: ${['bash .ci/run', ...names].join(' ')}`);
} else console.log(`No file differs from ${base}. To check commits: npm run check main`);
process.exitCode = failed.length === 0 ? 0 : 1;

function testsPass(files: readonly string[], env: NodeJS.ProcessEnv): boolean {
  if (files.length === 0) return true;
  return (
    spawnSync(process.execPath, ['testing/run.ts', ...files], { env, stdio: 'inherit' }).status ===
    0
  );
}

/** Returns the files that a command of git lists. Exits with 2 if it fails, for example on an unknown commit. */
function filesOf(...args: readonly string[]): string[] {
  const { status, stdout } = spawnSync('git', args, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0) process.exit(2);
  return stdout.split('\0').filter(Boolean);
}

/** Runs a command in the system's shell, because npm is a batch file on Windows. */
async function passes(command: string): Promise<boolean> {
  const [code] = await once(spawn(command, { shell: true, stdio: 'inherit' }), 'exit');
  return code === 0;
}
