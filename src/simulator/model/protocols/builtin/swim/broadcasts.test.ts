/** Application broadcasts among 10 members: each is sent 8 times, and a packet of gossip has room for 1,398 bytes. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterOf, outage } from '../../../../engine/events/membership.fixture.ts';
import { runTraced } from '../../../../engine/events/run.fixture.ts';
import { ofKind, range, recipients, startNode } from '../single-node.fixture.ts';
import { ALIVE, DEAD } from './members.ts';
import swim from './swim.ts';

const QUIET = { broadcasts: true, probeInterval: 1e6, pushPullInterval: 0 };
const start = (parameters = {}, itemBytes = 200) =>
  startNode(swim, {
    neighbors: range(1, 9),
    parameters: { ...QUIET, ...parameters },
    itemBytes,
    phase: 0,
  });
const itemsIn = (sent) => ofKind('gossip', sent).map(({ message }) => message.items);
const receive = (node, news, items = []) => node.receive(1, { kind: 'gossip', news, items });
const stateOf = (count) => ({
  kind: 'push_pull',
  entries: [],
  updates: [],
  application: { held: new Uint8Array(count).fill(1), count },
});
const run = (parameters, changes) =>
  runTraced(
    clusterOf(swim, 10, { itemBytes: 200, parameters: { ...QUIET, ...parameters }, ...changes }),
  );

test('a packet takes the items that were sent least often, newest first', () => {
  const node = start();
  for (const item of range(0, 7)) node.publish(item);
  const sent = node.advance(200);
  assert.equal(itemsIn(sent).slice(0, 2), [
    [7, 6, 5, 4, 3, 2],
    [1, 0, 7, 6, 5, 4],
  ]);
  assert.is(sent[0].bytes, 5 + 2 + 6 * 203);
});

test('items get the space that membership leaves, also in the packets of probes', () => {
  const node = start();
  receive(
    node,
    range(1, 9).map((member) => ({ status: ALIVE, member, incarnation: 2, detail: -1 })),
    range(0, 9),
  );
  const [{ message }] = node.receive(1, { kind: 'ping', sequence: 1, target: 0, news: null });
  // (1,398 - 18 - 9 * 75) / 203
  assert.equal([message.news.length, message.items.length], [9, 3]);
});

test('a node passes an item on once, as often as the multiplier and the living members allow', () => {
  const sends = (parameters, news = []) => {
    const node = start(parameters);
    receive(node, news, [0]);
    receive(node, [], [0]);
    return itemsIn(node.advance(5000)).flat().length;
  };
  const death = { status: DEAD, member: 9, incarnation: 1, detail: 1 };
  assert.equal([sends({}), sends({ broadcastMult: 3 }), sends({}, [death])], [8, 6, 4]);
});

test('a full queue drops the oldest items, at once or at the next pruning', () => {
  const node = start({ broadcastQueue: 2 });
  for (const item of range(0, 4)) node.publish(item);
  assert.equal(itemsIn(node.advance(200))[0], [4, 3]);
  const burst = { items: 5, interval: 1, start: { kind: 'source', source: { node: 0 } } };
  const count = (pruneInterval) =>
    run({ gossipNodes: 0, broadcastQueue: 2, pruneInterval }, burst).counters;
  assert.equal(count(0), { queue_peak: 2, queue_drops: 3, unsendable_items: 0 });
  assert.equal(count(10_000), { queue_peak: 5, queue_drops: 3, unsendable_items: 0 });
});

test('only push-pull spreads an item that fits no packet', () => {
  const spread = (itemBytes, parameters) => {
    const { spread, counters } = run(parameters, { items: 1, itemBytes });
    return [spread.delivered, counters.unsendable_items];
  };
  assert.equal(spread(1395), [9, 0]);
  assert.equal(spread(1396), [0, 1]);
  assert.equal(spread(1396, { pushPullInterval: 5000 }), [9, 10]);
  assert.equal(spread(50_000, { packetBytes: 60_000 }), [9, 0]);
});

test('an oversized item goes from its source to each member over TCP, and no further', () => {
  const node = start({ oversizeBytes: 700 }, 701);
  const sent = node.publish(0).filter(({ via }) => via === 'dial');
  assert.equal(recipients('gossip', sent), range(1, 9));
  receive(node, null, [1]);
  assert.equal([node.has(1), node.advance(1000)], [true, []]);
  assert.equal(start({ oversizeBytes: 700 }, 700).publish(0), []);
});

test('items from a push-pull are passed on, unless the state was oversized', () => {
  for (const [count, passed] of [
    [3, [2, 1, 0]],
    [4, undefined],
  ]) {
    const node = start({ oversizeBytes: 700 });
    node.receive(1, stateOf(count));
    assert.equal(itemsIn(node.advance(200))[0], passed);
    assert.is(node.receive(1, stateOf(0))[0].bytes, 10 * 80 + count * 200);
  }
});

test('a restarted node has lost its items, and gets them back when it joins', () => {
  const faults = { outages: [outage([1], 10, 1, { forgets: true })] };
  const { trace } = run({}, { items: 3, faults });
  assert.equal(
    ofKind('push_pull', trace).map(({ bytes }) => bytes),
    [80, 800 + 600],
  );
});

test.run();
