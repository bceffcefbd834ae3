import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, createJournal, createStorage } from '../../node/cluster.fixture.ts';
import { type Network, type TestNode, type TestOptions, withNetwork } from '../network.fixture.ts';

const HOUR = 3_600_000;
const YEAR = 365 * 24 * HOUR;

/** Starts one of three nodes that are all neighbors. Its `changes` are those of `onEntry`. */
async function start(network: Network, name: string, options: TestOptions = {}) {
  const changes = [];
  const neighbors = [...'abc'].filter((other) => other !== name);
  const onEntry = (key, value) => changes.push(`${key}=${value}`);
  const all = { neighbors, wasReady: true, token: 'secret', onEntry, ...options };
  return Object.assign(await network.start(name, all), { changes });
}

async function readSecondsLeft(node: TestNode, key: string): Promise<number> {
  const { ttl } = await callJson(
    node,
    'v1.EntryService/Get',
    { key },
    { 'gossip-token': 'secret' },
  );
  return Number(ttl.slice(0, -1));
}

test('an entry expires on time under any clocks, and watchers see a delete', () =>
  withNetwork(async (network) => {
    const a = await start(network, 'a', { skew: -YEAR });
    const b = await start(network, 'b', { skew: YEAR });
    await a.put('k', 'v', { ttl: '5s' });
    await network.pass(2000);
    a.skew = YEAR;
    const c = await start(network, 'c');
    await network.pass(2999);
    for (const node of [a, b, c]) assert.is(node.get('k'), 'v');
    await network.pass(30);
    for (const node of [a, b, c]) assert.equal(node.changes, ['k=v', 'k=undefined']);
  }));

test('another put renews it, or makes it last', () =>
  withNetwork(async (network) => {
    const a = await start(network, 'a');
    const b = await start(network, 'b');
    for (const key of ['renewed', 'lasting']) await a.put(key, 'v', { ttl: '5s' });
    await network.pass(4000);
    await b.put('renewed', 'v', { ttl: '5s' });
    await b.put('lasting', 'v');
    await network.pass(4000);
    assert.equal(
      [await readSecondsLeft(b, 'renewed'), await readSecondsLeft(a, 'renewed')],
      [1, 1.01],
    );
    await network.pass(2000);
    for (const node of [a, b]) assert.equal([...node.entries().keys()], ['lasting']);
  }));

for (const [clock, skew, isShownAlone] of [
  ['right', 0, true],
  ['ahead', YEAR, false],
  ['behind', -YEAR, true],
] as const) {
  test(`a restarted node whose clock is ${clock} yields to the time of a peer`, () =>
    withNetwork(async (network) => {
      const storage = createStorage();
      const a = await start(network, 'a');
      const b = await start(network, 'b', { storage });
      await a.put('k', 'x'.repeat(10_000), { ttl: '60s' });
      await network.pass(1000);
      b.isDead = true;
      await network.pass(29_000);
      network.isCut = () => true;
      const again = await start(network, 'b', { storage, skew });
      await network.pass(1000);
      assert.is(again.entries().has('k'), isShownAlone);
      network.isCut = () => false;
      network.isLost = ({ sealed }) => sealed.length > 1000;
      await network.pass(19_000);
      assert.ok(Math.abs((await readSecondsLeft(again, 'k')) - 10) < 0.05);
      a.isDead = true;
      await network.pass(9999);
      assert.ok(again.entries().has('k') && a.entries().has('k'));
      await network.pass(50);
      assert.is(again.changes.at(-1), 'k=undefined');
    }));
}

test('what has expired while all were down stays hidden, also on a new node', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const a = await start(network, 'a', { storage });
    await a.put('short', 'v', { ttl: '30m' });
    await a.put('long', 'v', { ttl: '61m' });
    a.isDead = true;
    await network.pass(HOUR);
    const nodes = [await start(network, 'a', { storage }), await start(network, 'b')];
    await network.pass(10_000);
    for (const node of nodes) assert.equal([...node.entries().keys()], ['long']);
    await network.pass(51_000);
    assert.equal(nodes[1].changes, ['long=v', 'long=undefined']);
    nodes[0].isDead = true;
    nodes[1].isDead = true;
    const corrected = await start(network, 'a', { storage, skew: -HOUR });
    assert.is(corrected.entries().size, 2, 'a clock alone has deleted nothing');
  }));

test('the runs of a node that restarts often add up to the time of an entry', () =>
  withNetwork(async (network) => {
    const storage = createJournal();
    for (let run = 0; run < 4; run++) {
      const a = await start(network, 'a', { storage, skew: -run * HOUR });
      await (run === 0 ? a.put('k', 'v', { ttl: '25s' }) : a.delete('other'));
      assert.is(a.entries().has('k'), run < 3);
      await network.pass(10_000);
      await a.delete('other');
      a.isDead = true;
    }
  }));

test('entries that expire together go in slices, and none is read late', () =>
  withNetwork(async (network) => {
    const a = await start(network, 'a');
    const puts = Array.from({ length: 5000 }, (_, key) => ({
      key: `${key}`,
      value: '',
      ttl: '500ms',
    }));
    await a.write({ puts });
    await network.pass(500);
    assert.equal([a.changes.length, a.entries().size, a.get('4999')], [5100, 0, undefined]);
    await network.pass(60);
    assert.is(a.changes.length, 10_000);
  }));

test.run();
