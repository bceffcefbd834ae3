import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseRequest } from './parse-request.ts';

/** Two of its four combinations crash no node. */
const SWEEP = { crash: { count: [0, 3], at: ['1s', '2s'] } };
const FAULTS = [
  { crash: 0 },
  ...['1s', '2s'].map((at) => ({ crash: { count: 3, at, amnesia: false } })),
];

test('a sweep of a fault has one control', () => {
  assert.equal(parseRequest({ faults: SWEEP }).lists.faults, FAULTS);
});

test('a sweep of an entry of a schedule has one control', () => {
  assert.equal(
    parseRequest({ faults: { schedule: [SWEEP] } }).lists.faults,
    FAULTS.map((entry) => ({ schedule: [entry] })),
  );
});

test.run();
