import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseList, parseValue } from './schema.ts';

const share = { type: 'number', minimum: 0, maximum: 1 };
const factor = { type: 'number', exclusiveMinimum: 0 };
const count = { type: 'integer', minimum: 1, maximum: 100 };

test('parses lists with commas, semicolons or spaces', () => {
  for (const [text, value] of [
    ['0.25, 0.5', [0.25, 0.5]],
    ['1', [1]],
    [' .5;1e-3 ,0 ', [0.5, 0.001, 0]],
    ['0,,1', [0, 1]],
    ['7 %, 0.5%', [0.07, 0.005]],
  ] as const) {
    assert.equal(parseList(share, text), { value }, text);
  }
});

test('names the invalid item of a list', () => {
  for (const [text, problem] of [
    ['2', 'Must be a number, at least 0 and at most 1.'],
    ['0.5, 2', '2: Must be a number, at least 0 and at most 1.'],
    ['0.5 half', 'half: Must be a number, at least 0 and at most 1.'],
    ['0.5, 0.50', '0.5 is given twice.'],
    [
      Array.from({ length: 1001 }, (_, i) => i / 2000).join(),
      'Too many values (1001). Enter at most 1000.',
    ],
  ] as const) {
    assert.equal(parseList(share, text), { problem }, text.slice(0, 20));
  }
  assert.equal(parseList(factor, '0'), { problem: 'Must be a number, greater than 0.' });
  assert.equal(parseList(factor, 'Infinity'), { problem: 'Must be a number, greater than 0.' });
  assert.equal(parseList(factor, '0x10'), { value: [16] });
});

test('accepts whole numbers up to the largest safe integer', () => {
  assert.equal(parseValue(count, ' 7 '), { value: 7 });
  for (const text of ['0', '101', '1.0', '1e1', '0x1', '', '1 2', '9007199254740993']) {
    assert.ok('problem' in parseValue(count, text), text);
  }
  const seed = { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER };
  assert.equal(parseValue(seed, '9007199254740991'), { value: Number.MAX_SAFE_INTEGER });
  assert.ok('problem' in parseValue(seed, '9007199254740992'));
});

test('parses enums, booleans and text', () => {
  const side = { type: 'string', enum: ['inside', 'outside'] };
  assert.equal(parseValue(side, 'inside'), { value: 'inside' });
  assert.equal(parseValue(side, 'in'), { problem: 'Must be inside or outside.' });
  assert.equal(parseList(side, 'inside, outside'), { value: ['inside', 'outside'] });
  assert.equal(parseValue({ type: 'boolean' }, 'false'), { value: false });
  assert.equal(parseList({}, '50 ms, 1s'), { value: ['50 ms', '1s'] });
  assert.equal(parseValue({}, 'max-degree'), { value: 'max-degree' });
  assert.equal(parseValue({}, '12345678901234567890'), { value: '12345678901234567890' });
});

test.run();
