/** The stop and the storage of examples/edge/deno.ts. It is the node a, and b is a `gossip node`. Needs Deno on the PATH. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MAX_STORE_BYTES } from '../../../src/member/store/entries.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';
import { DENO } from '../deno/entries.ts';
import { findExit, kill, killAll, startProcess } from './processes.ts';

const [a, b] = await findFreePorts(2);
const urlOf = (port) => `http://127.0.0.1:${port}`;
const SHARED = { GOSSIP_TOKEN: 'owner', PEER_TOKEN: 'peer', GOSSIP_PERIOD: '1s' };
let folder: string;

async function call(port, method, message = {}) {
  const headers = { 'content-type': 'application/json', 'gossip-token': 'owner' };
  const request = { method: 'POST', headers, body: JSON.stringify(message) };
  const response = await fetch(`${urlOf(port)}/gossip.${method}`, request);
  const text = await response.text();
  assert.ok(response.ok, `${method}: ${text}`);
  return JSON.parse(text);
}

const put = (port, key, value) => call(port, 'v1.EntryService/Put', { key, value });
const get = async (port, key) => (await call(port, 'v1.EntryService/Get', { key })).value;
const countNeighbors = async (port) =>
  (await call(port, 'v1.NodeService/InspectNode')).node.neighbors?.length ?? 0;

const describeDeno = () => ({ DENO_DIR: join(folder, 'deno'), DENO_NO_UPDATE_CHECK: '1' });

function startA(variables = { JOIN: urlOf(b), ADVERTISE: urlOf(a) }) {
  const flags = `--no-prompt --allow-env --allow-net --allow-sys --host 127.0.0.1 --port ${a} --location ${urlOf(a)}`;
  const command = [DENO, 'serve', ...flags.split(' '), 'examples/edge/deno.ts'];
  return startProcess('a', command, { ...SHARED, ...describeDeno(), HOSTNAME: 'a', ...variables });
}

const startB = (variables = { JOIN: urlOf(b), ADVERTISE: urlOf(b) }) =>
  startProcess('b', [process.execPath, 'bin/gossip.js', 'node'], {
    ...SHARED,
    HOSTNAME: 'b',
    GRPC_PORT: b,
    STATE_FILE: join(folder, 'b.state'),
    ...variables,
  });

async function startBoth(ofA, ofB) {
  await Promise.all([startA(ofA), startB(ofB)]);
  await until('a is ready', async () => (await fetch(`${urlOf(a)}/readyz`)).ok);
}

test.before.each(() => {
  folder = temporaryFolder();
});
test.after.each(killAll);

for (const [cause, stop] of Object.entries({
  SIGTERM: () => void kill('a', 'SIGTERM'),
  SIGINT: () => void kill('a', 'SIGINT'),
  StopApplication: () => call(a, 'Gossip/StopApplication'),
})) {
  test(`a member leaves and exits after ${cause}`, async () => {
    await startBoth();
    await put(a, 'last', 'goodbye');
    await until('b lists a', () => countNeighbors(b));
    await stop();
    await until('a has exited', () => findExit('a') !== null);
    assert.is(findExit('a'), 0);
    const { members } = await call(b, 'v1.MemberService/List');
    assert.equal([members[0].status, await countNeighbors(b)], ['left', 0]);
    assert.is(await get(b, 'last'), 'goodbye');
  });
}

test('a node without a period outlasts StopApplication, but not SIGTERM', async () => {
  await startA({ NEIGHBORS: `b=${urlOf(b)}`, GOSSIP_PERIOD: undefined });
  await call(a, 'Gossip/StopApplication');
  await call(a, 'Gossip/Reset');
  await kill('a', 'SIGTERM');
  assert.is(findExit('a'), 0);
});

test('keeps a full store through a crash, and one that has shrunk', async () => {
  // The parts of the storage end inside some of these characters.
  const value = '🙂€x'.repeat(8000);
  const keys = Array.from({ length: Math.floor(MAX_STORE_BYTES / 64_100) }, (_, key) => `${key}`);
  await startBoth();
  for (const key of keys) await put(a, key, value);
  await killAll();
  await startA();
  for (const key of keys) assert.ok((await get(a, key)) === value, key);
  for (const key of keys.slice(1)) await call(a, 'v1.EntryService/Delete', { key });
  // Each new value saves the whole state, so both slots get a shorter one.
  for (const value of [-1, -2]) await call(a, 'v1.NewsService/OfferValue', { value });
  await kill('a');
  await startA();
  assert.equal(await call(a, 'v1.EntryService/List'), { entries: [{ key: '0', value }] });
});

test('continues from what the example of 0.2.0 has left in localStorage', async () => {
  // That example had no `append`, and so saved only first lines.
  const [state] = readFileSync('testing/data/saved-nodes/version-3.jsonl', 'utf8').split('\n');
  const script = `localStorage.setItem('a', ${JSON.stringify(`${state}\n`)})`;
  const env = { ...process.env, ...describeDeno() };
  execFileSync(DENO, ['eval', '--location', urlOf(a), script], { env });
  const graph = [{ NEIGHBORS: `b=${urlOf(b)}` }, { NEIGHBORS: `a=${urlOf(a)}` }];
  await startBoth(...graph);
  assert.is(await get(a, 'color'), 'blue');
  await put(a, 'gone', 'later');
  await killAll();
  await startA(graph[0]);
  assert.equal([await get(a, 'color'), await get(a, 'gone')], ['blue', 'later']);
});

test.run();
