/** A copy of the checkout, used with nothing but Deno on the PATH. The tests build on each other. Needs the npm registry. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, timeless } from '../../../src/apps/cli/command.fixture.ts';
import { NODE, runnerOf } from '../../../src/node/served-node.fixture.ts';
import { freePort } from '../../../src/server/free-port.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';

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
function deno(args) {
  const { status, stdout, stderr } = spawnSync('deno', args, { cwd, env, encoding: 'utf8' });
  assert.is(status, 0, stdout + stderr);
  return stdout + stderr;
}

/** Waits until a node answers or its process has ended. Returns its metrics, and its value by native gRPC. */
async function readNode(url, child) {
  for (; child.exitCode === null && child.signalCode === null; await sleep(100)) {
    const response = await fetch(`${url}/metrics`).catch(() => null);
    if (response === null) continue;
    const { value } = await runnerOf(url).currentValue({});
    return { value, metrics: await response.text() };
  }
}

test('deno install', () => {
  deno(['install']);
});

test('deno check covers the source', () => {
  const said = deno(['check']);
  assert.match(said, 'Check bin/deno-serve.ts');
  assert.match(said, 'Check src/apps/cli/main.ts');
});

test('deno task start ranks algorithms on node services', () => {
  const said = deno(['task', 'start']);
  assert.match(said, /^On karate, .*fastest.*^Ran 45 runs on 34 node services/ms);
  assert.match(said, /^ {2}deno run -A bin\/gossip.js run .* --keep 10min\b/m);
  assert.ok(readdirSync(join(cwd, 'results')).some((name) => name.startsWith('karate-default')));
});

test('gossip run uses processes, and folders outside the checkout', () => {
  const results = temporaryFolder();
  const command = ['run', 'examples/gnutella.yaml', '--algorithm', 'default,low_degree'];
  const folders = ['--results', results, '--strategies', resolve('examples/strategies')];
  const hosts = ['--on', 'processes', '--processes', '2', '--nodes-per-host', '500'];
  deno(['run', '-A', 'bin/gossip.js', ...command, ...folders, ...hosts, '--repetitions', '1']);
  assert.is(readdirSync(results).length, 2);
});

test('node services store the same results as memory', () => {
  const graph = join(temporaryFolder(), 'graph.txt');
  writeFileSync(graph, 'a b\nb c\nc a\nc d\n');
  function simulate(...flags) {
    const results = temporaryFolder();
    const command = ['run', graph, '--seed', '1', '--repetitions', '5', '--results', results];
    deno(['run', '-A', 'bin/gossip.js', ...command, ...flags]);
    return timeless(filesBelow(results));
  }
  const expected = simulate();
  assert.not.equal(expected, {});
  assert.equal(simulate('--deployment', 'node-services'), expected);
});

test('deno task serve answers gRPC and /metrics with a custom strategy, and ends with 0 on SIGTERM', async () => {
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
  const read = await readNode(`http://127.0.0.1:${port}`, task).finally(() => task.kill('SIGTERM'));
  const ending = await exited.finally(() => clearTimeout(timer));
  assert.is(read?.value, 50);
  assert.match(read.metrics, /^gossip_value\{.*\} 50$/m);
  assert.equal(ending, [0, null]);
});

test('deno task test passes, and names what it skips', () => {
  const said = deno(['task', 'test', 'library/simulate.', 'base/text/quote']);
  assert.match(said, /^skip {2}bash reads .*: needs bash$/m);
});

test('no command has changed deno.lock', () => {
  const isSame = readFileSync(join(cwd, 'deno.lock')).equals(readFileSync('deno.lock'));
  assert.ok(isSame, 'deno.lock is out of date: run deno task lock');
});

test.run();
