import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createItemCheck } from './items.ts';

const publish = (item, time = 0) => ({ event: 'publish', node: 0, item, time });
const deliver = (node, item, time = 50) => ({ event: 'deliver', node, item, time, from: 0 });
const SPREAD = [publish(0), deliver(1, 0), deliver(2, 0)];

/** Judges the trace of three nodes. The node `restarted` loses its state at 100 ms. */
function judge(events, options = {}) {
  const {
    survivors = [0, 1, 2],
    restarted,
    supersedes = false,
    since = 0,
    isDurable = false,
  } = options;
  const resetAt = Float64Array.from([0, 1, 2], (node) => (node === restarted ? 100 : -Infinity));
  const check = createItemCheck({ survivors, resetAt }, supersedes, String);
  for (const event of events) check.add(event);
  const { lost, ...counts } = check.judge(since, () => isDurable);
  return { texts: [...check.listUnpublished(), ...lost].map(({ text }) => text), ...counts };
}

test('each survivor is owed each item from the given time on, or one that supersedes it', () => {
  const events = [publish(0), publish(1, 10), deliver(1, 0), deliver(1, 1), deliver(2, 1)];
  assert.equal(judge(events).texts, ['node 2 never got item 0']);
  assert.equal(judge(events, { supersedes: true }).texts, []);
  for (const options of [{ survivors: [0, 1] }, { since: 10 }]) {
    const { texts, deliveries } = judge(events, options);
    assert.equal([texts, deliveries], [[], 2]);
  }
});

test('an item that vanishes with its source is excused, unless a survivor has it', () => {
  for (const options of [{ survivors: [1, 2] }, { restarted: 0, isDurable: true }]) {
    const { texts, deliveries, excused } = judge([publish(0)], options);
    assert.equal([texts, deliveries, excused], [[], 0, 2]);
    assert.equal(judge([publish(0), deliver(1, 0)], options).texts, ['node 2 never got item 0']);
  }
});

test('a restarted node must get its items again, unless they are durable', () => {
  assert.equal(judge(SPREAD, { restarted: 1 }).texts, [
    'node 1 did not get item 0 again after it lost its state',
  ]);
  assert.equal(judge(SPREAD, { restarted: 1, isDurable: true }).texts, []);
  assert.equal(judge([...SPREAD, deliver(1, 0, 100)], { restarted: 1 }).texts, []);
});

test('the last read says what a program holds', () => {
  const read = (items) => judge([...SPREAD, { event: 'read', node: 1, time: 200, items }]).texts;
  assert.equal(read([0]), []);
  assert.equal(read([]), ['node 1 had item 0, but no longer lists it']);
  assert.equal(read([0, 5]), ['node 1 delivered item 5, which was never published']);
});

test('an item spreads until the last node gets its first copy', () => {
  const { spreadsUntil } = judge([...SPREAD, deliver(1, 0, 90)]);
  assert.is(spreadsUntil(10, { kind: 'partition', values: {} }), 50);
});

test.run();
