/** What forgetting a tombstone changes, and what it does not. */
import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, createStorage } from '../../node/cluster.fixture.ts';
import { type Network, type TestNode, type TestOptions, withNetwork } from '../network.fixture.ts';

const HOUR = 3_600_000;
const YEAR = 365 * 24 * HOUR;

/** Starts one of three nodes that are all neighbors, and that take a turn a minute. */
function start(network: Network, name: string, options: TestOptions = {}) {
  const neighbors = [...'abc'].filter((other) => other !== name);
  return network.start(name, { neighbors, period: '1m', wasReady: true, ...options });
}

function isolate(network: Network, name: string): void {
  network.isCut = (...ends) => ends.includes(name);
}

async function countTombstones(node: TestNode): Promise<number> {
  return (await callJson(node, 'v1.NodeService/InspectNode')).node.clock.tombstones ?? 0;
}

/** Deletes so many long keys that all earlier tombstones are forgotten. */
function crowdOut(node: TestNode): Promise<void> {
  const deletes = Array.from({ length: 5000 }, (_, key) => ({ key: `${key}`.padEnd(1000) }));
  return node.write({ deletes });
}

for (const [away, expected] of [
  [HOUR / 2, undefined],
  [2 * HOUR, 'unseen'],
] as const) {
  test(`a put that a delete has not seen is ${expected} after ${away / HOUR} hours apart`, () =>
    withNetwork(async (network) => {
      const a = await start(network, 'a');
      const b = await start(network, 'b');
      isolate(network, 'b');
      await b.put('k', 'unseen');
      await network.pass(10);
      await a.delete('k');
      await network.pass(away);
      isolate(network, '');
      await network.pass(HOUR / 4);
      assert.equal([a.get('k'), b.get('k')], [expected, expected]);
    }));
}

test('a node that has got only the delete refuses the put, although the deleter is lost', () =>
  withNetwork(async (network) => {
    const a = await start(network, 'a');
    const b = await start(network, 'b');
    const c = await start(network, 'c');
    isolate(network, 'a');
    await c.put('k', 'v');
    await network.pass(6000);
    isolate(network, 'c');
    await b.delete('k');
    await network.pass(100);
    b.isDead = true;
    await network.pass(2 * HOUR);
    assert.equal([await countTombstones(a), c.get('k')], [0, 'v']);
    isolate(network, '');
    await network.pass(HOUR / 4);
    assert.equal([a.get('k'), c.get('k')], [undefined, undefined]);
  }));

test('a node with an old backup is ready only without what was deleted and forgotten', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const a = await start(network, 'a');
    const b = await start(network, 'b', { storage });
    const puts = Array.from({ length: 3000 }, (_, key) => ({ key: `${key}`, value: '' }));
    await a.write({ puts });
    await network.pass(HOUR / 4);
    b.isDead = true;
    await Promise.all([a.delete({ all: true }), network.pass(100)]);
    await network.pass(2 * HOUR);
    const restored = await start(network, 'b', { storage, neighbors: ['a'] });
    const isReady = async () => {
      const response = network.runAs(restored, () =>
        restored.fetch(new Request('http://b/readyz')),
      );
      const seen = response.then(({ ok }) => ok && [restored.entries().size]);
      await network.pass(600);
      return seen;
    };
    assert.equal((await isReady()) || (await isReady()), [0]);
    assert.is(a.entries().size, 0);
  }));

test('tombstones stay within 4 MiB, and a node that leaves hands over the deletes beyond that', () =>
  withNetwork(async (network) => {
    const a = await start(network, 'a');
    const b = await start(network, 'b');
    await a.put('k', 'v');
    await network.pass(100);
    isolate(network, 'a');
    await a.delete('k');
    await crowdOut(a);
    assert.ok((await countTombstones(a)) * 1040 < 4.25 * 2 ** 20);
    await network.pass(6000);
    isolate(network, '');
    void a.close();
    await network.pass(5000);
    assert.is(b.get('k'), undefined);
  }));

test('deletes that are forgotten arrive although the writes never pause', () =>
  withNetwork(async (network) => {
    const a = await start(network, 'a', { period: '1s', neighbors: ['b'] });
    const b = await start(network, 'b', { period: '1s', neighbors: ['a'] });
    await a.put('k', 'v');
    await network.pass(100);
    isolate(network, 'a');
    await a.delete('k');
    await crowdOut(a);
    await network.pass(6000);
    isolate(network, '');
    for (let step = 0; step < 1000 && b.get('k'); step++) {
      for (const node of [a, b]) await node.put(`hot${step % 7}`, node.name);
      await network.pass(5);
    }
    assert.is(b.get('k'), undefined);
  }));

test('a put wins over a delete from a clock far ahead, also where that is forgotten', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const a = await start(network, 'a', { storage });
    const b = await start(network, 'b', { skew: YEAR });
    await b.delete('k');
    await network.pass(100);
    isolate(network, 'a');
    await crowdOut(a);
    a.isDead = true;
    const again = await start(network, 'a', { storage });
    await again.put('k', 'v');
    isolate(network, '');
    await network.pass(HOUR / 4);
    assert.equal([again.get('k'), b.get('k')], ['v', 'v']);
  }));

test('a backup of an earlier release brings back nothing that was deleted before the upgrade', () =>
  withNetwork(async (network) => {
    const text = readFileSync('testing/data/saved-nodes/version-2.json', 'utf8');
    const a = await start(network, 'a', { storage: createStorage(text) });
    await a.delete('color');
    await network.pass(2 * HOUR);
    const writes = ['gone', 'color'].map((key, index) => [key, 'older', 1, 1, index + 1]);
    const older = JSON.stringify({
      ...JSON.parse(text),
      name: 'b',
      entries: { writes, heads: [] },
    });
    const b = await start(network, 'b', { storage: createStorage(older) });
    await network.pass(HOUR / 4);
    for (const node of [a, b]) assert.equal([...node.entries().keys()], ['empty']);
  }));

test.run();
