import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Position } from '../run-params.ts';
import {
  clampPosition,
  exchangesAt,
  positionAt,
  positionToTime,
  START,
  stepExchange,
  stepRound,
} from './stepping.ts';

const at = (round: number, exchange: number | null = null): Position => ({ round, exchange });
/** A run of 2 rounds with 3 exchanges each. */
const LAST = 2;
const three = () => 3;

test('steps through rounds, and stops at either end', () => {
  assert.equal(stepRound(at(0), 1, LAST), at(1));
  assert.equal(stepRound(at(2), 1, LAST), at(2));
  assert.equal(stepRound(at(1), -1, LAST), at(0));
  assert.equal(stepRound(at(0), -1, LAST), at(0));
});

test('steps from within a round to its end or to the end of the previous round', () => {
  assert.equal(stepRound(at(2, 1), 1, LAST), at(2));
  assert.equal(stepRound(at(2, 1), -1, LAST), at(1));
});

test('steps forward through all exchanges without repeating a moment', () => {
  const passed: Position[] = [START];
  while (passed.length < 8) passed.push(stepExchange(passed.at(-1)!, 1, LAST, three)!);
  const rounds = [at(1, 1), at(1, 2), at(1, 3), at(2, 1), at(2, 2), at(2, 3)];
  assert.equal(passed, [START, ...rounds, at(2)]);
});

test('treats the end of a round as the moment after its last exchange', () => {
  const passed: Position[] = [at(2)];
  while (passed.at(-1)!.round > 0) passed.push(stepExchange(passed.at(-1)!, -1, LAST, three)!);
  assert.equal(passed, [at(2), at(2, 2), at(2, 1), at(1), at(1, 2), at(1, 1), at(0)]);
  assert.equal(stepExchange(at(0), -1, LAST, three), at(0));
});

test('returns null if the number of exchanges is not known yet', () => {
  const unknown = () => null;
  assert.is(stepExchange(at(0), 1, LAST, unknown), null);
  assert.is(stepExchange(at(1, 1), 1, LAST, unknown), null);
  assert.is(stepExchange(at(1), -1, LAST, unknown), null);
  assert.equal(stepExchange(at(1, 2), -1, LAST, unknown), at(1, 1));
});

test('steps over a round without exchanges at once', () => {
  const none = () => 0;
  assert.equal(stepExchange(at(0), 1, LAST, none), at(1));
  assert.equal(stepExchange(at(1), -1, LAST, none), at(0));
});

test('replaces a moment that does not exist by the nearest one', () => {
  assert.equal(clampPosition(at(7, 2), LAST, three), at(2));
  assert.equal(clampPosition(at(1, 4), LAST, three), at(1));
  assert.equal(clampPosition(at(1, 3), LAST, three), at(1, 3));
  assert.equal(
    clampPosition(at(1, 9), LAST, () => null),
    at(1, 9),
  );
});

test.run();

const seven = () => 7;
const unknown = () => null;

test('every position has a time that leads back to it', () => {
  for (let round = 1; round < 5; round++) {
    assert.equal(positionAt(positionToTime({ round, exchange: null }, seven), seven), {
      round,
      exchange: null,
    });
    for (let exchange = 1; exchange < 7; exchange++) {
      const position = { round, exchange };
      assert.equal(positionAt(positionToTime(position, seven), seven), position);
    }
  }
});

test('within a round whose exchanges are unknown, the position is the round before', () => {
  assert.equal(positionAt(2.9, unknown), { round: 2, exchange: null });
  assert.is(positionToTime({ round: 3, exchange: 5 }, unknown), 2.5);
});

test('the progress of the next exchange is a fraction', () => {
  assert.is(exchangesAt(2.75, 10), 7.5);
  assert.is(exchangesAt(3, 10), 0);
});

test.run();
