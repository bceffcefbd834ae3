import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createStorage } from '../node/cluster.fixture.ts';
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
      const node = await start(network, name, others, { ...more, wasReady: true });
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

    test(`${title}: nodes that start together found one cluster`, () =>
      withNetwork(async (network) => {
        const a = await start(network, 'a', ['b']);
        const b = await start(network, 'b', ['a']);
        const seconds = period === '1s' ? 3 : 5;
        assert.is(await failProbes(network, a, seconds - 1), '503 looking for a ready neighbor');
        await network.pass(2000);
        for (const node of [a, b]) assert.is(await probe(network, node), '200 ready');
      }));

    test(`${title}: an empty node that nobody answers stays unready, and says so`, () =>
      withNetwork(async (network) => {
        const a = await start(network, 'a', ['gone', 'frozen']);
        network.isCut = (_, to) => to === 'frozen';
        assert.match(await failProbes(network, a, 60), /answers: frozen\S* \(late\); gone\S* \(/);
        const written = a.put('k', 'v').catch(String);
        await network.pass(7100);
        assert.match(await written, 'the node is not ready: no ');
        assert.is(a.get('k'), undefined);
      }));

    test(`${title}: a node that was ready answers at once, and is ready after 10 s`, () =>
      withNetwork(async (network) => {
        const a = await start(network, 'a', ['gone'], { wasReady: true });
        await a.ready();
        await a.put('k', 'v');
        await failProbes(network, a, 9);
        await network.pass(2000);
        assert.is(await probe(network, a), '200 ready');
      }));

    test(`${title}: no empty node founds while a neighbor is receiving entries`, () =>
      withNetwork(async (network) => {
        const a = await startReady(network, 'a', ['b']);
        await a.put('k', 'x'.repeat(60_000));
        // As over a link that is too slow for a page.
        network.isLost = ({ sealed }) => sealed.length > 10_000;
        await start(network, 'b', ['a', 'c']);
        const c = await start(network, 'c', ['b']);
        await failProbes(network, c, 60);
        network.isLost = () => false;
        while ((await probe(network, c)) !== '200 ready');
        assert.is(c.entries().size, 1);
      }));

    test(`${title}: a rejected token keeps a node unready, but not the others`, () =>
      withNetwork(async (network) => {
        const a = await startReady(network, 'a', ['b']);
        const b = await start(network, 'b', ['dead', 'a'], WRONG);
        await network.pass(7_200_000 / (period === '1s' ? 100 : 1));
        assert.match(await failProbes(network, b, 30), /no neighbor accepts this node: a\b/);
        assert.is(await probe(network, a), '200 ready');
      }));

    test(`${title}: a refusal does not count while another node accepts`, () =>
      withNetwork(async (network) => {
        await start(network, 'foreign', ['gone'], WRONG);
        await start(network, 'a', ['b', 'foreign'], { wasReady: true });
        const b = await startReady(network, 'b', ['a', 'foreign']);
        assert.is(await probe(network, b), '200 ready');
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
    assert.match(
      await failProbes(network, b, 30),
      'no neighbor accepts this node: a (its answer was not sealed',
    );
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
    assert.equal([b.value(), network.sent.length], [2, 2]);
  }));

test('a lone seed founds after three periods, and its first write waits for that', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { join: ['a'] });
    const writes = Promise.all([a.put('k', 'first'), a.put('k', 'second')]);
    await network.pass(2900);
    assert.is(a.get('k'), undefined);
    await network.pass(300);
    await writes;
    assert.is(a.get('k'), 'second');
  }));

for (const absence of [0, 2000, 300_000]) {
  for (const end of ['crash', 'leave']) {
    test(`a lone seed that is back empty ${absence} ms after a ${end} waits for its members`, async () => {
      for (let seed = 1; seed <= 5; seed++) {
        await withNetwork(async (network) => {
          const a = await network.start('a', { join: ['a'] });
          for (const name of 'bc') await network.start(name, { join: ['a'] });
          await network.pass(5000);
          await a.put('k', 'v');
          if (end === 'leave') void a.close();
          await network.pass(200);
          a.isDead = true;
          await network.pass(absence);
          const again = await network.start('a', { join: ['a'] });
          const value = again.ready().then(() => again.get('k'));
          await network.pass(5000);
          assert.is(await value, 'v', `seed ${seed}`);
        }, seed);
      }
    });
  }
}

test('beside a silent seed, founding takes 10 s, and only the founder may', () =>
  withNetwork(async (network) => {
    const start = (name) => network.start(name, { join: ['a', 'b', 'c'], founder: 'a' });
    const b = await start('b');
    assert.match(await failProbes(network, b, 30), /only a may found .* a:50052 .* c:50052/);
    const a = await start('a');
    assert.match(await failProbes(network, a, 9), 'a seed in join does not answer: c:50052');
    await network.pass(2000);
    for (const node of [a, b]) assert.is(await probe(network, node), '200 ready');
  }));

test('without its seed, a rolling restart in memory stops at the first node', () =>
  withNetwork(async (network) => {
    const start = (name) => network.start(name, { join: ['a'] });
    const a = await start('a');
    const b = await start('b');
    const c = await start('c');
    await network.pass(5000);
    await a.put('k', 'v');
    for (const node of [a, b]) {
      void node.close();
      await network.pass(1000);
    }
    assert.match(await failProbes(network, await start('b'), 60), 'no seed in join answers: a:');
    assert.is(c.get('k'), 'v');
  }));

test('a seed with a wrong token stays unready after it has dropped the members that refuse it', () =>
  withNetwork(async (network) => {
    const options = { join: ['a'], storage: createStorage() };
    const a = await network.start('a', options);
    await network.start('b', { join: ['a'] });
    await network.pass(5000);
    a.isDead = true;
    const wrong = await network.start('a', { ...options, ...WRONG });
    assert.match(await failProbes(network, wrong, 90), 'no neighbor accepts this node: b');
  }));

test('another token at the address of a dropped member does not delay a restart', () =>
  withNetwork(async (network) => {
    const options = { join: ['a'], storage: createStorage() };
    const a = await network.start('a', options);
    const b = await network.start('b', { join: ['a'] });
    await network.pass(5000);
    b.isDead = true;
    await network.pass(40_000);
    await network.start('b', { join: ['b'], ...WRONG });
    a.isDead = true;
    const again = await network.start('a', options);
    await network.pass(11_000);
    assert.is(await probe(network, again), '200 ready');
  }));

test('ready() rejects when the node closes', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { join: ['gone'] });
    const ready = a.ready().catch(String);
    await network.pass(60_000);
    void a.close();
    await network.pass(1000);
    assert.match(await ready, 'the node is stopping');
  }));

test('a node without a period is ready until it stops', () =>
  withNode({}, {}, async (node, url) => {
    assert.is(await (await fetch(`${url}/readyz`)).text(), 'ready\n');
    await node.controller.stop(0);
    assert.is(await (await fetch(`${url}/readyz`)).text(), 'stopping\n');
  }));

test.run();
