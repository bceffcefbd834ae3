import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { differences } from './differences.ts';

const textsOf = (...all: ReturnType<typeof club>[]) => [...differences(all).values()];
const club = (fields: Record<string, string>, name = 'club') => ({ name, fields });

test('lists the fields in which simulations with the same name differ', () => {
  assert.equal(
    textsOf(
      club({ schedule: 'ascending', start: 'random', factor: '1.5, 3' }),
      club({ schedule: 'synchronous', start: 'random', factor: '1.5, 3', power: '2' }),
      club({ schedule: 'ascending', start: 'random', factor: '1.5, 3' }),
      club({ schedule: 'synchronous', start: 'random', factor: '1.5' }, 'other'),
    ),
    [
      'schedule=ascending power=-',
      'schedule=synchronous power=2',
      'schedule=ascending power=-',
      '',
    ],
  );
});

test('compares graphs only between simulations that have a graph of that name', () => {
  assert.equal(textsOf(club({ 'graph a': '1' }), club({ 'graph b': '2' })), ['', '']);
  assert.equal(textsOf(club({ 'graph a': '1' }), club({ 'graph a': '2' })), [
    'graph a=1',
    'graph a=2',
  ]);
});

test('accepts any field name', () => {
  assert.equal(textsOf(club({ constructor: '1' } as never), club({})), [
    'constructor=1',
    'constructor=-',
  ]);
});

test.run();
