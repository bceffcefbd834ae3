import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createCounters, pickCounts, ZERO_COUNTS } from './counters.ts';

test('each host gets the counts of its own nodes, round by round', () => {
  const counters = createCounters(6, [
    { first: 0, end: 2 },
    { first: 2, end: 4 },
  ]);
  for (let node = 0; node < 6; node++) {
    for (const round of [1, 2]) counters.of(node, round).lost += round * 10 ** node;
  }
  const taken = [1, 2].map((round) => [0, 2].map((node) => counters.take(node, round).lost));
  assert.equal(taken, [
    [11, 1100],
    [22, 2200],
  ]);
  assert.equal(counters.take(0, 1), ZERO_COUNTS);
});

test('a new run does not get the counts of an unfinished one', () => {
  const counters = createCounters(3);
  counters.of(2, 1).useful++;
  assert.is(counters.of(0, 1).useful, 1);
  counters.clear();
  assert.equal(counters.take(0, 1), ZERO_COUNTS);
});

test('missing counters are 0, and unknown ones are ignored', () => {
  assert.equal(pickCounts({ lost: 2, unknown: 5 }), { ...ZERO_COUNTS, lost: 2 });
});

test.run();
