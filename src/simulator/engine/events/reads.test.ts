import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { buildFromEdges } from '../../../graph/csr.ts';
import { cutOff, outage } from './membership.fixture.ts';
import { broadcastOf } from './run.fixture.ts';
import { createTimedRun } from './run.ts';

/** A ring of 24 nodes, with chords that skip four nodes. */
const ends = Uint32Array.from({ length: 48 }, (_, edge) => edge % 24);
const NETWORK = {
  graph: buildFromEdges(
    24,
    ends,
    ends.map((node, edge) => (node + (edge < 24 ? 1 : 5)) % 24),
  ).graph,
  latency: { kind: 'uniform', low: 10_000, high: 150_000 },
  start: { kind: 'source', source: 'random' },
  items: 300,
  interval: 20_000,
};

/**
 * Runs a flood that has to be read, and returns its spread and the number of reads.
 *
 * @param isOpaque whether its messages do not name their items
 * @param hold how many milliseconds a node waits before it stores an item
 */
function run(
  readInterval,
  { isOpaque = false, hold = 0, deadline = undefined, ...changes } = {},
  repetition = 1,
) {
  let reads = 0;
  const store = (node, item) => {
    if (node.state.items.has(item)) return;
    node.state.items.add(item);
    node.state.unread.push(item);
    for (const peer of node.neighbors()) node.sendDatagram(peer, { item }, 10);
  };
  const protocol = {
    summary: 'polled',
    start: () => ({ items: new Set(), unread: [] }),
    publish: store,
    receive: (node, _, { item }) => (hold ? node.setTimer(hold, item) : store(node, item)),
    timeout: store,
    readItems(node) {
      reads++;
      for (const item of node.state.unread.splice(0)) if (!node.has(item)) node.deliver(item, null);
    },
    listItems: (state) => [...state.items],
    findItems: (payload) => (isOpaque || payload.item === undefined ? [] : [payload.item]),
  };
  const { time, ...configuration } = broadcastOf(protocol, { ...NETWORK, ...changes });
  const timed = { ...configuration, time: { ...time, readInterval, deadline } };
  return { ...createTimedRun(timed, repetition).advance(Infinity).spread, reads };
}

test('if messages name their items, sparse reads give the exact spread, also under faults', () => {
  for (let seed = 1; seed <= 12; seed++) {
    const at = (fault) => ((seed * 7919 * fault) % 5000) / 1000;
    const outages = [
      outage([1, 2], at(1), 0.003, { forgets: true }),
      outage([3], at(2)),
      outage([4, 5], at(3), 0.5),
      outage([6], at(4), seed % 2 ? 0.3 : 100, { isPause: true }),
      outage([7], at(5), 1, { grace: 50_000, forgets: true }),
    ];
    const faults = { loss: 0.1, outages, partitions: [cutOff([8, 9], at(6), at(6) + 0.2)] };
    // The run ends while items are still spreading.
    const changes = { faults, duration: 6e6 };
    const [exact, sparse] = [0, 50_000 * seed].map((interval) => run(interval, changes, seed));
    assert.ok(exact.delivered < exact.pairs);
    assert.equal({ ...sparse, reads: 0 }, { ...exact, reads: 0 });
    assert.ok(sparse.reads < exact.reads / 5, `${sparse.reads} of ${exact.reads} reads`);
  }
});

test('otherwise the times are within 2 % of the exact ones, at any latency and load', () => {
  const lan = { kind: 'uniform', low: 100, high: 2000 };
  for (const changes of [
    { isOpaque: true },
    { hold: 15 },
    { isOpaque: true, interval: 3e6 },
    { isOpaque: true, latency: lan, interval: 500 },
  ]) {
    const [exact, sparse] = [0, 1e6].map((interval) => run(interval, changes));
    assert.is(sparse.delivered, exact.delivered);
    assert.ok(sparse.reads < exact.reads);
    for (const name of ['mean', 'p50', 'p99']) {
      const error = sparse.times[name] / exact.times[name] - 1;
      assert.ok(
        Math.abs(error) < 0.02,
        `${name} is off by ${error} with ${JSON.stringify(changes)}`,
      );
    }
  }
});

test('a delivery is in time only if it would be with the largest error', () => {
  const inTime = (interval, deadline) => run(interval, { deadline }).inTime;
  assert.is(inTime(50_000, 250_000), inTime(0, 200_000));
  assert.ok(inTime(0, 200_000) < inTime(0, 250_000));
});

test('a node that has all items is not read', () => {
  const { reads, pairs } = run(1000, { interval: 3e6, items: 20 });
  assert.is(reads, pairs);
});

test.run();
