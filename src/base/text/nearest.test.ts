import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { nearest } from './nearest.ts';

const KNOWN = ['name', 'factor', 'weightingParamA', 'on'];

test('suggests a known word only if it is similar', () => {
  const cases: [word: string, found: string | null][] = [
    ['nam', 'name'],
    ['facter', 'factor'],
    ['weigthingParam', 'weightingParamA'],
    ['node', null],
    ['no', null],
    ['fact', 'factor'],
    ['doctor', 'factor'],
    ['actors', 'factor'],
    ['depth', null],
    ['', null],
    ['factor'.repeat(1e6), null],
  ];
  for (const [word, found] of cases) assert.is(nearest(word, KNOWN), found, word.slice(0, 20));
  assert.is(nearest('name', []), null);
});

test.run();
