import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { expandAlgorithms, withAll } from './all-algorithms.ts';

const offerOf = (...allAlgorithms: string[]) => ({
  strategies: [...allAlgorithms, 'added'].map((name) => ({ name })),
  allAlgorithms,
});

test('selects all algorithms with the keyword, and keeps those that it leaves out', () => {
  const offer = offerOf('a', 'b');
  assert.equal(withAll(['b', 'added'], offer), ['all', 'added']);
  assert.equal(expandAlgorithms(['b', 'All', 'added'], offer), ['b', 'a', 'added']);
});

test('lists the algorithms if a custom strategy is named all', () => {
  const offer = offerOf('a', 'all');
  assert.equal(withAll([], offer), ['a', 'all']);
  assert.equal(expandAlgorithms(['all'], offer), ['all']);
});

test.run();
