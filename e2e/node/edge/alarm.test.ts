/**
 * The alarm and the storage of examples/edge in workerd. The Worker a has the neighbors b, a real node, and c, which
 * never answers. The tests build on each other. Needs wrangler on the PATH.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MAX_STORE_BYTES } from '../../../src/member/store/entries.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';
import { kill, killAll, startProcess, startWorker } from './processes.ts';

const folder = temporaryFolder();
const [a, b, c] = await findFreePorts(3);
const TOKENS = { GOSSIP_TOKEN: 'owner', PEER_TOKEN: 'peer' };
const DAY_MS = 86_400_000;
/** Longer than the 10 s after which workerd evicts an idle object. */
const EVICTION_MS = 12_000;
const frozen = createServer().listen(c, '127.0.0.1');

const urlOf = (port) => `http://127.0.0.1:${port}`;
const readCounts = async () => (await fetch(`${urlOf(a)}/counts`)).json();
const probe = async () => (await fetch(`${urlOf(a)}/healthz`)).status;

function request(port, method, message = {}, token = 'owner') {
  const headers = { 'content-type': 'application/json', 'gossip-token': token };
  const body = JSON.stringify(message);
  return fetch(`${urlOf(port)}/gossip.${method}`, { method: 'POST', headers, body });
}

async function call(port, method, message) {
  const response = await request(port, method, message);
  const text = await response.text();
  assert.ok(response.ok, `${method}: ${text}`);
  return JSON.parse(text);
}

const inspect = async (port) => (await call(port, 'v1.NodeService/InspectNode')).node;
const put = (port, key, value) => call(port, 'v1.EntryService/Put', { key, value });

/** Resolves to undefined if the node has no such entry. */
async function get(port, key) {
  const response = await request(port, 'v1.EntryService/Get', { key });
  return (await response.json()).value;
}

/** Each start of wrangler is a new deployment. */
const deploy = (variables = { ALARM_MS: 100 }) =>
  startWorker(
    'a',
    { config: 'wrangler.jsonc', port: a, folder, flags: ['e2e/node/edge/counting-worker.ts'] },
    { ...TOKENS, NEIGHBORS: `b=${urlOf(b)},c=${urlOf(c)}`, GOSSIP_PERIOD: 'manual', ...variables },
  );

const startB = () =>
  startProcess('b', [process.execPath, 'bin/gossip.js', 'node'], {
    ...TOKENS,
    HOSTNAME: 'b',
    NEIGHBORS: `a=${urlOf(a)}`,
    GRPC_PORT: b,
    GOSSIP_PERIOD: '100ms',
    STATE_FILE: 'none',
  });

async function waitForAlarms(count) {
  const { alarms } = await readCounts();
  await until(`${count} alarms ring`, async () => (await readCounts()).alarms >= alarms + count);
}

test.after(async () => {
  frozen.close();
  await killAll();
});

test('takes turns while its call to a frozen neighbor is open', async () => {
  await Promise.all([deploy(), startB()]);
  await until('it takes three turns during one call', async () => {
    await once(frozen, 'request');
    const before = await inspect(a);
    await waitForAlarms(4);
    const { turns, neighbors } = await inspect(a);
    // The end of the call would be a new failure of c.
    return turns >= before.turns + 3 && neighbors[1].failedAtMs === before.neighbors[1].failedAtMs;
  });
  await until('the call fails', async () => /no answer from c/.test((await inspect(a)).problem));
});

test('carries entries in both directions', async () => {
  await put(a, 'from a', '1');
  await put(b, 'from b', '2');
  await until('b has the entry', async () => (await get(b, 'from a')) === '1');
  await until('a has the entry', async () => (await get(a, 'from b')) === '2');
});

test('while idle, it writes only one row for each alarm', async () => {
  await waitForAlarms(10);
  const before = await readCounts();
  await waitForAlarms(30);
  const after = await readCounts();
  assert.is(after.rows, before.rows);
  assert.is(after.setAlarms - before.setAlarms, after.alarms - before.alarms);
});

test('only its owner can stop it', async () => {
  assert.is((await request(a, 'Gossip/StopApplication', {}, 'wrong')).status, 401);
  await waitForAlarms(3);
});

test('once stopped, neither exchanges, probes nor an eviction start its alarm', async () => {
  await call(a, 'Gossip/StopApplication');
  const { setAlarms, instances } = await readCounts();
  assert.is(await probe(), 503);
  await until('b hears that a has left', async () => (await inspect(b)).neighbors === undefined);
  await kill('b');
  await startB();
  await until('b is refused', async () => /503/.test((await inspect(b)).problem));
  await kill('b');
  await until('it is evicted', async () => {
    await sleep(EVICTION_MS);
    assert.is(await probe(), 503);
    return (await readCounts()).instances > instances;
  });
  assert.is((await readCounts()).setAlarms, setAlarms);
});

test('a deployment starts it again, with its entries, within the free plan', async () => {
  await kill('a');
  await deploy({});
  assert.is(await get(a, 'from b'), '2');
  const { alarmDelay } = await readCounts();
  const callsOfNeighbor = DAY_MS / 1000;
  assert.ok(DAY_MS / alarmDelay + callsOfNeighbor < 100_000, `an alarm every ${alarmDelay} ms`);
});

test('keeps a full store through a restart, and one that has shrunk', async () => {
  // One character beyond Latin-1 makes the runtime store two bytes for each of the others.
  const value = '€'.padEnd(64_000, 'x');
  const keys = Array.from({ length: Math.floor(MAX_STORE_BYTES / 64_100) }, (_, key) => `${key}`);
  await startB();
  for (const key of keys) await put(b, key, value);
  for (const key of keys) await until(`a has ${key}`, async () => (await get(a, key)) === value);
  await Promise.all([kill('a'), kill('b')]);
  await deploy({});
  for (const key of keys) assert.ok((await get(a, key)) === value, key);
  // That frees more than one stored value.
  for (const key of keys.slice(0, 20)) await call(a, 'v1.EntryService/Delete', { key });
  await kill('a');
  await deploy({});
  assert.equal([await get(a, '19'), await get(a, '20')], [undefined, value]);
});

test.run();
