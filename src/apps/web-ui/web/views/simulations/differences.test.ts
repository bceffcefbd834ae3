import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { differingFields } from '../../../../../analysis/compare/data/distinguish/fields.ts';
import { differences } from './differences.ts';
import { findFacets } from './rows.ts';

const club = (fields: Record<string, string>, graph = 'club') => ({
  algorithm: 'default',
  graphs: [graph],
  fields,
});
const textsOf = (...all: ReturnType<typeof club>[]) => [...differences(all).values()];

test('says how simulations on the same graph differ, and faults also of one that is alone', () => {
  assert.equal(
    textsOf(
      club({ schedule: 'ascending', start: 'random', factor: '1.5, 3' }),
      club({ schedule: 'synchronous', start: 'random', factor: '1.5, 3', power: '2' }),
      {
        ...club({ start: 'source', factor: '1.5', faults: 'loss 0.1' }, 'other'),
        faults: ['10 % loss'],
      },
    ),
    ['factor 1.5, 3', 'synchronous schedule · factor 1.5, 3 · power = 2', '10 % loss'],
  );
});

test('names a latency table by its file, in the list and in its filter', () => {
  const all = ['lan', 'wan'].map((name, at) => ({
    ...club({ latency: `table:0000000${at}` }),
    tableFiles: { [`table:0000000${at}`]: `${name}.csv` },
  }));
  assert.match(textsOf(...all).join(), /lan\.csv.*wan\.csv/);
  assert.match(findFacets(all)[0].texts.join(), /lan\.csv.*wan\.csv/);
});

test('compares graphs only between simulations that have a graph of that name', () => {
  assert.equal(differingFields([club({ 'graph a': '1' }), club({ 'graph b': '2' })]), []);
  assert.equal(textsOf(club({ 'graph a': '1' }), club({ 'graph a': '2' })), [
    'graph a 1',
    'graph a 2',
  ]);
});

test('accepts any field name', () => {
  const all = [club({ constructor: '1' } as never), club({})];
  assert.equal(differingFields(all), ['constructor']);
  assert.equal(textsOf(...all), ['constructor = 1', '']);
});

test.run();
