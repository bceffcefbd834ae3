import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { READING_FIELDS } from '../../../graph/formats/index.ts';
import { hintOf, labelOf, spellLabel } from './labels.ts';

test('a field without words of its own gets its name and its description as a sentence', () => {
  assert.is(labelOf('skipTurns'), 'Skip turns');
  assert.is(labelOf('constructor'), 'Constructor');
  assert.is(hintOf('skip', { description: 'probability of `skip`' }), 'Probability of skip.');
  assert.is(hintOf('skip', {}), '');
  assert.match(hintOf('skip', { 'x-dimension': 'rate' }), '20Mbit');
});

test('the options for reading a file are spelled as the labels of their controls', () => {
  assert.is(spellLabel({ columns: [2, 3], header: true }), '"Columns: 2,3" and "Header: true"');
  for (const field of READING_FIELDS) assert.is(spellLabel(field), `"${labelOf(field)}"`);
});

test.run();
