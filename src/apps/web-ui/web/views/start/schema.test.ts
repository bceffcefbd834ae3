import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseValues } from './schema.ts';

const share = { type: 'number', minimum: 0, maximum: 1, 'x-list': true };

test('parses lists with commas, semicolons or spaces', () => {
  for (const [text, values] of [
    ['0.25, 0.5', [0.25, 0.5]],
    ['1', [1]],
    [' ', []],
    [' .5;1e-3 ,0 ', [0.5, 0.001, 0]],
    ['0,,1', [0, 1]],
    ['7 %, 0.5%', [0.07, 0.005]],
  ] as const) {
    assert.equal(parseValues(share, text), values, text);
  }
});

test('keeps text that is not a number', () => {
  assert.equal(parseValues(share, '0.5 half 0..1 Infinity'), [0.5, 'half', '0..1', 'Infinity']);
  assert.equal(parseValues({ type: 'integer' }, '1, 2'), ['1, 2']);
  assert.equal(parseValues({ type: 'number' }, '5 %'), ['5 %']);
});

test('parses enums, booleans and text', () => {
  const side = { type: 'string', enum: ['inside', 'outside'], 'x-list': true };
  assert.equal(parseValues(side, 'inside outside'), ['inside', 'outside']);
  assert.equal(parseValues({ type: 'boolean' }, 'false'), [false]);
  assert.equal(parseValues({ 'x-list': true }, '50 ms, 1s'), ['50 ms', '1s']);
  assert.equal(parseValues({}, '12345678901234567890'), ['12345678901234567890']);
});

test.run();
