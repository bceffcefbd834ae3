import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MAX_SELECTED, parseSelected, parseSelections, selectedParam } from './selection.ts';

const selections = (...list: string[]) =>
  parseSelections(new URLSearchParams(list.map((one) => ['with', one])));

test('parses a simulation, or one of its executions on a graph', () => {
  for (const text of ['a-1', 'a-1/karate/3', 'a-1/karate/all', 'Ünd/x y/1']) {
    assert.is(selectedParam(parseSelected(text)), text);
  }
});

test('removes duplicates, and uses execution 1 by default', () => {
  assert.equal(selections('a-1/karate/2', 'b-2/karate', 'b-2/karate/1', 'a-1/karate/2', 'c-3'), [
    'a-1/karate/2',
    'b-2/karate/1',
    'c-3',
  ]);
  assert.equal(selections(), []);
});

test('accepts any URL, and limits the list to what the server compares', () => {
  assert.equal(selections('a/b/-3', 'a/c/1e9999', 'a/d/x'), ['a/b/1', 'a/c/1', 'a/d/1']);
  const many = Array.from({ length: 600 }, (_, index) => `a/g${index}/1`);
  assert.is(selections(...many).length, MAX_SELECTED);
});

test.run();
