import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { exampleTitle, roundsText, speedUpText } from './words.ts';

const on = (graph: string, mean?: number, converged = 30) => ({
  graph,
  execution: 1,
  runs: 30,
  converged,
  mean,
});

test('shows the mean rounds, or their range', () => {
  assert.is(roundsText([on('a', 4)]), '4.00');
  assert.is(roundsText([on('a', 4), on('b', 2.5)]), '2.50 to 4.00');
  assert.is(roundsText([on('a', undefined, 28), on('b', 3)]), '2 not converged');
  assert.is(roundsText([]), '');
});

test('shows the speed-up only if it is one number', () => {
  assert.is(speedUpText([on('a', 2)], [on('a', 4)]), '2.00×');
  assert.is(speedUpText([on('a', 2)], [on('b', 4)]), '');
  assert.is(speedUpText([on('a', 2), on('b', 2)], [on('a', 4)]), '');
  assert.is(speedUpText([on('a', 2)], [on('a')]), '');
  assert.is(speedUpText(undefined, [on('a', 4)]), '');
});

test.run();

test('a title does not repeat the name of the example', () => {
  assert.is(exampleTitle('karate-default-complex-memory.yaml', 'karate'), 'default complex memory');
  assert.is(exampleTitle('default_memory.yaml', 'karate'), 'default memory');
  assert.is(exampleTitle('karate.yaml', 'karate'), 'karate');
});

test.run();
