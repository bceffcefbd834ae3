import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createLedger } from '../store/ledger.ts';
import { answerRanges, coverAll, describeRange } from './ranges.ts';

const span = fc
  .record({ origin: fc.constantFrom(0, 1, 2 ** 53 - 1), seq: fc.nat(2000), more: fc.nat(4) })
  .map(({ origin, seq, more }) => ({ origin, seq, last: seq + more }));
const spans = fc.array(span, { maxLength: 300, size: 'max' });
const listIds = (gaps) =>
  new Set(
    gaps.flatMap(({ origin, seq, last }) =>
      Array.from({ length: last - seq + 1 }, (_, step) => `${origin} ${seq + step}`),
    ),
  );

test('two nodes end up with the union of their gaps, whatever the size of their notes', () => {
  const sizes = fc.integer({ min: 1, max: 5000 });
  const property = fc.property(spans, spans, spans, sizes, (shared, ours, theirs, size) => {
    const [caller, callee] = [ours, theirs].map((own) => {
      const ledger = createLedger();
      for (const gap of [...own, ...shared]) ledger.gaps.add(gap);
      return ledger;
    });
    const waiting = [];
    for (let round = 0; caller.hash() !== callee.hash(); round++) {
      assert.ok(round < 5000, 'it never ends');
      if (waiting.length === 0) waiting.push(coverAll(false, callee.sums().gapSum));
      const request = answerRanges(caller, waiting, size, true);
      request.gaps.forEach(callee.gaps.add);
      const reply = answerRanges(callee, request.ranges, size, true);
      reply.gaps.forEach(caller.gaps.add);
      waiting.push(...request.ranges.map((range) => describeRange(callee, range)), ...reply.ranges);
    }
    const gaps = caller.gaps.list();
    assert.equal(gaps, callee.gaps.list());
    assert.is(listIds(gaps).symmetricDifference(listIds([...shared, ...ours, ...theirs])).size, 0);
    for (const [index, { origin, seq }] of gaps.slice(1).entries())
      assert.ok(gaps[index].origin < origin || gaps[index].last + 1 < seq, 'two gaps touch');
  });
  fc.assert(property, { seed: 1, numRuns: 100, endOnFailure: true });
});

test.run();
