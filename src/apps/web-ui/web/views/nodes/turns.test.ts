import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { findTurns } from './turns.ts';

/** A report of the nodes a, b and c, each given as its value, its last partner and further fields. */
function report(turns, ...states) {
  const nodes = states.map(([value, lastPartner = '', more], node) => ({
    name: 'abc'[node],
    numericId: node,
    value,
    turns,
    lastPartner,
    neighbors: [],
    ...more,
  }));
  const addresses = nodes.map(({ name }) => `${name}:1`);
  return { nodes, addresses, isDown: nodes.map(({ down }) => !!down) };
}

const before = report(0, [3], [8], [15]);

test('lists the exchanges of a round in turn, each with the values before it', () => {
  assert.equal(findTurns({ before, report: report(1, [3, 'b'], [3, 'c'], [3, 'a']) }), {
    initiators: [0, 1, 2],
    partners: [1, 2, 0],
    initiatorsBefore: [3, 3, 3],
    partnersBefore: [8, 15, 3],
    fates: [0, 0, 0],
    values: [
      [3, 8, 15],
      [3, 3, 15],
      [3, 3, 3],
    ],
  });
});

test('turns follow the numeric ids, not the order of the addresses', () => {
  const after = report(
    1,
    [3, 'b', { numericId: 10 }],
    [3, 'c', { numericId: 9 }],
    [8, 'b', { numericId: 2 }],
  );
  assert.equal(findTurns({ before, report: after }).initiators, [2, 1, 0]);
});

test('skips the turn of a node that is down, and shows a call to it as lost', () => {
  const neighbors = [{ name: 'c', failedAtMs: 5 }];
  const after = report(1, [3, 'b'], [3, '', { neighbors }], [15, '', { down: true, turns: 0 }]);
  const { initiators, partners, fates } = findTurns({ before, report: after });
  assert.equal(
    { initiators, partners, fates },
    { initiators: [0, 1], partners: [1, 2], fates: [0, 1] },
  );
});

test('invents no round if the reports cannot come from exactly one', () => {
  const cases = {
    'two rounds': report(2, [3, 'b'], [3, 'c'], [3, 'a']),
    'one exchange': report(0, [3, 'b', { turns: 1 }], [3], [15]),
    'another run': report(1, [3, 'b', { repetition: 2 }], [3, 'c'], [3, 'a']),
    'turns on a clock': report(1, [3, 'b', { clock: {} }], [3, 'c'], [3, 'a']),
    'values that the turns do not explain': report(1, [3, 'b'], [3, 'a'], [8, 'b']),
  };
  for (const [name, after] of Object.entries(cases))
    assert.is(findTurns({ before, report: after }), null, name);
  assert.is(findTurns({ before: null, report: before }), null);
});

test.run();
