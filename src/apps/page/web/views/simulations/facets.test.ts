import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { chosenIn, type Faceted, facetsOf, withChosen } from './facets.ts';

const ONE: Faceted = {
  algorithm: 'default',
  graphs: ['karate'],
  fields: { schedule: 'ascending', start: 'random', tolerance: '0.1', 'graph karate': 'a' },
};

test('offers strategy, graph and other fields that differ', () => {
  const other = { ...ONE, algorithm: 'b', fields: { ...ONE.fields, schedule: 'random' } };
  assert.equal(facetsOf([ONE, other]), [
    { name: 'strategy', values: ['b', 'default'] },
    { name: 'schedule', values: ['ascending', 'random'] },
  ]);
  assert.equal(facetsOf([ONE, ONE]), []);
  assert.equal(facetsOf([ONE, { ...ONE, fields: { ...ONE.fields, tolerance: '1' } }]), []);
});

test('changes one field of a filter and keeps the other words', () => {
  const filter = withChosen('club graph=karate', 'strategy', 'default');
  assert.is(filter, 'club graph=karate strategy=default');
  assert.is(chosenIn(filter, 'graph'), 'karate');
  assert.is(chosenIn(filter, 'schedule'), '');
  assert.is(withChosen(filter, 'graph', ''), 'club strategy=default');
  assert.is(withChosen('', 'graph', 'ring'), 'graph=ring');
});

test.run();
