/**
 * One cluster on Node, on Deno and in workerd. A Worker has no TCP, so all members have URLs. The tests build on each
 * other. Needs Deno and wrangler on the PATH.
 */
import { isDeepStrictEqual } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';
import { DENO } from '../deno/entries.ts';
import { kill, killAll, startProcess, startWorker } from './processes.ts';

const folder = temporaryFolder();
const [node, deno, worker, late] = await findFreePorts(4);
const PORTS = { node, deno, worker, late };
const ON_NODE = [process.execPath, 'bin/gossip.js', 'node'];
const ON_DENO = [DENO, 'run', '--allow-all', 'bin/gossip.js', 'node'];
const LARGEST = 'é'.repeat(32_768);
/** What all members should have. */
const expected = new Map();

const urlOf = (name) => `http://127.0.0.1:${PORTS[name]}`;

async function call(name, method, message = {}) {
  const headers = { 'content-type': 'application/json', 'gossip-token': 'owner' };
  const request = { method: 'POST', headers, body: JSON.stringify(message) };
  const response = await fetch(`${urlOf(name)}/gossip.v1.${method}`, request);
  const text = await response.text();
  assert.ok(response.ok, `${method} of ${name}: ${text}`);
  return JSON.parse(text);
}

const describe = (name, seed) => ({
  HOSTNAME: name,
  JOIN: urlOf(seed),
  ADVERTISE: urlOf(name),
  GOSSIP_TOKEN: 'owner',
  PEER_TOKEN: 'peer',
});

const start = (name, command, seed) =>
  startProcess(name, command, {
    ...describe(name, seed),
    GRPC_PORT: PORTS[name],
    GOSSIP_PERIOD: '200ms',
    STATE_FILE: 'none',
  });

const startMemberInWorkerd = () =>
  startWorker(
    'worker',
    { config: 'member.jsonc', port: worker, folder },
    { ...describe('worker', 'node'), ALARM_MS: 1000 },
  );

async function put(name, key, value) {
  await call(name, 'EntryService/Put', { key, value });
  expected.set(key, value);
}

async function readEntries(name) {
  const { entries = [] } = await call(name, 'EntryService/List');
  return new Map(entries.map(({ key, value }) => [key, value]));
}

async function readMembers(name, status = 'alive|suspect') {
  const { members } = await call(name, 'MemberService/List');
  return new Set(members.filter((member) => member.status.match(status)).map(({ name }) => name));
}

/** Waits until each of these members lists exactly them, and has the expected entries. */
async function converge(...names) {
  for (const name of names) {
    await until(`${name} lists ${names}`, async () =>
      isDeepStrictEqual(await readMembers(name), new Set(names)),
    );
    await until(`${name} has all entries`, async () =>
      isDeepStrictEqual(await readEntries(name), expected),
    );
  }
}

test.after(killAll);

test('each member gets the largest value from the others', async () => {
  await Promise.all([
    start('node', ON_NODE, 'node'),
    start('deno', ON_DENO, 'node'),
    startMemberInWorkerd(),
  ]);
  for (const name of ['node', 'deno', 'worker']) await put(name, `from ${name}`, LARGEST);
  await converge('node', 'deno', 'worker');
});

test('the others find that a killed member has failed, and go on writing', async () => {
  await kill('deno');
  await put('worker', 'from node', 'replaced');
  await call('node', 'EntryService/Delete', { key: 'from worker' });
  expected.delete('from worker');
  await converge('node', 'worker');
});

test('a member joins through the Worker, and the killed one returns', async () => {
  await Promise.all([start('late', ON_NODE, 'worker'), start('deno', ON_DENO, 'node')]);
  await converge('node', 'deno', 'worker', 'late');
});

test('members that leave hand their last writes over', async () => {
  for (const name of ['node', 'deno']) {
    await put(name, `last of ${name}`, 'goodbye');
    await kill(name, 'SIGTERM');
  }
  await converge('worker', 'late');
  for (const name of ['worker', 'late'])
    assert.equal(await readMembers(name, 'left'), new Set(['node', 'deno']));
});

test('the Worker alone brings the entries back after all were killed', async () => {
  await killAll();
  await startMemberInWorkerd();
  assert.equal(await readEntries('worker'), expected);
  await start('late', ON_NODE, 'worker');
  await converge('worker', 'late');
});

test.run();
