import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createMemo } from './memo.ts';

test('computes a key once, until it is the oldest of too many', () => {
  const memo = createMemo(2);
  let calls = 0;
  const values = [...'abacba'].map((key) => memo(key, () => `${key}${++calls}`));
  assert.equal(values, ['a1', 'b2', 'a1', 'c3', 'b2', 'a4']);
});

test.run();
