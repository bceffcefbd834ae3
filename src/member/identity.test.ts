import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createStorage } from '../node/cluster.fixture.ts';
import { type Network, withNetwork } from './network.fixture.ts';

/** Starts nodes whose seed is the first, which writes its name as a key. Each has a storage. */
async function startCluster(network: Network, names: string) {
  const nodes = [];
  for (const name of names) {
    const storage = createStorage();
    nodes.push(
      Object.assign(await network.start(name, { join: [names[0]], storage }), { storage }),
    );
  }
  await network.pass(5000);
  await nodes[0].put(names[0], 'v');
  await network.pass(1000);
  return nodes;
}

const describe = (node) => `${node.members().join('')} ${[...node.entries().keys()].join('')}`;

async function readReadiness(network, node) {
  const response = network.runAs(node, () => node.fetch(new Request('http://a/readyz')));
  await network.pass(1000);
  return (await response).text();
}

test('a copy of a state that is its own seed stays apart, also after a restart', () =>
  withNetwork(async (network) => {
    const [a, b] = await startCluster(network, 'ab');
    const storage = createStorage(b.storage.load());
    await a.delete('a');
    for (let start = 0; start < 2; start++) {
      const options = { host: 'copy', join: ['copy'], advertise: 'copy:1', storage };
      const copy = await network.start('b', options);
      await copy.put('t', 'test');
      await network.pass(60_000);
      assert.equal([a, b, copy].map(describe), ['ab ', 'ab ', 'b at']);
      assert.is(await readReadiness(network, copy), 'ready\n');
      copy.isDead = true;
    }
  }));

for (const delay of [0, 15_000]) {
  test(`a node of another cluster may take a dead member's place, ${delay} ms before its seed answers`, () =>
    withNetwork(async (network) => {
      const [a, b] = await startCluster(network, 'ab');
      const [x] = await startCluster(network, 'x');
      b.isDead = true;
      network.isCut = (_, to) => to === 'x' && network.now() < until;
      const until = network.now() + delay;
      const other = await network.start('b', { join: ['x'], value: -1 });
      await network.pass(90_000);
      assert.equal([a, other, x].map(describe), ['a a', 'bx x', 'bx x']);
      assert.is.not(a.value(), -1);
    }));
}

test('so may a new node that is its own seed', () =>
  withNetwork(async (network) => {
    const [a, b] = await startCluster(network, 'ab');
    b.isDead = true;
    const [other] = await startCluster(network, 'b');
    await network.pass(90_000);
    assert.equal([a, other].map(describe), ['a a', 'b b']);
  }));

test('clusters that were founded apart unite through a seed, and accept both identities', () =>
  withNetwork(async (network) => {
    const sideOf = (name) => name < 'c';
    network.isCut = (from, to) => sideOf(from) !== sideOf(to);
    const storages = { b: createStorage(), d: createStorage() };
    const start = (name) => network.start(name, { join: ['a', 'c'], storage: storages[name] });
    const a = await start('a');
    const b = await start('b');
    const c = await start('c');
    const d = await start('d');
    await network.pass(30_000);
    for (const node of [b, d]) await node.put(node.name, 'v');
    await network.pass(1000);
    for (const node of [b, d]) node.isDead = true;
    network.isCut = () => false;
    await network.pass(30_000);
    const e = await start('e');
    await network.pass(5000);
    // Each knows only its first identity, and can no longer reach a seed.
    for (const node of [a, c]) node.isDead = true;
    const returned = [await start('b'), await start('d')];
    await network.pass(120_000);
    for (const node of [e, ...returned]) assert.is(describe(node), 'bde bd');
  }));

test('a state with entries sends nothing to the cluster of a new seed, at any start', () =>
  withNetwork(async (network) => {
    const [a] = await startCluster(network, 'a');
    const [x] = await startCluster(network, 'x');
    await a.offer(-1);
    a.isDead = true;
    for (const delay of [0, 30_000]) {
      const until = network.now() + delay;
      network.isCut = () => network.now() < until;
      const moved = await network.start('a', { join: ['x'], storage: a.storage });
      await network.pass(60_000);
      assert.equal([moved, x].map(describe), ['a a', 'x x']);
      assert.is.not(x.value(), -1);
      const advice = /storage holds the entries of another cluster .* former seed a:50052 to join/;
      assert.match(await readReadiness(network, moved), advice);
      assert.match(await moved.put('k', 'v').catch(String), advice);
      moved.isDead = true;
    }
    const merged = await network.start('a', { join: ['x', 'a'], storage: a.storage });
    await network.pass(5000);
    assert.equal([merged, x].map(describe), ['ax ax', 'ax ax']);
  }));

test('nor does it take over the place of their seed', () =>
  withNetwork(async (network) => {
    const [a] = await startCluster(network, 'a');
    const [x, y] = await startCluster(network, 'xy');
    for (const node of [a, x]) node.isDead = true;
    const moved = await network.start('a', { host: 'x', join: ['x'], storage: a.storage });
    await network.pass(60_000);
    assert.equal([moved, y].map(describe), ['a a', 'y x']);
    assert.match(await readReadiness(network, moved), 'another cluster than that of y');
  }));

test('a state without entries joins the cluster of a new seed', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const [x] = await startCluster(network, 'x');
    const a = await network.start('a', { join: ['a'] });
    const b = await network.start('b', { join: ['a'], storage });
    await network.pass(5000);
    b.isDead = true;
    const moved = await network.start('b', { join: ['x'], storage });
    await network.pass(60_000);
    assert.equal([a, moved, x].map(describe), ['a ', 'bx x', 'bx x']);
  }));

test('a new seed of the same cluster brings the members back, and is saved', () =>
  withNetwork(async (network) => {
    const [a, b, c, d] = await startCluster(network, 'abcd');
    d.isDead = true;
    const options = { join: ['b'], storage: d.storage };
    const moved = await network.start('d', options);
    await network.pass(1000);
    assert.is(describe(moved), 'abcd a');
    await network.pass(30_000);
    for (const node of [b, moved]) node.isDead = true;
    const again = await network.start('d', options);
    await network.pass(60_000);
    for (const node of [a, c, again]) assert.is(describe(node), 'acd a');
  }));

test('all members may move to a new seed together', () =>
  withNetwork(async (network) => {
    const nodes = await startCluster(network, 'abc');
    for (const node of nodes) node.isDead = true;
    const moved = [await network.start('s', { join: ['s'] })];
    for (const { name, storage } of nodes)
      moved.push(await network.start(name, { join: ['s'], storage }));
    await network.pass(15_000);
    for (const node of moved) {
      assert.is(describe(node), 'abcs a');
      assert.is(await readReadiness(network, node), 'ready\n');
    }
  }));

test('nodes that start together never refuse each other', async () => {
  for (let seed = 1; seed <= 10; seed++) {
    await withNetwork(async (network) => {
      const nodes = [];
      const join = seed % 2 ? ['a'] : [...'abcde'];
      for (const name of 'abcde') nodes.push(await network.start(name, { join }));
      const writes = nodes.map((node) => node.put(node.name, 'v'));
      await network.pass(3500);
      await Promise.all(writes);
      for (const node of nodes) assert.equal([describe(node), node.lines], ['abcde abcde', []]);
    }, seed);
  }
});

test('states of versions 1 to 3 form one cluster, through their saved members alone', () =>
  withNetwork(async (network) => {
    const read = (file) => readFileSync(`testing/data/saved-nodes/${file}`, 'utf8');
    const start = (name, text, seed) =>
      network.start(name, {
        join: [seed],
        storage: createStorage(text.replace('"name":"a"', `"name":"${name}"`)),
      });
    // Only version 2 has members: a and b.
    const a = await start('a', read('version-2.json'), 'gone');
    const b = await start('b', read('version-3.jsonl'), 'gone');
    const c = await start('c', read('version-1-period.json'), 'b');
    await network.pass(20_000);
    for (const node of [a, b, c]) {
      assert.equal([describe(node), node.value()], ['abc coloremptylines', -1]);
      assert.is(await readReadiness(network, node), 'ready\n');
    }
  }));

test.run();
