import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isNotReached, listShownOutcomes, outcomeTitle } from './outcomes.ts';

const STORED = { outcomes: { p99_ms: 90, max_ms: 100, bytes_per_s: 10 } };
const LOSSY = {
  outcomes: { ...STORED.outcomes, published: 1, delivery_p50_ms: 50, load_bytes_per_s: 40 },
  deliveryHistogram: '50=9 >1000=1',
};

test('a run shows the outcomes over all deliveries, also those that it did not reach', () => {
  assert.equal(
    listShownOutcomes([LOSSY]).map((outcome) => [outcome.name, isNotReached(LOSSY, outcome)]),
    [
      ['delivery_p50_ms', false],
      ['delivery_p99_ms', true],
      ['delivery_max_ms', true],
      ['load_bytes_per_s', false],
    ],
  );
});

test('a stored run that lacks them shows means, and says so', () => {
  assert.equal(listShownOutcomes([STORED]).map(outcomeTitle), [
    'Mean p99 time per item',
    'Mean max time per item',
    'Bytes/s of run per node',
  ]);
});

test('a run whose first suspicion is its first verdict shows no suspicions', () => {
  const names = (first_suspect_ms: number): string[] =>
    listShownOutcomes([
      { ...STORED, outcomes: { first_suspect_ms, first_dead_ms: 7000, false_suspicions: 0 } },
    ]).map(({ name }) => name);
  assert.equal(names(7000), ['first_dead_ms']);
  assert.equal(names(1000), ['first_suspect_ms', 'first_dead_ms', 'false_suspicions']);
});

test.run();
