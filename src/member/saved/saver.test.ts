/** A storage that hangs or fails, in virtual time. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, createStorage, errorOf } from '../../node/cluster.fixture.ts';
import { withNetwork } from '../network.fixture.ts';

const TOKEN = { 'gossip-token': 'secret' };

async function start(network, options = {}) {
  const storage = createStorage();
  const b = await network.start('b', { neighbors: ['a'], wasReady: true, ...options });
  const a = await network.start('a', {
    neighbors: ['b'],
    token: 'secret',
    storage,
    wasReady: true,
    ...options,
  });
  /** Each ends a save that hangs. */
  const hung = [];
  const { save } = storage;
  storage.save = (text) => new Promise((resolve) => hung.push(() => resolve(save(text))));
  const recover = () => {
    storage.save = save;
    hung[0]();
  };
  return { a, b, storage, hung, recover };
}

async function readHealth(node) {
  const { status } = await node.fetch(new Request('http://a/healthz'));
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
  const grpc = await node.fetch(new Request('http://a/grpc.health.v1.Health/Check', init));
  return `${status} ${(await grpc.json()).status}`;
}

test('a save that hangs fails its writes at the deadline, and holds no read', () =>
  withNetwork(async (network) => {
    const { a, b, storage, hung, recover } = await start(network);
    const first = errorOf(a.put('k', 'first'));
    await network.pass(100);
    const second = callJson(a, 'v1.EntryService/Put', { key: 'k', value: 'second' }, TOKEN);
    await network.pass(100);
    for (const method of ['v1.NodeService/InspectNode', 'Gossip/History', 'v1.EntryService/List'])
      assert.is((await callJson(a, method, {}, TOKEN)).code, undefined);
    assert.is((await callJson(a, 'v1.EntryService/Get', { key: 'k' }, TOKEN)).value, 'second');
    assert.is(await readHealth(a), '200 SERVING');

    await network.pass(5000);
    assert.match((await first).message, 'could not save');
    assert.is((await second).code, 'unavailable');
    assert.is(await readHealth(a), '503 NOT_SERVING');
    assert.match(a.lines.join(), 'has not answered in 5000 ms');
    // No time passes for these, so they keep nothing in memory.
    await errorOf(a.put('k', 'refused'));
    assert.is(
      (await callJson(a, 'v1.EntryService/Delete', { key: 'x' }, TOKEN)).code,
      'unavailable',
    );
    await b.put('theirs', 'v');
    await network.pass(20_000);
    assert.is((await a.fetch(new Request('http://a/readyz'))).status, 503);
    assert.equal([a.get('theirs'), hung.length], ['v', 1]);

    recover();
    await network.pass(0);
    assert.is(await readHealth(a), '200 SERVING');
    assert.match(storage.load(), /second.*theirs/);
  }));

test('a save that hangs does not hold close()', () =>
  withNetwork(async (network) => {
    const { a } = await start(network);
    void errorOf(a.put('k', 'v'));
    const closed = errorOf(a.close());
    await network.pass(5100);
    assert.match((await closed).message, 'could not save');
  }));

test('the calls of a runner wait for a save until the deadline', () =>
  withNetwork(async (network) => {
    const { a } = await start(network, { period: undefined });
    const reset = callJson(a, 'Gossip/Reset', {}, TOKEN);
    for (let step = 0; step < 8; step++) await network.pass(1000);
    assert.is((await reset).code, 'unavailable');
    assert.is(await readHealth(a), '503 NOT_SERVING');
  }));

test('a save that rejects without a reason shows in health until one succeeds', () =>
  withNetwork(async (network) => {
    const { a, storage } = await start(network);
    storage.save = () => Promise.reject();
    await errorOf(a.put('k', 'v'));
    assert.is(await readHealth(a), '503 NOT_SERVING');
    storage.save = () => {};
    await network.pass(2000);
    assert.is(await readHealth(a), '200 SERVING');
  }));

test('after a save for many callers, the next one waits for more than the first', () =>
  withNetwork(async (network) => {
    const { a, storage, hung } = await start(network);
    const many = Promise.all([...'12345'].map((key) => a.put(key, 'v')));
    await network.pass(100);
    hung[0]();
    await many;
    const first = a.put('first', 'v');
    await network.pass(0);
    const second = a.put('second', 'v');
    await network.pass(2);
    hung[1]();
    await Promise.all([first, second]);
    assert.match(await storage.load(), 'second');
    assert.is(hung.length, 2);
    storage.save = () => {};
  }));

test.run();
