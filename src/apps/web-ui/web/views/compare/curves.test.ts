import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { CURVES, computeCurve, curveName } from './curves.ts';

const ROUNDS = [
  { round: 0, holding: 1, distinct: 30, spread: 98 },
  { round: 1, holding: 12, distinct: 9, spread: 40 },
  { round: 3, holding: 34, distinct: 1, spread: 0 },
];

test('a curve has one value per round, and null for omitted rounds', () => {
  assert.equal(computeCurve('distinct', ROUNDS, 34), [30, 9, null, 1]);
  assert.equal(computeCurve('spread', ROUNDS, 34), [98, 40, null, 0]);
  assert.equal(computeCurve('holding', ROUNDS, 34), [2.94, 35.29, null, 100]);
  assert.equal(computeCurve('distinct', [], 34), []);
});

test('ignores unknown curves in a URL', () => {
  for (const name of Object.keys(CURVES)) assert.is(curveName(name, false), name);
  assert.is(curveName(null, false), 'holding');
  assert.is(curveName('toString', false), 'holding');
  assert.is(curveName('<script>', true), 'spread');
});

test.run();
