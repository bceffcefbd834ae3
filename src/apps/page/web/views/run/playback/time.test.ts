import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { exchangesAt, positionAt, timeOf } from './time.ts';

const seven = () => 7;
const unknown = () => null;

test('every position has a time that leads back to it', () => {
  for (let round = 1; round < 5; round++) {
    assert.equal(positionAt(timeOf({ round, exchange: null }, seven), seven), {
      round,
      exchange: null,
    });
    for (let exchange = 1; exchange < 7; exchange++) {
      const position = { round, exchange };
      assert.equal(positionAt(timeOf(position, seven), seven), position);
    }
  }
});

test('within a round whose exchanges are unknown, the position is the round before', () => {
  assert.equal(positionAt(2.9, unknown), { round: 2, exchange: null });
  assert.is(timeOf({ round: 3, exchange: 5 }, unknown), 2.5);
});

test('the progress of the next exchange is a fraction', () => {
  assert.is(exchangesAt(2.75, 10), 7.5);
  assert.is(exchangesAt(3, 10), 0);
});

test.run();
