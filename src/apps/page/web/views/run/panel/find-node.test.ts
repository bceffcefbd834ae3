import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { findNodes } from './find-node.ts';

const NAMES = ['Annabel', 'Bo', 'Joanna', 'anna', 'Ann'];

test('sorts exact matches before prefixes, and prefixes before other matches', () => {
  assert.equal(findNodes(NAMES, ' anna ', 9), [3, 0, 2]);
  assert.equal(findNodes(NAMES, 'ann', 9), [4, 0, 3, 2]);
});

test('limits the number of matches, and finds none for an empty text', () => {
  assert.equal(findNodes(NAMES, 'n', 2), [0, 2]);
  assert.equal(findNodes(NAMES, '  ', 2), []);
  assert.equal(findNodes(NAMES, '.*', 2), []);
});

test.run();
