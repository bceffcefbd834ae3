import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { presetValues } from '../../timed-parameters.ts';
import { clearArrival, findSilent, reportHeartbeats, startWindow } from './detector.ts';
import { createMembers } from './members.ts';
import scuttlebutt from './scuttlebutt.ts';

const CHITCHAT = presetValues(scuttlebutt);
const CASSANDRA = presetValues(scuttlebutt, 'cassandra');
const repeat = (count, ...intervals) => Array(count).fill(intervals).flat();

/** Returns the first whole millisecond of silence at which phi is above the threshold. */
function convictsAfter(values, intervals) {
  const windows = createMembers(1);
  const report = (time) => reportHeartbeats(windows, Int32Array.of(0), 1, time, values);
  clearArrival(windows, 0);
  if (values.cassandraRules) startWindow(windows, 0, 0, values.initialInterval);
  else report(0);
  let now = 0;
  for (const interval of intervals) {
    now += interval;
    report(now);
  }
  for (let silence = 0; silence < 60_000; silence++)
    if (findSilent(windows, now + silence, values).length > 0) return silence;
  return null;
}

test("chitchat's mean includes five initial intervals, and none above maxInterval", () => {
  assert.is(convictsAfter(CHITCHAT, []), null);
  assert.is(convictsAfter(CHITCHAT, repeat(5, 1000)), 8 * 3000 + 1);
  assert.is(convictsAfter(CHITCHAT, [...repeat(5, 1000), 10_001]), 8 * 3000 + 1);
  assert.is(convictsAfter(CHITCHAT, repeat(5, 10_000).with(0, 5000)), 8 * 7000 + 1);
});

test('a short window drops exactly its oldest interval, and a long one forgets gradually', () => {
  const after = (count) => [...repeat(200, 9000), ...repeat(count, 1000)];
  assert.is(convictsAfter({ ...CHITCHAT, window: 5 }, after(5)), 8 * 3000 + 1);
  assert.is(convictsAfter({ ...CHITCHAT, window: 195 }, after(3000)), 8 * 1100 + 1);
});

// Measured on the class ArrivalWindow. In 5.0.5, the longest interval that counts is 23 days (CASSANDRA-21025).
for (const [name, intervals, v4, v5] of [
  ['no interval', [], 36_842, 36_842],
  ['10 intervals', repeat(10, 1000), 20_096, 20_096],
  ['a full window', repeat(1000, 1000), 18_421, 18_421],
  ['uneven intervals', repeat(500, 500, 3000), 9266, 32_237],
  ['an outage', [...repeat(1000, 1000), 600_000], 18_421, 29_455],
]) {
  test(`Cassandra's detector convicts when those of 4.1.9 and 5.0.5 do, after ${name}`, () => {
    // A full window drops a mean interval instead of the initial one, which is at most 1 s in 1,000 intervals.
    const tolerance = intervals.length < 1000 ? 0 : 19;
    const unbounded = { ...CASSANDRA, maxInterval: 120 * 3_600_000 };
    assert.ok(Math.abs(convictsAfter(CASSANDRA, intervals) - v4) <= tolerance);
    assert.ok(Math.abs(convictsAfter(unbounded, intervals) - v5) <= tolerance);
  });
}

test.run();
