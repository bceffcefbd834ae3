import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { timed } from '../compare/data/sample.fixture.ts';
import { liveAnswer } from './answer.ts';
import { liveSummary } from './summary.ts';

const BASE = timed('flood', { time: 100 });

/** Returns the cells of each line of the table by outcome, for runs and predictions with these further values. */
function linesOf(addedOutcomes, measured = (_run) => ({}), predicted = {}) {
  const runs = BASE.runs.map((run) => ({
    ...run,
    ...measured(run.run),
    hosts: [{ latencies: [10] }],
    predicted: { ...run, ...predicted },
  }));
  const sample = { ...BASE, timedKind: { ...BASE.timedKind, addedOutcomes }, runs };
  const [{ rows }] = liveAnswer(liveSummary([sample]), spellFlag).tables;
  return Object.fromEntries(rows.map((cells) => [cells[0].value, cells.map(({ text }) => text)]));
}

test('quantiles cover the deliveries of all runs, and are not averaged over runs', () => {
  const quick = { delivery_histogram: '100=100', delivery_p99_ms: 100, delivery_max_ms: 100 };
  const slow = {
    delivery_histogram: '100=50 900=49 >5000=1',
    delivery_p99_ms: 900,
    delivery_max_ms: null,
  };
  const names = ['delivery_p99_ms', 'delivery_max_ms'];
  const lines = linesOf(names, (run) => (run === 1 ? slow : quick), quick);
  assert.equal(lines.delivery_p99_ms, ['p99', '900 ms', '100 ms', '+800 ms', '+800.0 %']);
  assert.equal(lines.delivery_max_ms, ['max', 'not reached', '100 ms', '-', '-']);
  assert.is(lines.p99_ms, undefined);
});

test('stored runs without histograms show means over items', () => {
  assert.is(linesOf([]).p99_ms[0], 'mean p99');
});

test.run();
