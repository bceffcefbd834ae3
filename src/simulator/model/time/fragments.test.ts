import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { countFragments, datagramLoss } from './fragments.ts';

test('one byte more than fits takes another fragment', () => {
  for (const [mtu, ...largest] of [
    [1500, 1472, 2952, 4432],
    // These leave room that is no multiple of 8, which only the last fragment can use.
    [9000, 8972, 17_948, 26_924],
    [1450, 1422, 2846, 4270],
    [68, 40, 88, 136],
  ]) {
    assert.is(countFragments(0, mtu), 1);
    for (const [index, payload] of largest.entries()) {
      assert.is(countFragments(payload, mtu), index + 1);
      assert.is(countFragments(payload + 1, mtu), index + 2);
    }
  }
});

test('the loss is exact for one fragment, and where it is impossible or certain', () => {
  assert.is(datagramLoss(0.1, 1472, 1500), 0.1);
  assert.is(datagramLoss(0, 5000, 1500), 0);
  assert.is(datagramLoss(1, 5000, 1500), 1);
  assert.is(datagramLoss(0.1, 2 ** 40, 68), 1);
});

test.run();
