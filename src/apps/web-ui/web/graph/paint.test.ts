import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { RoundFigures } from '../../replay/history-decoder.ts';
import { computePaint, createPaint, JUST_NOW, markHolding, markNews } from './paint.ts';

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

test('a value is new only if the round before is known, and the node lacked it then', () => {
  const history = {
    rounds: [0, 1, 3].map((round) => ({ round }) as RoundFigures),
    codes: () => Uint8Array.of(7, 9, 9),
    valueOf: (code: number) => code,
  };
  const newsAfter = (round: number) => {
    const held = Uint8Array.of(1, 1, 0);
    markNews(held, history, round, 7);
    return [...held];
  };
  assert.equal(newsAfter(1), [1, JUST_NOW, 0]);
  assert.equal(newsAfter(3), [1, 1, 0]);
});

test.run();
