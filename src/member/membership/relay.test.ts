/** Writes in zones that are too crowded for the writer to call all. */
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../base/slow.fixture.ts';
import { withNetwork } from '../network.fixture.ts';
import { startMembers, statusOf, timeUntil } from './cluster.fixture.ts';
import { createRing, DEPTH, toRingMember } from './ring.ts';

test('the tree of any writer reaches each other member once, through any of its delegates', () => {
  const sizes = fc.array(fc.oneof(fc.integer({ min: 1, max: 70 }), fc.constant(600)), {
    minLength: 1,
    maxLength: 3,
  });
  const property = fc.property(sizes, fc.nat(), (zones, seed) => {
    const members = zones.flatMap((size, zone) =>
      Array.from({ length: size }, (_, index) =>
        toRingMember({ name: `${seed}-${zone}-${index}`, address: null }, `${zone}`),
      ),
    );
    const reached = [];
    let crossings = 0;
    function spread(sender, depth) {
      reached.push(sender.name);
      if (depth === DEPTH.member) return;
      const ring = createRing(sender);
      members.forEach(ring.add);
      for (const { delegates, depth: next } of ring.divide(depth)) {
        const delegate = delegates[seed % delegates.length];
        if (delegate.zone !== sender.zone) crossings++;
        spread(delegate, next);
      }
    }
    spread(members[seed % members.length], DEPTH.cluster);
    assert.equal(reached.sort(), members.map(({ name }) => name).sort());
    assert.is(crossings, zones.length - 1);
  });
  fc.assert(property, { seed: 1, numRuns: 8 });
});

test('a write enters each other zone once, and a delegate that fails is replaced', () =>
  withNetwork(async (network) => {
    const zoneOf = (name) => `z${name.slice(1) % 3}`;
    const nodes = await startMembers(network, 12, (index) => ({ zone: zoneOf(`n${index}`) }));
    const value = 'x'.repeat(2000);
    const listCrossings = () =>
      network.sent.filter(
        ({ from, to, message }) => zoneOf(from) !== zoneOf(to) && message.sealed.length > 2000,
      );
    network.sent.length = 0;
    await nodes[0].put('first', value);
    await network.pass(25);
    assert.ok(nodes.every((node) => node.get('first')));
    const delegates = listCrossings().map(({ to }) => nodes[to.slice(1)]);
    assert.equal(
      delegates.map(({ name }) => zoneOf(name)),
      ['z1', 'z2'],
    );

    network.kill(delegates[0]);
    network.isCut = (_, to) => to === delegates[1].name;
    await nodes[0].put('second', value);
    await network.pass(100);
    assert.equal(
      nodes
        .filter((node) => !node.get('second'))
        .map(({ name }) => name)
        .sort(),
      delegates.map(({ name }) => name).sort(),
    );
  }));

test('an idle member makes about one call a turn, mostly in its zone, and news still spreads', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 20, (index) => ({ zone: `z${index % 2}` }));
    await network.pass(15_000);
    network.sent.length = 0;
    await network.pass(40_000);
    const crossings = network.sent.filter(({ from, to }) => from.slice(1) % 2 !== to.slice(1) % 2);
    assert.ok(network.sent.length < 1.35 * 20 * 40, `${network.sent.length} calls`);
    assert.ok(crossings.length < network.sent.length / 6, `${crossings.length} crossings`);
    await nodes[7].offer(-1);
    assert.ok((await timeUntil(network, () => nodes.every((node) => node.value() === -1))) < 6000);
  }));

slow(test)(
  'in a crowded zone, writes, leaves and verdicts reach members that are no neighbors',
  () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, 100);
      network.sent.length = 0;
      await nodes[1].put('key', 'value');
      await network.pass(25);
      assert.ok(nodes.every((node) => node.get('key')));
      assert.ok(network.sent.filter(({ from }) => from === 'n1').length < 32);

      const leaver = nodes.pop();
      void leaver.close().then(() => network.kill(leaver));
      await network.pass(1000);
      for (const { changes } of nodes) assert.equal(changes, ['n99 left']);

      network.sent.length = 0;
      const victims = nodes.splice(-10);
      victims.forEach(network.kill);
      const isKnown = () =>
        nodes.every((node) => victims.every(({ name }) => statusOf(node, name) === 'failed'));
      assert.ok((await timeUntil(network, isKnown)) < 1500);
      assert.ok(
        network.sent.length < (victims.length * nodes.length) / 1.5,
        `${network.sent.length} calls`,
      );
    }),
);

test.run();
