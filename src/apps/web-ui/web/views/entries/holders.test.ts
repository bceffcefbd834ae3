import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeHolders } from './holders.ts';

test('the share of a write counts all members, and names them by their labels', () => {
  const report = {
    nodes: [...'abcd'].map((name) => ({ name })),
    members: [...'abcde'].map((name) => ({ name })),
    graph: { names: [...'ABCD'] },
  };
  const { sentence, groups } = describeHolders(
    { same: ['a', 'b'], behind: ['c'], ahead: [] },
    report,
  );
  assert.is(
    sentence,
    'This write is on 2 of 5 nodes, 1 behind, 1 without an answer, 1 not watched.',
  );
  assert.equal(
    groups.map(({ names }) => names.join('')),
    ['AB', 'C', 'D', 'e'],
  );
});

test.run();
