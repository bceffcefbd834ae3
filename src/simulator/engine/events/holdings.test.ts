import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { outage } from './membership.fixture.ts';
import { broadcastOf, runTraced } from './run.fixture.ts';

/** Items go to all peers at once. A node that starts asks node 0 for all it has, and gets one item each second. */
const fetching = (changes = {}) => ({
  keepsItems: false,
  start(node) {
    if (node.id > 0 && node.now > 0) node.sendDatagram(0, 'fetch', 1);
    return new Set();
  },
  publish(node, item) {
    node.state.add(item);
    for (const peer of node.neighbors()) node.sendDatagram(peer, item, 1);
  },
  receive(node, from, message) {
    if (message !== 'fetch') return node.merge(message, from);
    for (const item of node.state) node.setTimer(1000 * item, [from, item]);
  },
  timeout: (node, [peer, item]) => node.sendDatagram(peer, item, 1),
  ...changes,
});

/** Node 0 publishes an item at 0, 1, 2 and 3 s. Messages take 50 ms, and the run 30 s. */
function simulate(protocol, ...outages) {
  const faults = { loss: 0, outages, partitions: [] };
  const changes = { graph: complete(3), items: 4, interval: 1e6, duration: 30e6, faults };
  return runTraced(broadcastOf(protocol, changes)).spread;
}
const restart = (nodes, at, length) => outage(nodes, at, length, { forgets: true });

test('a node that has lost its state catches up when it has the last earlier item again', () => {
  const { held, duplicates } = simulate(fetching(), restart([2], 5, 5));
  assert.equal(held, { pairs: 12, held: 12, returns: 1, caughtUp: 1, catchUpTime: 3100 });
  assert.is(duplicates, 0);
});

test('items from after its return do not count toward the time', () => {
  assert.is(simulate(fetching(), restart([2], 1, 0.5)).held.catchUpTime, 1100);
});

test('a node that keeps its items needs only those that it missed', () => {
  const keeping = fetching({ keepsItems: true });
  assert.is(simulate(keeping, restart([2], 5, 5)).held.returns, 0);
  assert.is(simulate(keeping, restart([2], 2.5, 5)).held.catchUpTime, 3100);
});

test('a node that stops again, or runs out of time, has not caught up', () => {
  const twice = simulate(fetching(), restart([2], 5, 1), restart([2], 7, 10)).held;
  assert.equal([twice.returns, twice.caughtUp, twice.catchUpTime], [2, 1, 3100]);
  const late = simulate(fetching(), restart([2], 5, 23.5)).held;
  assert.equal(late, { pairs: 12, held: 10, returns: 1, caughtUp: 0, catchUpTime: null });
});

test('items that all nodes have lost are not held, and owed to none', () => {
  const { held, owed } = simulate(fetching(), restart([0, 1, 2], 2.5, 0.1));
  assert.equal(held, { pairs: 12, held: 3, returns: 0, caughtUp: 0, catchUpTime: null });
  assert.equal(owed, { pairs: 8, delivered: 8 });
});

test('a newer update stands for an older one, and an update lapses with the state of its source', () => {
  const updates = { membership: { views: 'full', supersedes: true } };
  const onlyNewest = fetching({
    ...updates,
    timeout: (node, [peer, item]) => item === 3 && node.sendDatagram(peer, item, 1),
  });
  assert.is(simulate(onlyNewest, restart([2], 5, 5)).held.held, 12);
  assert.is(simulate(fetching(updates), restart([0], 5, 5)).held.held, 0);
});

test.run();
