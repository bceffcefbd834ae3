import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  createDelayRecorder,
  delayQuantile,
  delayQuantileInterval,
  formatDelays,
  lateShareInterval,
  minRunsForQuantile,
  parseDelays,
  poolDelays,
  surroundingEdges,
} from './index.ts';

function record(arrived, missing = []) {
  const recorder = createDelayRecorder(Math.max(1, ...arrived));
  for (const time of arrived) recorder.addArrived(time);
  for (const time of missing) recorder.addMissing(time, 1);
  return recorder.end();
}

const time = fc.tuple(fc.nat(9999), fc.nat(7)).map(([digits, power]) => digits * 10 ** power);
const runs = fc.array(fc.tuple(fc.array(time), fc.array(time, { maxLength: 2 })), { minLength: 1 });

test('a pooled quantile is at most 1 % too high, the maximum is exact, and missing delays come last', () => {
  const property = fc.property(runs, fc.constantFrom(1, 50, 90, 99, 100), (all, percent) => {
    const texts = all.map((run) => formatDelays(record(...run)));
    const sorted = all
      .flatMap(([arrived, missing]) => [...arrived, ...missing.map(() => Infinity)])
      .sort((a, b) => a - b);
    const exact = sorted[Math.ceil((percent * sorted.length) / 100) - 1] / 1000;
    const found = delayQuantile(poolDelays(texts.map(parseDelays)), percent / 100);
    if (!Number.isFinite(exact)) assert.is(found, null);
    else if (percent === 100) assert.is(found, exact);
    else assert.ok(found >= exact && found <= 1.01 * exact, `${found} for ${exact}`);
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});

test('round times are edges, and the time for which a delay was watched is rounded down', () => {
  assert.is(
    formatDelays(record([250_000, 333_000, 4e6, 4_000_001], [13_099_000])),
    '250=1 334=1 4000=1 4000.001=1 >13000=1',
  );
  assert.equal([4000, 333, 0.05].map(surroundingEdges), [
    [4000, 4000],
    [332, 334],
    [0.05, 0.05],
  ]);
});

test('an invalid text is refused', () => {
  for (const text of ['50', '50=0', '50=1 50=1', '60=1 50=1', '-1=1', '1e9=1', '50=1 ', '>=1'])
    assert.is(parseDelays(text), null, text);
});

test('runs that are all alike bound a quantile only if they hold enough items', () => {
  const alike = (count) => Array(count).fill(record([50_000, 100_000, 100_000]));
  for (const items of [1, 20]) {
    const needed = minRunsForQuantile(0.99, 1 / items);
    assert.ok(needed * items > 368 && needed * items <= 520, `${needed} runs`);
    assert.is(delayQuantileInterval(alike(needed - 1), 0.99, 1 / items).high, Infinity);
    assert.equal(delayQuantileInterval(alike(needed), 0.99, 1 / items), { low: 100, high: 100 });
  }
});

test('more deliveries in the same runs do not narrow an interval', () => {
  const counts = (total) => [0, 0, 0.1, 0, 0.5, 0].map((share) => ({ late: share * total, total }));
  const [few, many] = [10, 1e6].map((total) => lateShareInterval(counts(total), 0.05));
  assert.ok(few.low < 0.1 && few.high > 0.3);
  assert.ok(Math.abs(few.high - many.high) + Math.abs(few.low - many.low) < 1e-6);
});

test.run();
