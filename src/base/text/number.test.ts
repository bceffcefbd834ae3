import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseNumber, parseWholeNumber, suggestWithoutComma } from './number.ts';

test('parses decimal numbers, and nothing else', () => {
  assert.equal([' 12 ', '-.5', '3.', '1e-3'].map(parseNumber), [12, -0.5, 3, 0.001]);
  for (const text of ['', ' ', '0,5', '1 000', '0x10', '1..3', 'Infinity', '1e999', '5 %'])
    assert.is(parseNumber(text), undefined, text);
});

test('a whole number must be in its range, and exact', () => {
  assert.is(parseWholeNumber('010', 1, 10), 10);
  for (const text of ['0', '11', '1.5', '1,0']) assert.is(parseWholeNumber(text, 1, 10), undefined);
  assert.is(parseWholeNumber('9007199254740993', 0), undefined);
});

test('suggests a number without the comma only if it is valid', () => {
  assert.match(
    suggestWithoutComma('0,5', () => true),
    'mean 0.5, write it with a point',
  );
  assert.match(
    suggestWithoutComma('1,000', () => true),
    'mean 1000, write it without a comma',
  );
  assert.is(suggestWithoutComma('0,5', Number.isInteger), '');
});

test.run();
