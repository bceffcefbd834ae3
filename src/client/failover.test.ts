import { createServer } from 'node:http';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { errorOf, testCluster } from '../node/cluster.fixture.ts';
import { freePort } from '../server/free-port.fixture.ts';
import { listenOn } from '../server/listening.ts';
import { until } from '../server/within.fixture.ts';
import { connect } from './index.ts';

const addressOf = ({ port }) => `127.0.0.1:${port}`;
const valueAt = (node, key) => node.controller.entries.get(key)?.value;
const RUNNER_NODE = { period: undefined, isNew: true };

/** Runs a test with a server that says it is serving, and handles all other calls with `answer`. */
async function withImpostor(answer, use): Promise<void> {
  const server = createServer((request, response) => {
    if (request.url!.endsWith('/Check')) response.end('{"status":"SERVING"}');
    else request.resume().on('end', () => answer(response));
  });
  const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, 'port');
  await use(addressOf({ port })).finally(() => server.close().closeAllConnections());
}

testCluster('passes over nodes that are down, and otherwise stays with one', async ({ serve }) => {
  const a = await serve('a');
  const b = await serve('b');
  const client = connect([{ port: await freePort() }, a, b].map(addressOf));
  await client.put('k', 'first');
  assert.equal([valueAt(a, 'k'), valueAt(b, 'k')], ['first', undefined]);
  assert.is(await client.get('k'), 'first');
  await a.stop(0);
  await client.put('k', 'second');
  assert.is(valueAt(b, 'k'), 'second');
  await b.stop(0);
  const error = await errorOf(client.put('k', 'third'));
  assert.is(error.reason, 'unavailable');
  assert.match(error.message, addressOf(a));
});

testCluster('a late answer does not lead back to a node that it has left', async ({ serve }) => {
  const node = await serve('a');
  const held = [];
  await withImpostor(
    (response) => held.push(response) > 1 && response.destroy(),
    async (impostor) => {
      const client = connect([impostor, addressOf(node)]);
      const slow = client.get('k');
      await until(() => held.length === 1);
      await client.entries();
      await client.put('k', 'new');
      held[0].end('{"value":"old"}');
      assert.equal([await slow, await client.get('k'), held.length], ['old', 'new', 2]);
    },
  );
});

testCluster('prefers a node that is ready to one that would wait', async ({ serve }) => {
  const peerPort = await freePort();
  const unready = await serve('b', { isNew: true });
  const seed = { join: [`127.0.0.1:${peerPort}`], neighbors: undefined, peerPort, period: '20ms' };
  const ready = await serve('a', { ...seed, isNew: true });
  ready.controller.start();
  await connect(addressOf(ready)).ready();
  const urls = [];
  const spy = (url, init) => urls.push(url) && fetch(url, init);
  await connect([unready, ready].map(addressOf), { fetch: spy }).put('k', 'v');
  assert.equal(
    urls.filter((url) => url.endsWith('/Put')),
    [`http://${addressOf(ready)}/gossip.v1.EntryService/Put`],
  );
});

testCluster('repeats a write that a stopping node has refused', async ({ embed }) => {
  const nodes = { a: await embed('a', { token: 't' }), b: await embed('b', { token: 't' }) };
  const fetch = (url, init) => nodes[new URL(url).hostname].fetch(new Request(url, init));
  const client = connect(['https://a', 'https://b'], { token: 't', fetch });
  await client.put('k', 'first');
  await nodes.a.close();
  await client.put('k', 'second');
  assert.is(nodes.b.get('k'), 'second');
});

for (const [fault, answer] of Object.entries({
  'a lost response': (response) => response.destroy(),
  "a proxy's error": (response) => response.writeHead(502).end('Bad Gateway'),
  'a failed save': (response) => response.writeHead(503).end('{"code":"unavailable"}'),
})) {
  testCluster(`after ${fault}, it repeats a read, but no write`, async ({ serve }) => {
    const node = await serve('a');
    await withImpostor(answer, async (impostor) => {
      const client = connect([impostor, addressOf(node)]);
      const error = await errorOf(client.put('k', 'v'));
      assert.equal([error.code, error.reason], ['failed', 'unknown']);
      assert.is(valueAt(node, 'k'), undefined);
      node.controller.entries.put('k', 'there');
      assert.is(await connect([impostor, addressOf(node)]).get('k'), 'there');
    });
  });
}

testCluster('a watch yields only what has changed while its node was away', async ({ serve }) => {
  const port = await freePort();
  const first = await serve('a', { port });
  const errors = [];
  const client = connect(addressOf(first), { onError: ({ message }) => errors.push(message) });
  await client.write({ puts: ['changed', 'gone', 'same'].map((key) => ({ key, value: 'old' })) });
  const changes = [];
  const members = [];
  const collect = async (items, list) => {
    for await (const item of items) list.push(item);
  };
  const watching = [collect(client.watch(), changes), collect(client.watchMembers(), members)];
  const mirror = await client.mirror();
  await until(() => changes.length === 3 && members.length === 2);
  await first.stop(1000);
  await until(() => errors.length === 3);
  assert.match(errors[0], 'a watch is interrupted, and keeps trying: no node is available');
  assert.is(mirror.size, 3);

  const { entries } = (await serve('a', { port, neighbors: ['c=127.0.0.1:1'] })).controller;
  const now = { changed: 'new', new: 'new', same: 'old' };
  entries.write({ puts: Object.entries(now).map(([key, value]) => ({ key, value })) });
  await until(() => changes.length === 6 && !mirror.has('gone') && members.at(-1).removed);
  await client.close();
  await Promise.all(watching);
  assert.equal(changes.slice(3), [
    { key: 'changed', value: 'new' },
    { key: 'new', value: 'new' },
    { key: 'gone', value: undefined },
  ]);
  assert.equal(Object.fromEntries(mirror), now);
  assert.equal([members.at(-2).name, members.at(-1).name], ['c', 'b']);
  assert.is(errors.length, 3);
  assert.is((await errorOf(client.get('same'))).message, 'the client is closed');
  assert.is((await errorOf(client.put('same', ''))).message, 'the client is closed');
});

testCluster(
  'a registration moves on with its client, and expires without it',
  async ({ serve }) => {
    const a = await serve('a');
    const b = await serve('b');
    const client = connect([a, b].map(addressOf));
    await client.register('service', 'here', { ttl: '300ms' });
    await a.stop(0);
    await until(() => valueAt(b, 'service') === 'here');
    await client.close();
    await until(() => valueAt(b, 'service') === undefined);
  },
);

testCluster('ready waits for a node, and a watch does not', async ({ serve }) => {
  const port = await freePort();
  const client = connect(addressOf({ port }));
  const ready = client.ready();
  assert.is((await errorOf(client.mirror())).reason, 'unavailable');
  await serve('a', { port });
  await ready;
  const runners = connect(addressOf(await serve('b', RUNNER_NODE)));
  assert.is((await errorOf(runners.ready())).code, 'input');
});

test('a watch ends although its fetch ignores the signal', async () => {
  const message = new TextEncoder().encode('\0\0\0\0\x17{"key":"k","value":"v"}');
  const fetch = async () =>
    new Response(new ReadableStream({ start: (stream) => stream.enqueue(message) }));
  const client = connect('127.0.0.1:1', { fetch });
  const changes = [];
  for await (const change of client.watch()) {
    changes.push(change);
    setTimeout(client.close);
  }
  assert.equal(changes, [{ key: 'k', value: 'v' }]);
});

testCluster('names the token, and keeps it off the network', async ({ serve }) => {
  const address = addressOf(await serve('a', { token: 'secret' }));
  assert.match((await errorOf(connect(address).get('k'))).message, 'requires a token');
  const wrong = await errorOf(connect(address, { token: 'wrong' }).mirror());
  assert.is(wrong.message, "the node has another token: set the option token to the node's token");
  assert.throws(() => connect([address, 'node.test:1'], { token: 'secret' }), /unencrypted/);
  assert.throws(() => connect([]), /URL is missing/);
  assert.throws(() => connect(undefined), /URL is missing/);
  assert.throws(() => connect(address, { tokn: 'secret' }), /unknown field "tokn"/);
  const redirect = (response) => response.writeHead(307, { location: `http://${address}` }).end();
  await withImpostor(redirect, async (impostor) => {
    const error = await errorOf(connect(impostor, { token: 'secret' }).get('k'));
    assert.match(error.message, 'redirects are not followed');
  });
});

test.run();
