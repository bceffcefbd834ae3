import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MAX_COMPARED } from '../simulations/selection.ts';
import { parseExecutionList, withAppended, withFirst, without } from './list.ts';

function params(...list: string[]): URLSearchParams {
  return new URLSearchParams(list.map((one) => ['with', one]));
}

test('removes duplicates, and uses execution 1 by default', () => {
  assert.equal(
    parseExecutionList(params('a-1/karate/2', 'b-2/karate', 'b-2/karate/1', 'a-1/karate/2')),
    ['a-1/karate/2', 'b-2/karate/1'],
  );
  assert.equal(parseExecutionList(params()), []);
});

test('accepts any URL, and limits the list to what the server compares', () => {
  assert.equal(parseExecutionList(params('a/b/-3', 'a/c/1e9999', 'a/d/x')), [
    'a/b/1',
    'a/c/1',
    'a/d/1',
  ]);
  const many = Array.from({ length: 40 }, (_, index) => `a/g${index}/1`);
  assert.is(parseExecutionList(params(...many)).length, MAX_COMPARED);
});

test('moves, adds and removes contestants', () => {
  const list = ['a', 'b', 'c'];
  assert.equal(withFirst(list, 'c'), ['c', 'a', 'b']);
  assert.equal(without(list, 'a'), ['b', 'c']);
  assert.equal(withAppended(list, 'd'), ['a', 'b', 'c', 'd']);
  assert.equal(withAppended(list, 'b'), list);
  const full = Array.from({ length: MAX_COMPARED }, (_, index) => `${index}`);
  assert.equal(withAppended(full, 'more'), full);
  assert.equal(list, ['a', 'b', 'c']);
});

test.run();
