/** How a cluster ends: its exclusions, whether it is split, and whether its faults are over. Times are in seconds. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterOf, cutOff, outage, scripted } from '../membership.fixture.ts';
import { runTraced } from '../run.fixture.ts';

const run = (script, faults = {}, views = 'full') =>
  runTraced(clusterOf(scripted(script, views), 3, { duration: 100e6, faults }));
const longest = (...given) => run(...given).membership.longestExclusion / 1000;
const isSplit = (...given) => run(...given).membership.isSplit;

/** Nodes 0 and 1 report the same of node 2. */
const both = (time, belief) => [0, 1].map((node) => [time, node, 2, belief]);
const seconds = (mean) => ({ kind: 'exponential', mean: mean * 1e6 });
const CHURN = { first: seconds(2), up: seconds(2), down: seconds(0.001) };

test('an exclusion lasts until the node lists its peer again, even if it forgets the peer first', () => {
  const script = [
    [2, 0, 2, 'dead'],
    [5, 0, 2, 'unknown'],
    [9, 0, 2, 'suspect'],
    [10, 1, 2, 'left'],
    [12, 1, 2, 'alive'],
  ];
  assert.is(longest(script), 7);
  assert.is(longest(script.slice(3)), 2);
  assert.is(longest([script[1], script[2]]), 0);
  assert.is(longest([script[0]]), 98);
});

test('only the time in which both are up counts, and a restart ends what a node believed', () => {
  const script = [...both(2, 'dead'), ...both(30, 'alive')];
  assert.is(longest(script, { outages: [outage([2], 1, 19)] }), 10);
  assert.is(longest(script, { outages: [outage([2], 1)] }), 0);
  assert.is(longest(script, { outages: [outage([0, 1], 10, 5)] }), 15);
  assert.is(longest(script, { outages: [outage([0, 1], 10, 5, { forgets: true })] }), 8);
});

test('returns count as restarts, but joins and pauses do not', () => {
  const outages = [outage([0, 1], 1, 1), outage([0], 5, 1), outage([1], 9, 1, { isPause: true })];
  const join = [{ nodes: { kind: 'nodes', nodes: [2] }, at: 3e6, over: 0, contact: null }];
  assert.is(run([], { outages, join }).membership.restarts, 3);
});

test('what a temporary fault leaves behind is a split, however small or young', () => {
  const script = [[95, 0, 2, 'dead']];
  assert.ok(isSplit(script, { partitions: [cutOff([2], 90, 96)] }));
  assert.not.ok(isSplit(script, { partitions: [cutOff([2], 90, 94)] }));
});

test('other exclusions are a split only if they last and cut the cluster in two', () => {
  assert.ok(isSplit(both(60, 'dead')));
  assert.not.ok(isSplit(both(80, 'dead')));
  assert.not.ok(isSplit([[10, 0, 2, 'dead']]));
  assert.not.ok(isSplit(both(10, 'suspect')));
});

test('neither a node that is gone nor one under a fault without an end splits a cluster', () => {
  const slow = { nodes: { kind: 'nodes', nodes: [2] }, delay: 1e6, from: 0 };
  const script = both(10, 'dead');
  assert.not.ok(isSplit([], { outages: [outage([2], 1)] }));
  assert.not.ok(isSplit(script, { outages: [outage([2], 0, 0, CHURN)] }));
  assert.not.ok(isSplit(script, { slow: [{ ...slow, until: Infinity }] }));
  assert.ok(isSplit(script, { slow: [{ ...slow, until: 20e6 }] }));
});

test('partial views are split if no link in either direction joins a node', () => {
  const pair = [1, 0, 1, 'alive'];
  assert.ok(isSplit([pair], {}, 'partial'));
  assert.not.ok(isSplit([pair, [1, 2, 1, 'alive']], {}, 'partial'));
  assert.not.ok(isSplit([pair], { outages: [outage([2], 0, 0, CHURN)] }, 'partial'));
});

test('a run ends in a fault unless each one that has begun is over, or never ends', () => {
  const rollout = { rollout: { batch: 1, interval: 60e6 } };
  const cases = [
    [{ partitions: [cutOff([2], 10, 100)] }, true],
    [{ partitions: [cutOff([2], 10, 99), cutOff([2], 100, 200)] }, undefined],
    [{ outages: [outage([2], 10, 0, { down: seconds(1e9) })] }, true],
    [{ outages: [outage([2], 10, 0, { down: seconds(0.1) })] }, undefined],
    [{ outages: [outage([2], 10, Infinity, { grace: 95e6 })] }, true],
    [{ outages: [outage([2], 10, Infinity, { grace: 5e6 })] }, undefined],
    [{ outages: [outage([0, 1, 2], 10, 1, rollout)] }, true],
    [{ outages: [outage([0, 1], 10, 1, rollout)] }, undefined],
    [{ outages: [outage([2], 0, 0, { ...CHURN, until: 200e6 })] }, true],
    [{ outages: [outage([2], 0, 0, CHURN)], loss: 0.5 }, undefined],
  ];
  for (const [faults, expected] of cases)
    assert.is(run([], faults).isInFault, expected, JSON.stringify(faults));
});

test.run();
