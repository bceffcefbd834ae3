import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { chosenRounds, formatValue, listFrames } from './film.ts';

test('every round has one frame', () => {
  for (const rounds of [1, 2, 9, 10, 99])
    assert.equal(
      listFrames(rounds).map(({ round }) => round),
      [...Array(rounds + 1).keys()],
    );
});

test('a long film has 100 evenly spaced frames', () => {
  for (const rounds of [100, 101, 250, 1000]) {
    const at = listFrames(rounds).map((frame) => frame.round);
    assert.is(new Set(at).size, 100);
    assert.is(at[0], 0);
    assert.is(at[99], rounds);
    const steps = at.slice(1).map((round, index) => round - at[index]);
    assert.ok(Math.max(...steps) - Math.min(...steps) <= 1);
  }
});

test('chooses evenly spaced rounds for a page', () => {
  assert.equal(chosenRounds(1, 6), [0, 1]);
  assert.equal(chosenRounds(5, 6), [0, 1, 2, 3, 4, 5]);
  assert.equal(chosenRounds(8, 6), [0, 2, 3, 5, 6, 8]);
});

test('values are short, and integers keep their digits', () => {
  assert.equal([0, -7, 123456789, 12345.6, 1 / 3, 1.2345e-7, 2e21].map(formatValue), [
    '0',
    '-7',
    '123456789',
    '12346',
    '0.3333',
    '1.23e-7',
    '2e+21',
  ]);
});

test.run();
