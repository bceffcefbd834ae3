import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Network, type TestOptions, withNetwork } from '../network.fixture.ts';

async function startPair(network: Network, options: TestOptions = {}) {
  const a = await network.start('a', { neighbors: ['b'], wasReady: true, ...options });
  const b = await network.start('b', { neighbors: ['a'] });
  return { a, b };
}

for (const algorithm of ['default', 'default_complex_memory', 'overdue', 'untold']) {
  test(`under ${algorithm}, a caller becomes a neighbor, is picked, and is dropped if silent`, () =>
    withNetwork(async (network) => {
      const { a } = await startPair(network, { algorithm });
      const c = await network.start('c', { neighbors: ['a'] });
      await network.pass(3000);
      assert.equal(a.members(), ['a', 'b', 'c']);
      await a.put('key', 'value');
      await network.pass(50);
      assert.is(c.get('key'), 'value');
      c.isDead = true;
      await network.pass(60_000);
      assert.equal(a.members(), ['a', 'b']);
      assert.not.match(a.lines.join(), 'strategy');
    }));
}

test('a caller that does not answer does not become one', () =>
  withNetwork(async (network) => {
    const { a } = await startPair(network);
    network.isCut = (_, to) => to === 'c';
    await network.start('c', { neighbors: ['a'] });
    await network.pass(10_000);
    assert.equal(a.members(), ['a', 'b']);
    assert.match(a.lines[0], 'a caller does not answer');
  }));

test('under a strategy with measures, the log names those that take callers', () =>
  withNetwork(async (network) => {
    const { a } = await startPair(network, {
      algorithm: 'overdue_reach',
      measures: { degree: [1], commonNeighbors: [0] },
    });
    await network.start('c', { neighbors: ['a'] });
    await network.pass(3000);
    assert.equal(a.members(), ['a', 'b']);
    assert.match(a.lines[0], /overdue_reach needs measures .*: default, overdue or untold/);
  }));

test('a node takes callers only up to 256 neighbors, even if they come at once', () =>
  withNetwork(async (network) => {
    const neighbors = Array.from({ length: 255 }, (_, index) => `n${index}`);
    const a = await network.start('a', { neighbors, period: 'manual' });
    for (const name of 'bcd') await network.start(name, { neighbors: ['a'] });
    await network.pass(2000);
    void a.gossip();
    await network.pass(2000);
    assert.is(a.members().length, 1 + 256);
    assert.match(a.lines.join(), 'this node already has 256 neighbors');
  }));

for (const uptime of [0, 3000]) {
  test(`a neighbor that leaves after ${uptime} ms is no longer called, and returns`, () =>
    withNetwork(async (network) => {
      const { a, b } = await startPair(network);
      await network.pass(uptime);
      void b.close();
      await network.pass(100);
      network.sent.length = 0;
      await network.pass(30_000);
      assert.equal([a.members(), network.sent], [['a'], []]);
      await network.start('b', { neighbors: ['a'] });
      await network.pass(3000);
      assert.equal(a.members(), ['a', 'b']);
    }));
}

test('a node finds a neighbor again that has left, and does not list it', () =>
  withNetwork(async (network) => {
    const { a } = await startPair(network);
    const c = await network.start('c', { neighbors: ['a'] });
    await network.pass(3000);
    void a.close();
    await network.pass(30_000);
    assert.equal(c.members(), ['c']);
    const again = await network.start('a', { neighbors: ['b'] });
    await network.pass(13_000);
    assert.equal(again.members(), ['a', 'b', 'c']);
    assert.not.match(c.lines.join(), 'does not answer');
  }));

test('replays neither bring back a node that has left, nor remove one that has returned', () =>
  withNetwork(async (network) => {
    const first = await startPair(network);
    await network.pass(3000);
    void first.b.close();
    await network.pass(100);
    const recorded = [...network.sent];
    recorded.forEach(network.deliver);
    await network.pass(3000);
    assert.equal(first.a.members(), ['a']);
    first.a.isDead = true;
    const { a } = await startPair(network);
    for (const when of ['before a has called b', 'afterward']) {
      recorded.forEach(network.deliver);
      assert.equal(a.members(), ['a', 'b'], when);
      await network.pass(3000);
    }
  }));

test.run();
