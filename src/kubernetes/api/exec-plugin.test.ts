import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { test as suite } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { outcomeOf, PLUGIN_PROGRAMS, plugin, prepare, withPlugin } from './cases.fixture.ts';
import type { KubeClient } from './client.ts';
import { connectKubernetes } from './connection.ts';
import { execute } from './exec.ts';
import { runPlugin } from './exec-plugin.ts';
import { CONFIG_MAP } from './kinds.ts';
import { loadKubeConfig } from './kube-config.ts';
import { createResponseError } from './kubernetes-error.ts';
import { startMockCluster, useCluster } from './mock-kubernetes.fixture.ts';
import { openCluster } from './open-client.ts';

const mock = await startMockCluster();
suite.after(mock.stop);
const test = needs(suite, ...PLUGIN_PROGRAMS, 'sleep', 'yes');

/** A login that notes its process, and lasts until `finishLogin`. */
const LOGIN = 'echo $$ >>pids; until [ -e done ] || [ ! -e pids ]; do sleep 0.02; done';
const finishLogin = () => writeFileSync(join(mock.folder, 'home/bin/done'), '');
const pids = () => mock.lines('home/bin/pids').filter(Boolean).map(Number);
const environmentOf = (script: string) =>
  prepare(mock, { user: withPlugin(), files: plugin(script) });
const open = async (environment: Record<string, string>) =>
  openCluster(await connectKubernetes(environment), { fieldManager: 'test', patience: 0 });
const list = (cluster: KubeClient, options = {}) => cluster.list(CONFIG_MAP, 'default', options);

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

async function until(condition: () => boolean): Promise<void> {
  for (const end = Date.now() + 120_000; !condition(); await sleep(10))
    assert.ok(Date.now() < end, `never: ${condition}`);
}

test('requests share one login, which neither their deadlines nor one that gives up can end', async () => {
  const cluster = await open(environmentOf(LOGIN));
  const leaving = new AbortController();
  const left = list(cluster, { signal: leaving.signal }).catch((reason) => reason);
  const all = Promise.all([1, 2, 3].map(() => list(cluster, { deadline: 2000 })));
  await until(() => pids().length > 0);
  leaving.abort('enough');
  assert.is(await left, 'enough');
  await sleep(2100);
  finishLogin();
  await all;
  await list(cluster);
  cluster.close();
  assert.is(pids().length, 1);
  assert.is(mock.seen.length, 4);
});

test('a login goes on after the time limit of a signal', async () => {
  const cluster = await open(environmentOf(LOGIN));
  const error = await list(cluster, { signal: AbortSignal.timeout(200) }).catch((error) => error);
  assert.is(error.name, 'TimeoutError');
  finishLogin();
  await list(cluster);
  cluster.close();
  assert.is(pids().length, 1);
});

test('an abort, or closing, ends the plugin, even if it ignores SIGTERM', async () => {
  for (const how of ['abort', 'close']) {
    const cluster = await open(environmentOf(`trap '' TERM; ${LOGIN}`));
    const controller = new AbortController();
    const ended = list(cluster, { signal: controller.signal }).catch(() => 'ended');
    await until(() => pids().length > 0);
    if (how === 'abort') controller.abort();
    else cluster.close();
    assert.is(await ended, 'ended');
    await until(() => !isRunning(pids()[0]));
  }
});

test('a plugin has a deadline, and a limit for its output', async () => {
  const cases: [string, number, RegExp][] = [
    [LOGIN, 100, /login did not finish within 0\.1 s, so .*: log in, and try again$/],
    ['exec yes', 120_000, /login printed more than 1048576 characters/],
  ];
  for (const [script, longest, message] of cases) {
    const { cluster, user } = loadKubeConfig(environmentOf(`exec 2>/dev/null; ${script}`));
    const running = runPlugin(
      { exec: user.exec!, cluster, environment: {} },
      new AbortController().signal,
      longest,
    );
    assert.match((await running.catch((error) => error)).message, message);
    assert.not.ok(pids().some(isRunning));
  }
});

test('a command shows the prompt while the plugin runs, and leaves no plugin behind after SIGTERM', async () => {
  const env = {
    PATH: process.env.PATH,
    ...environmentOf(`printf 'Enter code 1234: ' >&2; ${LOGIN}`),
  };
  const program = fileURLToPath(new URL('../../../bin/gossip.js', import.meta.url));
  const args = [...('Deno' in globalThis ? ['run', '-A'] : []), program, 'logs', 'a'];
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let said = '';
  child.stderr.on('data', (text) => (said += text));
  await until(() => said.includes('Enter code 1234: ') && pids().length > 0).finally(() =>
    child.kill(),
  );
  assert.equal(await once(child, 'exit'), [143, null]);
  assert.not.ok(isRunning(pids()[0]));
});

test('a child of the plugin that keeps standard error open does not delay requests', async () => {
  await useCluster(environmentOf(`(${LOGIN}) >/dev/null &`), false);
  finishLogin();
  assert.is(outcomeOf(mock, false), 'Bearer from-file');
});

test('after a 401, pods/exec runs the plugin again, and a second 401 is final', async () => {
  const user = withPlugin();
  await useCluster(prepare(mock, { user, files: { 'home/token': 'stale' } }), true);
  assert.is(outcomeOf(mock, true), 'Bearer stale → Bearer fresh');
  const always = prepare(mock, { user, files: plugin('', { token: 'stale' }) });
  const error = await useCluster(always, false).catch((error) => error);
  assert.match(error.message, /does not accept the credentials \(401 Unauthorized: not now\)/);
  assert.is(outcomeOf(mock, false), 'Bearer stale → Bearer stale');
});

test('a user with a certificate gets a token from the plugin once the server has refused the certificate', async () => {
  const user = { ...withPlugin(), 'client-certificate': 'cert.pem', 'client-key': 'key.pem' };
  const connection = await connectKubernetes(prepare(mock, { user }));
  const headers = await connection.withAccess(async ({ headers }) => {
    if (headers.Authorization) return headers;
    throw createResponseError({ verb: 'get', resource: 'pods', server: mock.server }, 401, {});
  });
  assert.equal(headers, { Authorization: ['Bearer from-file'] });
});

test('a relative command that is not beside the kubeconfig is found in the working directory', async () => {
  const environment = prepare(mock, { user: withPlugin({ command: 'home/bin/login' }) });
  const before = process.cwd();
  process.chdir(mock.folder);
  await useCluster(environment, false).finally(() => process.chdir(before));
  assert.is(outcomeOf(mock, false), 'Bearer from-file');
});

test('an abort of pods/exec ends the login', async () => {
  const connection = await connectKubernetes(environmentOf(LOGIN));
  const controller = new AbortController();
  const container = { namespace: 'default', pod: 'p', container: 'c' };
  const ended = execute(connection, container, ['true'], new Writable(), controller.signal);
  await until(() => pids().length > 0);
  controller.abort('enough');
  assert.is(await ended.catch((reason) => reason), 'enough');
  await until(() => !isRunning(pids()[0]));
});

suite.run();
