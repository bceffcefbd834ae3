import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { computePaint, createPaint, markHolding } from './paint.ts';

test('clamps shades to the scale', () => {
  const { shades, held } = computePaint([0, 25, 60, 100, -7, 200], { low: 0, high: 100 }, 60);
  assert.equal([...shades], [0, 64, 153, 255, 0, 255]);
  assert.equal([...held], [0, 0, 1, 0, 0, 0]);
});

test('handles a single value and the largest numbers', () => {
  assert.equal([...computePaint([3, 3], { low: 3, high: 3 }, null).shades], [0, 0]);
  const most = Number.MAX_VALUE;
  assert.equal(
    [...computePaint([-most, 0, most], { low: -most, high: most }, null).shades],
    [0, 128, 255],
  );
});

test('reuses arrays, but returns a new object', () => {
  const out = createPaint(2);
  const paint = computePaint([1, 2], { low: 1, high: 2 }, null, out);
  assert.is.not(paint, out);
  assert.is(paint.shades, out.shades);
  assert.equal([...out.shades], [0, 255]);
});

test('marks nodes that hold the final value', () => {
  const held = new Uint8Array(4).fill(1);
  assert.is(markHolding(Float64Array.of(2, 3, 2, 7), 2, null, held), 2);
  assert.equal([...held], [1, 0, 1, 0]);
});

test('for mean, marks the given number of closest nodes', () => {
  const values = Float64Array.of(4.9, 5.2, 5.01, 9);
  const held = new Uint8Array(4);
  assert.is(markHolding(values, 5, 2, held), 2);
  assert.equal([...held], [1, 0, 1, 0]);
  assert.is(markHolding(values, 5, 0, held), 0);
  assert.equal([...held], [0, 0, 0, 0]);
  assert.is(markHolding(values, 5, 4, held), 4);
});

test('spaces levels evenly, and interpolates between them', () => {
  const scale = { low: 5, high: 1000, levels: [5, 8, 15, 1000] };
  const { shades } = computePaint([0, 5, 8, 11.5, 15, 1000, 2000], scale, null);
  assert.equal([...shades], [0, 0, 85, 128, 170, 255, 255]);
});

test.run();
