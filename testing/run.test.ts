import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { temporaryFolder } from './temporary-folder.ts';

const IMPORTS = `import { test } from '${import.meta.resolve('uvu')}';
import { needs } from '${import.meta.resolve('../src/base/needs.fixture.ts')}';
import { slow } from '${import.meta.resolve('../src/base/slow.fixture.ts')}';`;
const PASSES = `test('passes', () => {});`;

/** Runs the test runner on a file for each piece of code. */
function runTests(codes, variables = {}) {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, 'src'));
  for (const [index, code] of codes.entries()) {
    writeFileSync(join(cwd, `src/${index}.test.ts`), `${IMPORTS}\n${code}\ntest.run();`);
  }
  const options = { cwd, env: { ...process.env, ...variables }, encoding: 'utf8' };
  return spawnSync(process.execPath, [join(import.meta.dirname, 'run.ts')], options);
}

test('a file that ends its process fails, and all others still run', () => {
  const fatal = [
    `test('kills', () => process.kill(process.pid, 'SIGKILL'));`,
    `test('exits', () => process.exit(0));`,
    `throw new Error('cannot load');`,
  ];
  // There are more files than processes, so that processes must be replaced.
  const others = Array(2 * availableParallelism() + 2).fill(PASSES);
  const { status, stdout, stderr } = runTests([...fatal, ...others]);
  assert.equal([status, stderr], [1, '']);
  assert.equal(stdout.match(/(?<=failed: npm test -- src\/)\d+/g).sort(), ['0', '1', '2']);
  assert.match(stdout, 'src/1.test.ts did not finish: its process ended with exit code');
  assert.match(stdout, 'cannot load');
  assert.match(stdout, `Passed:    ${others.length}\n`);
});

test('a file that waits or computes forever fails at the timeout', () => {
  const hanging = [`test('waits', () => new Promise(() => {}));`, 'while (true);'];
  const { status, stdout } = runTests(hanging, { GOSSIP_TEST_TIMEOUT: '1' });
  assert.is(status, 1);
  assert.is(stdout.match(/did not finish: it took more than 1 s/g).length, 2);
});

test('lists the ten files that cost the most CPU time', () => {
  const busy = `test('computes', () => { const from = process.cpuUsage(); while (process.cpuUsage(from).user < 1e6); });`;
  const { stdout } = runTests([...Array(11).fill(PASSES), busy]);
  const listed = stdout.match(/(?<=^ +[\d.]+ s {2})\S+/gm);
  assert.equal([listed.length, listed[0]], [10, 'src/11.test.ts']);
});

test('rejects a timeout that is not a number', () => {
  const { status, stderr } = runTests([PASSES], { GOSSIP_TEST_TIMEOUT: '5min' });
  assert.is(status, 2);
  assert.match(stderr, 'GOSSIP_TEST_TIMEOUT must be');
});

test('GOSSIP_RUNS selects the quick tests, the slow ones, or both', () => {
  const code = `${PASSES} ${PASSES} slow(test)('is slow', () => {});`;
  const count = (GOSSIP_RUNS) => /Passed: +(\d+)/.exec(runTests([code], { GOSSIP_RUNS }).stdout)[1];
  assert.equal(['', 'slow', 'full'].map(count), ['2', '1', '3']);
});

test('a test whose program is not on the PATH is skipped with the reason', () => {
  const program = basename(process.execPath, '.exe');
  const code = `needs(test, '${program}')('runs', () => {});
    needs(test, '${program}', 'absent')('waits', () => { throw new Error('ran'); });`;
  const { status, stdout } = runTests([code], { PATH: dirname(process.execPath) });
  assert.is(status, 0);
  assert.equal(stdout.match(/^skip .*/gm), ['skip  waits: needs absent']);
  assert.match(stdout, /Passed: +1\n +Skipped: +1\n/);
});

test('the command to repeat a failed slow test selects the slow tests', () => {
  const code = `slow(test)('fails', () => { throw new Error('no'); });`;
  const { stdout } = runTests([code], { GOSSIP_RUNS: 'slow' });
  assert.match(stdout, 'failed: GOSSIP_RUNS=slow npm test -- src/0.test.ts');
});

test.run();
