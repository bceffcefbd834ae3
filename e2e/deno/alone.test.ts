/** A copy of the checkout, used with nothing but Deno on the PATH. The tests build on each other. Needs the npm registry. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NODE } from '../../src/cluster/node-service/served-node.fixture.ts';
import { freePort } from '../../src/cluster/transport/free-port.fixture.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

/** How long a node may take to start and stop, in milliseconds. */
const HANG_MS = 120_000;

const output = (program, ...args) => execFileSync(program, args, { encoding: 'utf8' }).trim();

// Unlike `git clone`, this includes changes that are not committed.
const cwd = temporaryFolder();
for (const file of output('git', 'ls-files', '-coz', '--exclude-standard').split('\0')) {
  if (existsSync(file)) cpSync(file, join(cwd, file));
}
const PATH = temporaryFolder();
symlinkSync(output('deno', 'eval', 'console.log(Deno.execPath())'), join(PATH, 'deno'));
const env = { ...process.env, PATH, NO_COLOR: '1' };

/** Runs Deno in the copy, checks its exit code, and returns all that it printed. */
function deno(args, expectedCode = 0) {
  const { status, stdout, stderr } = spawnSync('deno', args, { cwd, env, encoding: 'utf8' });
  assert.is(status, expectedCode, stdout + stderr);
  return stdout + stderr;
}

/** Calls a node until it answers or its process has ended. */
async function fetchValue(port, child) {
  const url = `http://127.0.0.1:${port}/gossip.Gossip/CurrentValue`;
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
  for (; child.exitCode === null && child.signalCode === null; await sleep(100)) {
    const response = await fetch(url, request).catch(() => null);
    if (response !== null) return response.json();
  }
}

test('deno install', () => {
  deno(['install']);
});

test('deno check covers the source', () => {
  const said = deno(['check']);
  assert.match(said, 'Check src/cluster/node-service/deno-serve.ts');
  assert.match(said, 'Check src/apps/cli/main.ts');
});

test('deno task start simulates, and may write only to results/', () => {
  assert.match(deno(['task', 'start']), 'Mean rounds in these runs');
  assert.is(readdirSync(join(cwd, 'results')).length, 3);
  const outside = join(temporaryFolder(), 'results');
  const said = deno(['task', 'start', '--results', outside], 2);
  assert.match(said, `cannot use the folder ${outside}: Requires read access`);
  assert.match(deno(['task', 'start', '--results', 'src'], 2), 'Requires write access');
});

test('deno task serve answers with a custom strategy, and ends with 0 on SIGTERM', async () => {
  const port = await freePort();
  const variables = {
    ...NODE,
    HOSTNAME: '127.0.0.1',
    NEIGHBORS: 'localhost:1',
    DEGREES_NEIGHBORS: '1',
    STRATEGY_DIR: 'examples/strategies',
    ALGORITHM: 'low_degree',
    PEER_PORT: '0',
    GRPC_PORT: `${port}`,
  };
  const options = { cwd, env: { ...env, ...variables }, stdio: 'inherit', detached: true };
  const task = spawn('deno', ['task', 'serve'], options);
  const exited = once(task, 'exit');
  // The task cannot pass SIGKILL on to the node, so it goes to their process group.
  const timer = setTimeout(() => process.kill(-task.pid, 'SIGKILL'), HANG_MS);
  const value = await fetchValue(port, task);
  task.kill('SIGTERM');
  const ending = await exited.finally(() => clearTimeout(timer));
  assert.equal(value, { value: 50 });
  assert.equal(ending, [0, null]);
});

test('deno task test passes, and names what it skips', () => {
  const said = deno(['task', 'test', 'library/simulate.', 'base/errors/quote']);
  assert.match(said, /^skip {2}bash reads .*: needs bash$/m);
});

test('no command has changed deno.lock', () => {
  const isSame = readFileSync(join(cwd, 'deno.lock')).equals(readFileSync('deno.lock'));
  assert.ok(isSame, 'deno.lock is out of date: run deno task lock');
});

test.run();
