import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createSegmentLog } from './segment-log.ts';

const one = fc.constantFrom;
const NODES = 400;
const roundTrip = (from, to) => [100, 40, 0][(from + to) % 3];
const ALL_PEERS = [...Array(NODES).keys()].slice(2);

const steps = fc.record({
  wait: one(0, 0, 0, 1, 10, 39, 40, 100, 101),
  does: one('add', 'add', 'add', 'add', 'add', 'add', 'take', 'forget'),
  from: one(0, 0, 0, 1),
  peers: one([3], [3], [3, 35], [4, 3, 3], ALL_PEERS),
});

test('the log agrees with a list of times for each stream, also for a hub', () => {
  const scripts = fc.array(steps, { maxLength: 60, size: 'max' });
  fc.assert(
    fc.property(scripts, one(5, 16), (script, limit) => {
      const log = createSegmentLog(NODES, { roundTrip, maxRoundTrip: 100 }, limit);
      const streams = [new Map(), new Map()];
      let now = 0;
      for (const { wait, does, from, peers } of script) {
        now += wait;
        if (does === 'forget') {
          log.forget(from);
          streams[from].clear();
          continue;
        }
        for (const to of peers) {
          const times = (streams[from].get(to) ?? []).filter(
            (time) => time + roundTrip(from, to) >= now,
          );
          const hasRoom = times.length < limit;
          if (does === 'take') assert.equal(log.take(from, to, now), times.splice(0));
          else assert.is(log.add(from, to, now), hasRoom);
          streams[from].set(to, does === 'add' && hasRoom ? [...times, now] : times);
        }
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});

test.run();
