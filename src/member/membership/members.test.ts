import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Network, type TestNode, type TestOptions, withNetwork } from '../network.fixture.ts';

const JOIN = { join: ['a'] };

async function startAll(network: Network, names: string, options: TestOptions = {}) {
  const nodes = [];
  for (const name of names) nodes.push(await network.start(name, { ...JOIN, ...options }));
  await network.pass(5000);
  return nodes;
}

function assertMembers(nodes: TestNode[], names: string): void {
  for (const node of nodes) assert.is(node.members().join(''), names, `at ${node.name}`);
}

const hasLogged = (nodes: TestNode[], text: string) =>
  nodes.some(({ lines }) => lines.some((line) => line.includes(text)));

test('a member that leaves is gone at once, and no longer called', () =>
  withNetwork(async (network) => {
    const [a, b, c] = await startAll(network, 'abc');
    void c.close();
    await network.pass(100);
    assertMembers([a, b], 'ab');
    network.sent.length = 0;
    await network.pass(30_000);
    assert.not(network.sent.some(({ to }) => to === 'c'));
  }));

test('a member that has left returns through its saved members, although its seed is gone', () =>
  withNetwork(async (network) => {
    let text: string | undefined;
    const options = { ...JOIN, storage: { load: () => text, save: (saved) => (text = saved) } };
    const [a, b] = await startAll(network, 'ab');
    const [c] = await startAll(network, 'c', options);
    for (const node of [a, c]) {
      void node.close();
      await network.pass(1000);
    }
    assertMembers([b, ...(await startAll(network, 'c', options))], 'bc');
  }));

for (const algorithm of ['default', 'default_memory', 'overdue', 'untold']) {
  for (const [names, ...cuts] of [
    ['ab', 'ab'],
    ['abc', 'bc'],
    ['abc', 'bc', 'cb'],
    ['abcde', 'bc', 'cb'],
  ]) {
    test(`${algorithm} drops none of ${names} while the links ${cuts} are broken`, () =>
      withNetwork(async (network) => {
        const nodes = await startAll(network, names, { algorithm });
        network.isCut = (from, to) => cuts.includes(from + to);
        await network.pass(200_000);
        assertMembers(nodes, names);
        assert.not(hasLogged(nodes, 'has failed') || hasLogged(nodes, 'no member'));
      }));
  }

  test(`${algorithm} heals a partition, even without its seed`, () =>
    withNetwork(async (network) => {
      const [a, b, c, d, e] = await startAll(network, 'abcde', { algorithm });
      a.isDead = true;
      network.isCut = (from, to) => from < 'd' !== to < 'd';
      await b.put('left', '1');
      await e.put('right', '2');
      await e.offer(-1);
      await network.pass(90_000);
      assertMembers([b, c], 'bc');
      assertMembers([d, e], 'de');
      network.isCut = () => false;
      await network.pass(40_000);
      assertMembers([b, c, d, e], 'bcde');
      for (const node of [b, c, d, e]) assert.equal([node.entries().size, node.value()], [2, -1]);
      assert.not(hasLogged([b, c, d, e], 'strategy'));
    }));
}

test('two members with one name are reported', () =>
  withNetwork(async (network) => {
    const [, first] = await startAll(network, 'ab');
    const [second] = await startAll(network, 'b', { host: 'other', advertise: 'other:1' });
    await network.pass(10_000);
    for (const node of [first, second]) assert.ok(hasLogged([node], 'has the same name'));
  }));

test('a node whose seed has its name is told so', () =>
  withNetwork(async (network) => {
    await startAll(network, 'a');
    assert.ok(hasLogged(await startAll(network, 'a', { host: 'other' }), 'the same name'));
  }));

test('a restart at a new address is not reported, even with a clock that is behind', () =>
  withNetwork(async (network) => {
    const nodes = await startAll(network, 'ab');
    for (const [index, host] of ['second', 'third', 'fourth'].entries()) {
      nodes.at(-1).isDead = true;
      const options = { host, advertise: `${host}:1`, skew: -index * 60_000 };
      nodes.push(...(await startAll(network, 'b', options)));
      await nodes[0].put('host', host);
      await network.pass(50);
      assert.is(nodes.at(-1).get('host'), host);
    }
    assert.not(hasLogged(nodes, 'same name'));
  }));

test('the only seed catches up within a period when it restarts without its state', () =>
  withNetwork(async (network) => {
    let [a] = await startAll(network, 'abc');
    await a.put('key', 'kept');
    for (let restart = 0; restart < 5; restart++) {
      void a.close();
      await network.pass(2300);
      a = await network.start('a', JOIN);
      await network.pass(1500);
      assert.is(a.get('key'), 'kept');
    }
  }));

test.run();
