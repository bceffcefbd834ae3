import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { amountText, parseAmount } from './units.ts';

test('amounts are microseconds, bytes and bits per second', () => {
  const cases = [
    ['50ms', 'duration', 50_000, '50ms'],
    ['0.05 s', 'duration', 50_000, '50ms'],
    ['2m', 'duration', 120e6, '120s'],
    ['1h2m3.5s', 'duration', 3723.5e6, '3723.5s'],
    ['1000 Kibit', 'rate', 1_024_000, '1024kbit'],
    ['1500ms', 'duration', 1.5e6, '1.5s'],
    ['250µs', 'duration', 250, '0.25ms'],
    ['0', 'duration', 0, '0ms'],
    ['131072B', 'size', 131_072, '128KiB'],
    ['2KB', 'size', 2000, '2kB'],
    ['20Mbit/s', 'rate', 20e6, '20Mbit'],
    ['1.5Mbps', 'rate', 1.5e6, '1500kbit'],
  ];
  for (const [text, dimension, amount, canonical] of cases) {
    assert.is(parseAmount(text, dimension), amount, text);
    assert.is(amountText(amount, dimension), canonical);
  }
});

test('a text without a unit of its dimension is no amount', () => {
  for (const text of [
    '50',
    '-5ms',
    'ms',
    '5B',
    '0.1us',
    '1e3ms',
    '5constructor',
    '',
    '30s1m',
    '1s1s',
    '1m30',
    '1m0',
  ]) {
    assert.is(parseAmount(text, 'duration'), null, text);
  }
  for (const text of ['20MB', '20Mb', '20']) assert.is(parseAmount(text, 'rate'), null, text);
});

test('the text of an amount is that amount', () => {
  const dimension = fc.constantFrom('duration', 'size', 'rate');
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 2 ** 40 }), dimension, (amount, of) => {
      assert.is(parseAmount(amountText(amount, of), of), amount);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

test.run();
