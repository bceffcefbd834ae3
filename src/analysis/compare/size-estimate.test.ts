import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { sizeEstimateOf } from './size-estimate.ts';

test('returns the sources divided by the mean, and the limits of single nodes', () => {
  assert.equal(sizeEstimateOf([{ value: 0.2 }, { value: 0.2 }], 2, 0.05), {
    size: 10,
    low: 8,
    high: 2 / (0.2 - 0.05),
  });
});

test('has no upper limit if single nodes can end at 0', () => {
  assert.is(sizeEstimateOf([{ value: 0.001 }], 1, 0.001)!.high, null);
});

test('returns null if a run did not converge or ended at 0', () => {
  assert.is(sizeEstimateOf([{ value: 0.1 }, { value: null }], 1, 0.001), null);
  assert.is(sizeEstimateOf([{ value: 0 }], 1, 0.001), null);
});

test.run();
