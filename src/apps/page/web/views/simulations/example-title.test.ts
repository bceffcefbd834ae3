import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { exampleTitle } from './example-title.ts';

test('a title does not repeat the name of the example', () => {
  assert.is(exampleTitle('karate-default-complex-memory.yaml', 'karate'), 'default complex memory');
  assert.is(exampleTitle('default_memory.yaml', 'karate'), 'default memory');
  assert.is(exampleTitle('karate.yaml', 'karate'), 'karate');
});

test.run();
