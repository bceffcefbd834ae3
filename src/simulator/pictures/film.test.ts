import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { chosenRounds, formatFrameTitle, formatValue, listFrames } from './film.ts';

test('every round has a frame, and short films have four more between two rounds', () => {
  for (const rounds of [1, 2, 5, 9, 10, 42, 99]) {
    const at = listFrames(rounds).map((frame) => frame.at);
    assert.is(at.length, rounds < 10 ? 5 * rounds + 1 : rounds + 1);
    for (let round = 0; round <= rounds; round++) assert.ok(at.includes(round), `${round}`);
    assert.equal(
      at,
      at.toSorted((a, b) => a - b),
    );
  }
});

test('a long film has 100 evenly spaced frames', () => {
  for (const rounds of [100, 101, 250, 1000]) {
    const at = listFrames(rounds).map((frame) => frame.at);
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

test('a frame between two rounds names both', () => {
  assert.is(formatFrameTitle(3, 7), 'round 3 of 7');
  assert.is(formatFrameTitle(2.4, 7), 'round 2 to 3 of 7');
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
