import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { hintOf, labelOf } from './labels.ts';

test('a field without words of its own gets its name and its description as a sentence', () => {
  assert.is(labelOf('skipLines'), 'Skip lines');
  assert.is(labelOf('constructor'), 'Constructor');
  assert.is(hintOf('skip', { description: 'probability of `skip`' }), 'Probability of skip.');
  assert.is(hintOf('skip', {}), '');
  assert.match(hintOf('skip', { 'x-dimension': 'rate' }), '20Mbit');
});

test.run();
