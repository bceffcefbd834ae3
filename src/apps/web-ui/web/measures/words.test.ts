import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { measureText } from './words.ts';

test('formats counts, numbers, estimates and missing values', () => {
  const texts = [
    { value: 12345, error: 0 },
    { value: -0.475613, error: 0 },
    { value: 4.5678901, error: 0.01234 },
    { value: 9, error: 1 },
    { value: undefined, error: 0 },
  ].map((measure) => measureText(measure));
  assert.equal(texts, ['12,345', '−0.476', '4.57 ± 0.012', '9 ± 1', '–']);
  assert.is(measureText({ value: 4.5678901, error: 0 }, 5), '4.5679');
});

test.run();
