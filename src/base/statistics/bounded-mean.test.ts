import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { binomialTail } from './binomial.ts';
import { boundedMeanTest } from './bounded-mean.ts';

test('rejects a true mean at the limit with at most the level, also for rare events', () => {
  for (const [share, count] of [
    [0.5, 20],
    [0.1, 60],
    [0.01, 500],
  ]) {
    const probabilityOf = (ones) => {
      const values = Array.from({ length: count }, (_, at) => Number(at < ones));
      return boundedMeanTest(values, share, 1)(count);
    };
    let ones = 0;
    while (probabilityOf(ones) <= 0.05) ones++;
    assert.ok(ones > 0, 'it rejects without a event at all');
    assert.ok(1 - binomialTail(ones, count, share) <= 0.05);
  }
});

test('values at or above the limit are no evidence, however many they are', () => {
  assert.ok(boundedMeanTest([6, 6], 6, 7)(1e6) > 0.999);
  assert.is(boundedMeanTest([7, 6], 6, 7)(1e6), 1);
});

test.run();
