import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { leadOf } from './lead.ts';

test('a headline is a whole sentence, with names for people', () => {
  assert.equal(
    leadOf(
      'On karate, default_memory and low_degree may each be the fastest: their means are alike.',
    ),
    [
      'On karate, default with memory and low degree may each be the fastest.',
      'Their means are alike.',
    ],
  );
  assert.equal(leadOf('It takes 1.5 rounds. That is all.'), [
    'It takes 1.5 rounds.',
    'That is all.',
  ]);
  assert.equal(leadOf('t99 is 3.'), ['t99 is 3.', '']);
});

test.run();
