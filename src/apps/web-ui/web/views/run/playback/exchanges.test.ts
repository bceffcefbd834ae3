import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { applyExchanges, type Exchanges, exchangeAt, exchangeText } from './exchanges.ts';

const EXCHANGES: Exchanges = {
  initiators: [0, 2],
  partners: [1, 0],
  initiatorsBefore: [7, 9],
  partnersBefore: [2, 2],
  initiatorsAfter: [2, 2],
  partnersAfter: [2, 2],
  fates: [],
};
const NAMES = ['12', '33', 'c'];

test('applies exchanges to the values', () => {
  const values = Float64Array.of(7, 2, 9);
  applyExchanges(values, EXCHANGES, 1);
  assert.equal([...values], [2, 2, 9]);
  applyExchanges(values, EXCHANGES, 2);
  assert.equal([...values], [2, 2, 2]);
});

test('describes an exchange', () => {
  assert.is(exchangeText(exchangeAt(EXCHANGES, 0), NAMES, false), '12 asked 33: 7 and 2 → 2');
  const apart = { initiator: 2, partner: 0, before: [9, 2], after: [2, 1] } as const;
  assert.is(
    exchangeText(apart, NAMES, true),
    'c asked 12: 9 and 2 → 2 and 1 at the end of the round',
  );
});

test('describes the exchange of a rumor by who knows it', () => {
  const text = (before: [number, number], after: [number, number]) =>
    exchangeText({ initiator: 0, partner: 1, before, after }, NAMES, false, 0);
  assert.is(text([1, 1], [1, 1]), '12 asked 33: neither knows');
  assert.is(text([1, 0], [0, 0]), '12 asked 33: only 33 knows → both know');
  assert.is(text([0, 1], [0, 1]), '12 asked 33: only 12 knows');
  assert.is(text([0, 0], [0, 0]), '12 asked 33: both know');
});

test.run();
