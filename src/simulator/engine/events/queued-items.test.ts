import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import flood from '../../model/protocols/builtin/flood.ts';
import { broadcastOf, runTraced } from './run.fixture.ts';

/** One node sends another 21 items, one every 10 ms. */
const queued = (protocol, changes = {}) =>
  runTraced(broadcastOf(protocol, { graph: complete(2), items: 21, interval: 10e3, ...changes }))
    .spread.queued;

/** Sends item i after `wait(i)` milliseconds. */
const waiting = (wait) => ({
  publish: (node, item) => node.setTimer(wait(item), item),
  timeout: (node, item) => node.sendDatagram(1, item, 1),
  receive: (node, from, item) => node.deliver(item, from),
});

test('items that only travel are not queued, however many are on their way', () => {
  assert.is(queued(flood, { latency: { kind: 'constant', delay: 2e6 } }), undefined);
});

test('items pile up behind a slow uplink', () => {
  assert.equal(queued(flood, { upload: 10_000 }), { midway: 10, atLast: 20 });
});

test('a queue of the protocol grows under overload, and not in a steady state', () => {
  assert.equal(queued(waiting(() => 5)), { midway: 5, atLast: 5 });
  assert.equal(queued(waiting((item) => 5 + 10 * item)), { midway: 7, atLast: 12 });
});

test.run();
