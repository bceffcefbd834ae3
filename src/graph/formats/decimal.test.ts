import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseDecimal } from './decimal.ts';

const parse = (text: string) => parseDecimal(Buffer.from(`9${text}9`), 1, text.length + 1);

test('gives the same number as Number', () => {
  const printed = fc.double({ min: 1e-4, max: 1e14, noNaN: true }).map(String);
  const typed = fc.stringMatching(/^-?\d{1,14}(\.\d{1,22})?$/, { size: 'max' });
  fc.assert(
    fc.property(fc.oneof(printed, typed), (text) => Object.is(parse(text), Number(text))),
    { numRuns: 20_000, seed: 1 },
  );
});

test('leaves other texts to Number', () => {
  const texts = [
    '-',
    '.',
    '-.',
    '1.',
    '1e3',
    '1,5',
    '1.2.3',
    '+1',
    '1-',
    'a',
    '12345678901234567',
    '12345678901234567.5',
  ];
  for (const text of [...texts, `0.${'0'.repeat(22)}1`])
    assert.equal(parse(text), Number.NaN, text);
});

test.run();
