import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withNode } from '../node/served-node.fixture.ts';
import { TOKEN, withNetwork } from './network.fixture.ts';

const WRONG = { peerToken: 'the-token-of-another-cluster' };

/** Probes as Kubernetes does, and takes a second. Returns the status and the text. */
async function probe(network, node) {
  const response = network.runAs(node, () => node.fetch(new Request('http://a/readyz')));
  await network.pass(1000);
  return `${(await response).status} ${(await (await response).text()).trim()}`;
}

/** Returns the last of so many probes, none of which may succeed. */
async function failProbes(network, node, count) {
  let said = '';
  for (let second = 0; second < count; second++) {
    said = await probe(network, node);
    assert.match(said, /^503 /, `probe ${second}`);
  }
  return said;
}

for (const [kind, contacts] of [
  ['graph', (...others) => ({ neighbors: others })],
  ['members', (...others) => ({ join: others })],
]) {
  for (const period of ['1s', '1h', 'manual']) {
    const title = `${kind}, period ${period}`;
    const start = (network, name, others, more = {}) =>
      network.start(name, { ...contacts(...others), period, ...more });

    async function startReady(network, name, others, more) {
      const node = await start(network, name, others, more);
      await network.pass(11_000);
      assert.is(await probe(network, node), '200 ready');
      return node;
    }

    test(`${title}: a node is ready once it has the entries of a ready neighbor`, () =>
      withNetwork(async (network) => {
        const a = await startReady(network, 'a', ['b']);
        await a.put('k', 'v');
        await network.pass(6000);
        const b = await start(network, 'b', ['dead', 'a']);
        assert.is(await probe(network, b), '200 ready');
        assert.is(b.get('k'), 'v');
      }));

    test(`${title}: nodes that start together wait for the deadline`, () =>
      withNetwork(async (network) => {
        const a = await start(network, 'a', ['b']);
        await start(network, 'b', ['a']);
        assert.is(await failProbes(network, a, 9), '503 looking for a ready neighbor');
        await network.pass(2000);
        assert.is(await probe(network, a), '200 ready');
      }));

    test(`${title}: a rejected token keeps a node unready, but not the others`, () =>
      withNetwork(async (network) => {
        const a = await startReady(network, 'a', ['b']);
        const b = await start(network, 'b', ['dead', 'a'], WRONG);
        await network.pass(7_200_000 / (period === '1s' ? 100 : 1));
        assert.match(await failProbes(network, b, 30), 'rejects this node');
        assert.is(await probe(network, a), '200 ready');
        a.isDead = true;
        await network.pass(11_000);
        assert.is(await probe(network, b), '200 ready', 'the other token is gone');
      }));

    test(`${title}: a slow catch-up outlasts the deadline`, () =>
      withNetwork(async (network) => {
        const a = await startReady(network, 'a', ['b']);
        for (let key = 0; key < 40; key++) await a.put(`${key}`, 'x'.repeat(60_000));
        await network.pass(6000);
        network.delay = () => 1500;
        const b = await start(network, 'b', ['a']);
        await failProbes(network, b, 15);
        while ((await probe(network, b)) !== '200 ready');
        assert.is(b.entries().size, 40);
      }));
  }
}

test('a node that cannot open the replies of its neighbor stays unready', () =>
  withNetwork(async (network) => {
    await network.start('a', { neighbors: ['b'], ...WRONG, acceptedPeerToken: TOKEN });
    const b = await network.start('b', { neighbors: ['a'] });
    assert.match(await failProbes(network, b, 30), 'rejects this node');
  }));

test('a cluster that nobody has probed lets a new node in at once', () =>
  withNetwork(async (network) => {
    for (const name of 'ab') await network.start(name, { join: ['a'] });
    await network.pass(13_000);
    assert.is(await probe(network, await network.start('c', { join: ['a'] })), '200 ready');
  }));

test('probes do not spread the value, and cause few calls', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { neighbors: ['b'], period: 'manual', value: 1 });
    const b = await network.start('b', { neighbors: ['a'], period: 'manual', value: 2 });
    for (let count = 0; count < 100; count++) void a.fetch(new Request('http://a/readyz'));
    await probe(network, a);
    assert.equal([b.value(), network.sent.length], [2, 1]);
  }));

test('a node without a period is ready until it stops', () =>
  withNode({}, {}, async (node, url) => {
    assert.is(await (await fetch(`${url}/readyz`)).text(), 'ready\n');
    await node.controller.stop(0);
    assert.is(await (await fetch(`${url}/readyz`)).text(), 'stopping\n');
  }));

test.run();
