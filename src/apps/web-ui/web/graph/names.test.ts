import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { shortName } from './names.ts';

test('long names keep their ends', () => {
  assert.is(shortName('Annabel'), 'Annabel');
  assert.is(shortName('a'.repeat(24)), 'a'.repeat(24));
  assert.is(shortName('Frankfurt-am-Main-datacenter-rack-01'), 'Frankfurt-a…nter-rack-01');
});

test('does not split characters', () => {
  assert.ok(shortName('😀'.repeat(30)).isWellFormed());
});

test.run();
