/** The file of a node that nobody has given one. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { freePort } from '../../server/free-port.fixture.ts';
import { timedTest, until } from '../../server/within.fixture.ts';
import { callJson, errorOf } from '../cluster.fixture.ts';
import { readServeOptions } from '../environment.ts';
import { serveNodes } from '../serve-nodes.ts';

const ENTRY = { key: 'k', value: 'v' };
const call = (node, method, message) => callJson(node, `v1.EntryService/${method}`, message);
const readPage = async ({ port }, path) => (await fetch(`http://127.0.0.1:${port}${path}`)).text();

async function ownSeed() {
  const PEER_PORT = await freePort();
  return { PEER_PORT, JOIN: `127.0.0.1:${PEER_PORT}` };
}

/** `start` serves a node in an empty working folder. The node a is the seed. */
function testFolder(title, body) {
  timedTest(title, async () => {
    const before = process.cwd();
    const folder = mkdtempSync(join(tmpdir(), 'gossip-default-'));
    const seedPort = await freePort();
    const nodes = [];
    async function start(HOSTNAME, variables = {}) {
      const ports = { GRPC_PORT: 0, PEER_PORT: HOSTNAME === 'a' ? seedPort : 0 };
      const cluster = { JOIN: `127.0.0.1:${seedPort}`, GOSSIP_PERIOD: '20ms' };
      const options = readServeOptions({ HOSTNAME, ...ports, ...cluster, ...variables });
      nodes.push(await serveNodes([{ ...options, log() {} }]));
      return nodes.at(-1);
    }
    process.chdir(folder);
    try {
      await body(start);
    } finally {
      await Promise.all(nodes.map((node) => node.stop(0)));
      process.chdir(before);
      rmSync(folder, { recursive: true });
    }
  });
}

testFolder(
  'nodes save from their first entry on, and have it after all have stopped',
  async (start) => {
    const nodes = [await start('a'), await start('b')];
    await callJson(nodes[0], 'v1.NewsService/OfferValue', { value: -1 });
    for (const node of nodes) assert.equal(await call(node, 'List'), {});
    assert.equal(readdirSync('.'), []);
    assert.equal(await call(nodes[0], 'Put', ENTRY), {});
    for (const node of nodes) await node.stop(1000);
    assert.equal(readdirSync('.').sort(), ['a.state', 'b.state']);
    assert.equal(await call(await start('b'), 'Get', { key: 'k' }), ENTRY);
  },
);

testFolder('a second node of that name does not take the file of a running one', async (start) => {
  if (process.platform === 'darwin') return;
  const a = await start('a');
  const early = await start('a', await ownSeed());
  await call(a, 'Put', ENTRY);
  const advice = 'a running node with the same HOSTNAME uses a.state';
  assert.match((await call(early, 'Put', ENTRY)).message, advice);
  assert.match((await errorOf(start('a', await ownSeed()))).message, advice);
  assert.equal(await call(a, 'Delete', { key: 'k' }), {});
});

testFolder('STATE_FILE=none, or the lack of a period, keeps a node in memory', async (start) => {
  const a = await start('a', { STATE_FILE: 'none' });
  assert.equal(await call(a, 'Put', ENTRY), {});
  const plain = await start('b', { JOIN: undefined, GOSSIP_PERIOD: undefined, NEIGHBORS: 'c:1' });
  assert.equal(await callJson(plain, 'Gossip/Reset'), {});
  for (const node of [a, plain]) await node.stop(0);
  assert.equal(readdirSync('.'), []);
});

testFolder(
  'a node that cannot write refuses writes, and is unready at its first entry',
  async (start) => {
    // Unlike a mode, this also stops root.
    mkdirSync('b.state.b.tmp');
    const a = await start('a');
    const b = await start('b');
    const advice = /b\.state cannot be written .*set STATE_FILE to a file .* or to none/;
    const { code, message } = await call(b, 'Put', ENTRY);
    assert.is(code, 'unavailable');
    assert.match(message, advice);
    assert.equal(await call(b, 'List'), {});
    assert.equal(await callJson(b, 'v1.NewsService/OfferValue', { value: -1 }), { value: -1 });
    assert.is(await readPage(b, '/readyz'), 'ready\n');

    await call(a, 'Put', ENTRY);
    await until(async () => advice.test(await readPage(b, '/readyz')));
    rmSync('b.state.b.tmp', { recursive: true });
    assert.equal(await call(b, 'Delete', { key: 'k' }), {});
    assert.is(await readPage(b, '/readyz'), 'ready\n');
  },
);

test.run();
