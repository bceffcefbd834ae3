import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { quantileInterval, shareInterval } from './index.ts';

test("gives the intervals of SciPy's binomtest", () => {
  for (const [hits, trials, low, high] of [
    [0, 30, 0, 0.11570330822202743],
    [30, 30, 0.8842966917779725, 1],
    [27, 1000, 0.01786690592540477, 0.03904174680591375],
    [1, 2, 0.01257911709367899, 0.987420882906321],
  ]) {
    const interval = shareInterval(hits, trials);
    assert.ok(Math.abs(interval.low - low) + Math.abs(interval.high - high) < 1e-9, `${hits}`);
  }
});

test("gives the intervals of SciPy's quantile_test", () => {
  const downFrom = (length) => Array.from({ length }, (_, index) => length - index);
  assert.equal(quantileInterval(downFrom(20), 0.5), { low: 6, high: 15 });
  assert.equal(quantileInterval(downFrom(100), 0.9), { low: 84, high: 96 });
  assert.equal(quantileInterval(downFrom(20), 0.9), { low: 15, high: Number.POSITIVE_INFINITY });
});

test.run();
