import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { shortName } from './names.ts';

test('truncates long names', () => {
  assert.is(shortName('Annabel'), 'Annabel');
  assert.is(shortName('a'.repeat(24)), 'a'.repeat(24));
  assert.is(shortName('a'.repeat(25)), `${'a'.repeat(23)}…`);
});

test('does not split characters', () => {
  assert.ok(shortName('😀'.repeat(20)).isWellFormed());
});

test.run();
