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
async function startMembers(
  { start, pass }: Network,
  names = 'abcde',
  period = '1h',
): Promise<TestNode[]> {
  const nodes = [];
  for (const name of names) {
    nodes.push(await start(name, { join: ['a'], period, wasReady: true }));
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

const MANY = 'abcdefghijklmnopqrst';

/** Puts a new key at each interval, through the nodes in turn. */
async function writeSteadily(
  network: Network,
  nodes: TestNode[],
  count: number,
  intervalMs: number,
) {
  for (let index = 0; index < count; index++) {
    await nodes[index % nodes.length].put(`key-${index}`, 'v'.repeat(100));
    await network.pass(intervalMs);
  }
}

test('in a graph, a node takes 200 extra turns a second after a burst of 200, and its last write arrives', () =>
  withNetwork(async (network) => {
    const [hub, spoke] = await startGraph(network);
    network.delay = () => 1;
    await writeSteadily(network, [hub], 2000, 1);
    const turns = network.sent.filter(({ from }) => from === 'h').length;
    assert.ok(Math.abs(turns - 600) <= 8, `${turns} turns`);
    await network.pass(30);
    assert.is(spoke.entries().size, 2000);
  }));

test('at 50 writes a second, none waits for the pace', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, MANY);
    network.delay = () => 1;
    for (let count = 1; count <= 200; count++) {
      await nodes[0].put('count', `${count}`);
      await network.pass(3);
      for (const node of nodes) assert.is(node.get('count'), `${count}`);
      await network.pass(17);
    }
  }));

for (const writers of [1, MANY.length]) {
  test(`in a storm of ${writers} writing, a member gets at most 200 calls a second, and the last write`, () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, MANY);
      network.delay = () => 1;
      await writeSteadily(network, nodes.slice(0, writers), 1000, 1);
      network.sent.length = 0;
      await writeSteadily(network, nodes.slice(0, writers), 1000, 1);
      const calls = network.sent.filter(({ to }) => to === 'b').length;
      assert.ok(calls <= 220, `${calls} calls`);
      await nodes[0].put('last', 'write');
      await network.pass(300);
      for (const node of nodes) assert.is(node.get('last'), 'write');
    }));
}

test('repairs hardly race the broadcasts of a storm', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 'abcdefgh', '100ms');
    network.delay = () => 20;
    await network.pass(3000);
    network.sent.length = 0;
    await writeSteadily(network, nodes, 3000, 1);
    await network.pass(1000);
    for (const node of nodes) assert.is(node.entries().size, 3000);
    const sent = network.sent.reduce((sum, { message }) => sum + message.sealed.length, 0);
    // In base64, a write has about 185 characters.
    const copies = sent / (185 * 3000 * (nodes.length - 1));
    assert.ok(copies < 1.5, `${copies} copies of each write`);
  }));

test.run();
