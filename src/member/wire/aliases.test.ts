import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withNode, withPeer } from '../../node/served-node.fixture.ts';
import { withNetwork } from '../network.fixture.ts';

const startPod = (network, index, more = {}) =>
  network.start(`web-${index}`, {
    host: `web-${index}.web`,
    neighbors: [`web-${1 - index}.web:90`],
    advertise: `web-${index}.web:90`,
    wasReady: true,
    ...more,
  });

for (const seed of [1, 2, 3, 4, 5]) {
  test(`a neighbor that is given by its address counts once, and can leave: seed ${seed}`, () =>
    withNetwork(async (network) => {
      // With the longer period, the other node calls first, and so becomes a neighbor under its own name.
      const first = await startPod(network, 0, { value: 50, period: seed % 2 ? '1s' : '3s' });
      const second = await startPod(network, 1, { value: 5 });
      await second.put('k', 'v');
      await network.pass(20_000);
      assert.equal([first.value(), first.get('k')], [5, 'v']);
      assert.equal(first.members(), ['web-0', 'web-1.web']);
      assert.not.match(first.lines.join(), 'does not answer');

      void second.close();
      await network.pass(1000);
      assert.equal(first.members(), ['web-0']);
      await startPod(network, 1);
      await network.pass(20_000);
      assert.equal(first.members(), ['web-0', 'web-1.web']);
    }, seed));
}

test('another node may take over such an address', () =>
  withNetwork(async (network) => {
    const first = await startPod(network, 0, { value: 50 });
    const second = await startPod(network, 1, { value: 50 });
    await network.pass(3000);
    second.isDead = true;
    await network.start('other', { host: 'web-1.web', neighbors: ['nobody'], value: 3 });
    await network.pass(3000);
    assert.is(first.value(), 3);
  }));

test('a node with another name may follow one that has left such an address', () =>
  withNetwork(async (network) => {
    const start = (name, host, neighbor) =>
      network.start(name, { host, neighbors: [neighbor], peerToken: undefined });
    const a = await start('a', '::1', 'there:90');
    const b = await start('b', 'there', 'a=[::1]:90');
    await network.pass(3000);
    void b.close();
    await network.pass(1000);
    const next = await start('next', 'there', '[::1]:90');
    await network.pass(12_000);
    assert.equal(
      [a.members(), next.members()],
      [
        ['a', 'there'],
        ['[::1]:90', 'next'],
      ],
    );
    assert.not.match(next.lines.join(), 'does not answer');
  }));

test('nothing passes to or from another node at the address of a named neighbor', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { neighbors: ['b=there:90'], value: 50, wasReady: true });
    await network.pass(3000);
    const other = await network.start('other', {
      host: 'there',
      neighbors: ['c'],
      value: -7,
      wasReady: true,
    });
    await a.put('mine', 'v');
    await other.put('theirs', 'v');
    await network.pass(20_000);
    assert.equal([a.value(), a.get('theirs'), other.get('mine')], [50, undefined, undefined]);
    assert.match(a.lines.join(), 'answered instead');
  }));

test('a node with a period takes nothing from a plain answer', () =>
  withPeer(
    () => 'someone:\t-7\n',
    ({ port }) => {
      const variables = { NEIGHBORS: `b=127.0.0.1:${port}`, GOSSIP_PERIOD: '1h' };
      return withNode(variables, {}, async ({ controller }) => {
        await controller.takeTurn();
        assert.equal([controller.node.value(), controller.failures.size], [50, 1]);
      });
    },
  ));

test.run();
