import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createQueue, earliest, pop, popDue, push } from './queue.ts';

/** Delays around the borders of all wheels, and many equal ones. */
const delay = fc.oneof(
  fc.integer({ min: 0, max: 3 }),
  fc
    .tuple(fc.constantFrom(2 ** 10, 2 ** 20, 2 ** 30), fc.integer({ min: -2, max: 2 }))
    .map(([border, offset]) => border + offset),
  fc.integer({ min: 0, max: 2 ** 33 }),
);
const payload = fc.constantFrom(0, 7, 2 ** 31 - 1, 2 ** 31, -1, 0.5, 'text', null, undefined, {});
const step = fc.record({
  delay,
  payload,
  pushes: fc.constantFrom(1, 1, 2, 30, 31, 32, 100),
  pops: fc.constantFrom(0, 1, 2, 31, 50),
});

test('events come out by time, and at one time in the order in which they went in', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
      const queue = createQueue();
      const sorted = [];
      let now = 0;
      let added = 0;
      for (const { delay, payload, pushes, pops } of [...steps, { pushes: 0, pops: 1e4 }]) {
        for (let count = 0; count < pushes; count++, added++) {
          sorted.push({ time: now + delay, first: added, second: ~added, payload });
          push(queue, now + delay, added, ~added, payload);
        }
        sorted.sort((one, other) => one.time - other.time);
        for (const expected of sorted.splice(0, pops)) {
          assert.ok(pop(queue));
          assert.equal(queue.event, expected);
          now = expected.time;
        }
        if (sorted.length === 0) assert.not.ok(pop(queue));
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('only events that are due come out, and a clock that waits for the earliest misses none', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(delay, delay), { maxLength: 60, size: 'max' }), (steps) => {
      const queue = createQueue();
      let now = 0;
      let times = [];
      for (const [wait, delay] of steps) {
        push(queue, now + delay, 0, 0, 0);
        times = [...times, now + delay].sort((a, b) => a - b);
        assert.ok(earliest(queue) <= times[0]);
        now += wait;
        while (popDue(queue, now)) assert.is(queue.event.time, times.shift());
        assert.ok(earliest(queue) > now && times.every((time) => time >= earliest(queue)));
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});

test.run();
