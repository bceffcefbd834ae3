import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../../graph/generators/index.ts';
import { clusterOf, outage } from '../../engine/events/membership.fixture.ts';
import { broadcastOf, runTraced } from '../../engine/events/run.fixture.ts';
import flood from './builtin/flood.ts';
import gossipsub from './builtin/gossipsub.ts';
import plumtree from './builtin/plumtree.ts';
import swim from './builtin/swim/swim.ts';
import { onMembership } from './on-membership.ts';

/** Views that form a ring, and never change. */
const inRing = {
  membership: { views: 'partial' },
  start(node) {
    for (const step of [1, node.nodeCount - 1])
      node.believe((node.id + step) % node.nodeCount, 'alive');
  },
  receive() {},
};

test('on views that are the edges of a graph, a protocol sends what it sends on that graph', () => {
  const changes = { graph: ring(9), items: 5, start: { kind: 'source', source: 'random' } };
  for (const protocol of [flood, gossipsub, plumtree]) {
    const [plain, layered] = [protocol, onMembership(protocol, inRing)].map((code) => {
      const { trace, spread, counters } = runTraced(broadcastOf(code, changes));
      return { spread, counters, trace: trace.map(({ message: _, ...header }) => header) };
    });
    assert.is(plain.spread.delivered, 40);
    assert.equal(layered, plain);
  }
});

test('the upper protocol hears when neighbors come and go, after the lower one has sent', () => {
  const received = [];
  const receive = (what) => (node, peer) => {
    if (node.id === 0) received.push([node.now, what, peer, node.state, node.neighbors()]);
  };
  const upper = {
    start: () => 'upper',
    publish() {},
    receive: receive('receive'),
    unreachable: receive('unreachable'),
    reachable(node, peer) {
      receive('reachable')(node, peer);
      node.send(peer, { kind: 'hello' }, 1);
    },
  };
  const script = [
    [10, 0, 'alive'],
    [20, 0, 'suspect'],
    [30, 0, 'unknown'],
    [40, 1, 'alive'],
  ];
  const lower = {
    membership: { views: 'partial' },
    start(node) {
      for (const [at, id, belief] of script) if (id === node.id) node.setTimer(at, belief);
    },
    receive() {},
    timeout(node, belief) {
      node.believe(1 - node.id, belief);
      if (belief === 'alive') node.send(1 - node.id, 7, 2);
    },
  };
  const { trace } = runTraced(clusterOf(onMembership(upper, lower), 2));
  assert.equal(received, [
    [10, 'reachable', 1, 'upper', [1]],
    [30, 'unreachable', 1, 'upper', []],
    [41, 'receive', 1, 'upper', []],
    [41, 'unreachable', 1, 'upper', []],
  ]);
  assert.equal(
    trace.slice(0, 2).map(({ kind }) => kind),
    ['membership_message', 'item'],
  );
});

test('on swim, the neighbors are all members until they are declared dead', () => {
  const changes = {
    items: 2,
    interval: 30e6,
    itemBytes: 5000,
    faults: { outages: [outage([1], 0)] },
  };
  const { trace, spread, membership } = runTraced(clusterOf(onMembership(flood, swim), 8, changes));
  const times = trace.filter(({ kind, to }) => kind === 'item' && to === 1).map(({ sent }) => sent);
  assert.equal([spread.delivered, membership.detected, times.length], [12, 1, 7]);
  assert.ok(times.every((time) => time < 30_000));
  // The metadata of swim keeps its own size.
  assert.is(trace.find(({ kind }) => kind === 'membership_push_pull').bytes % 80, 0);
});

test('a protocol keeps a parameter that has the name of an optional one of swim', () => {
  const parameters = { rejoinInterval: { description: 'unrelated', type: 'integer', default: 7 } };
  const layered = onMembership({ ...flood, parameters }, swim);
  assert.is(layered.parameters.rejoinInterval.default, 7);
  assert.is(layered.presets.alertmanager.rejoinInterval, undefined);
  const traffic = (protocol) => runTraced(clusterOf(protocol, 4)).traffic;
  assert.equal(traffic(layered), traffic(onMembership(flood, swim)));
});

test("a protocol's counter does not get the description of swim's queue", () => {
  const layered = onMembership({ ...flood, counters: { queue_drops: 'unrelated' } }, swim);
  assert.equal(layered.description.outcomes, {});
});

test('the upper protocol reaches a node only once the view has its new address', () => {
  const delivered = (randomNames) => {
    const faults = { outages: [outage([1], 0.5, 0.01, { forgets: true, hasNewAddress: true })] };
    const start = { kind: 'source', source: { node: 0 } };
    const changes = { faults, start, items: 2, interval: 2e6, parameters: { randomNames } };
    return runTraced(clusterOf(onMembership(flood, swim), 4, changes)).spread.delivered;
  };
  assert.equal([delivered(false), delivered(true)], [5, 6]);
});

test.run();
