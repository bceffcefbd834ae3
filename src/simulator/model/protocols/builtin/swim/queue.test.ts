import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { accusationBytes, PART } from './packets.ts';
import { createQueue, enqueue, fillDatagram } from './queue.ts';

const step = fc.oneof(
  fc.record({
    slot: fc.integer({ min: -1, max: 40 }),
    bytes: fc.constantFrom(accusationBytes(0), accusationBytes(200), 73, 579),
  }),
  fc.record({ room: fc.integer({ min: 0, max: 1400 }), limit: fc.integer({ min: 1, max: 5 }) }),
);

test('a datagram gets the updates that fit, by fewest sends, then by size, then newest first', () => {
  const property = fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
    const queue = createQueue(accusationBytes(0));
    let entries = [];
    for (const [number, { slot, bytes, room, limit }] of steps.entries()) {
      if (room === undefined) {
        const news = { status: 1, member: slot, incarnation: number, detail: 0 };
        enqueue(queue, slot, news, bytes);
        entries = entries.filter((entry) => entry.slot !== slot);
        entries.push({ slot, news, bytes, number, sends: 0 });
        continue;
      }
      const expected = { taken: [], bytes: 0 };
      entries.sort((a, b) => a.sends - b.sends || b.bytes - a.bytes || b.number - a.number);
      entries = entries.filter((entry) => {
        if (expected.bytes + PART + entry.bytes > room) return true;
        expected.bytes += PART + entry.bytes;
        expected.taken.push(entry.news);
        return ++entry.sends < limit;
      });
      assert.equal(fillDatagram(queue, room, limit), expected);
    }
  });
  fc.assert(property, { seed: 1 });
});

test.run();
