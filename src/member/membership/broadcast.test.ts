import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Network, type TestNode, withNetwork } from '../network.fixture.ts';

/** A hub with four spokes, of which one goes on into a ring. */
const GRAPH = { h: 'abcd', a: 'h', b: 'h', c: 'h', d: 'hef', e: 'df', f: 'de' };

async function startGraph({ start }: Network): Promise<TestNode[]> {
  const nodes = [];
  for (const [name, neighbors] of Object.entries(GRAPH))
    nodes.push(await start(name, { neighbors: [...neighbors], period: 'manual', wasReady: true }));
  return nodes;
}

/** Their first periodic turn comes long after a test has ended. */
async function startMembers({ start, pass }: Network): Promise<TestNode[]> {
  const nodes = [];
  for (const name of 'abcde') {
    nodes.push(await start(name, { join: ['a'], period: '1h', wasReady: true }));
    await pass(200);
  }
  return nodes;
}

for (const startAll of [startGraph, startMembers]) {
  test(`an entry of any node reaches all without a periodic turn: ${startAll.name}`, () =>
    withNetwork(async (network) => {
      const nodes = await startAll(network);
      for (const writer of nodes) {
        const before = network.sent.length;
        await writer.put('last', writer.name);
        await network.pass(100);
        for (const node of nodes) assert.is(node.get('last'), writer.name);
        // Only the ring is reached over two paths.
        assert.ok(network.sent.length - before <= nodes.length + 1);
      }
    }));

  test(`so do more entries than fit into a message: ${startAll.name}`, () =>
    withNetwork(async (network) => {
      const nodes = await startAll(network);
      await Promise.all([...'12345678'].map((key) => nodes[1].put(key, key.repeat(60_000))));
      await network.pass(1000);
      for (const node of nodes) assert.is(node.entries().size, 8);
    }));

  test(`the integer alone causes no extra turn: ${startAll.name}`, () =>
    withNetwork(async (network) => {
      const nodes = await startAll(network);
      const before = network.sent.length;
      await nodes[1].offer(-1);
      void nodes[1].gossip();
      await network.pass(1000);
      assert.is(network.sent.length, before + 1);
      assert.is(nodes.filter((node) => node.value() === -1).length, 2);
    }));
}

test('a node takes 200 extra turns a second after a burst of 200, and its last write arrives', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network);
    await network.pass(1000);
    network.delay = () => 1;
    network.sent.length = 0;
    for (let count = 1; count <= 2000; count++) {
      await nodes[0].put('count', `${count}`);
      await network.pass(1);
    }
    assert.ok(Math.abs(network.sent.length - 600) <= 8, `${network.sent.length} turns`);
    await network.pass(30);
    for (const node of nodes) assert.is(node.get('count'), '2000');
  }));

test.run();
