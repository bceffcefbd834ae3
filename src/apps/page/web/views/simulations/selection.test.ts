import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseSelected, resolveComparison, selectedParam } from './selection.ts';

const simulations = [
  { folder: 'a-1', graphs: ['karate', 'ring'] },
  { folder: 'b-2', graphs: ['ring', 'star'] },
  { folder: 'c-3', graphs: ['star'] },
];

function compared(...texts: string[]) {
  return resolveComparison(texts.map(parseSelected), simulations);
}

test('parses a simulation, or one of its executions on a graph', () => {
  for (const text of ['a-1', 'a-1/karate/3', 'Ünd/x y/1']) {
    assert.is(selectedParam(parseSelected(text)), text);
  }
  assert.equal(parseSelected('a/g/x'), { folder: 'a', graph: 'g', execution: 1 });
  assert.equal(parseSelected('a/g/-4'), { folder: 'a', graph: 'g', execution: 1 });
});

test('compares simulations on the first graph that all have', () => {
  assert.equal(compared('a-1', 'b-2'), { with: ['a-1/ring/1', 'b-2/ring/1'] });
  assert.equal(compared('a-1'), { with: ['a-1/karate/1'] });
  assert.equal(compared('b-2/star/2', 'c-3'), { with: ['b-2/star/2', 'c-3/star/1'] });
});

test('rejects simulations without a common graph', () => {
  for (const texts of [
    ['a-1', 'c-3'],
    ['a-1/karate/1', 'b-2'],
  ]) {
    assert.equal(compared(...texts), { problem: 'These simulations have no graph in common.' });
  }
});

test('rejects simulations that are not stored', () => {
  assert.equal(compared('a-1', 'gone-4/karate/1'), {
    problem: 'Simulation gone-4 does not exist.',
  });
});

test.run();
