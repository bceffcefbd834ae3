import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { sortEntries } from './fault-list.ts';

test('entries that start together have one order, however they were written', () => {
  const sorted = [
    { leave: { count: 1, at: '900ms' } },
    { crash: { count: 1, at: '2s' } },
    { crash: { count: 2, at: '2s' } },
    { leave: { count: 1, at: '2s' } },
    { crash: { count: 1, at: '10s' } },
  ];
  for (const schedule of [sorted, sorted.toReversed()]) {
    const entries = sortEntries({ schedule }).map(({ kind, fault }) => ({ [kind]: fault }));
    assert.equal(entries, sorted);
  }
});

test.run();
