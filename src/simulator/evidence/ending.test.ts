import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readEnding } from './ending.ts';
import { scenarioOf } from './scenario.fixture.ts';

const PARTITION = { partition: { share: 0.5, from: '10s', until: '40s' } };
const FULL = { views: 'full' };

test('the recorded columns decide, and a counter with such a name does not', () => {
  const row = { converged: true, ended_split: 1, ended_in_fault: 1 };
  const recorded = scenarioOf({}, { ...FULL, addedOutcomes: ['ended_split', 'ended_in_fault'] });
  assert.equal(readEnding(recorded, row), { isInFault: true, isSplit: true, isWrong: false });
  const older = readEnding(scenarioOf({}, FULL), row);
  assert.equal([older.isInFault, older.isSplit], [false, false]);
});

test('an older run ended in a fault if its settings say so', () => {
  const isInFault = (duration) =>
    readEnding(scenarioOf(PARTITION, FULL, { max_duration_ms: duration }), {}).isInFault;
  assert.equal([10_000, 30_000, 40_000, 41_000].map(isInFault), [false, true, true, false]);
});

test('an older run ended split if its views stayed wrong, and no fault explains that', () => {
  const isSplit = (faults, row, kind = FULL) =>
    readEnding(scenarioOf(faults, kind), { converged: false, ...row }).isSplit;
  assert.ok(isSplit(PARTITION, { agreed_ms: null }));
  assert.not.ok(isSplit(PARTITION, { agreed_ms: 5000 }));
  assert.not.ok(isSplit(PARTITION, { agreed_ms: null, converged: true }));
  const crash = { count: 1, at: '99s' };
  assert.not.ok(isSplit({ ...PARTITION, crash }, { agreed_ms: null, detected: 0 }));
  assert.ok(isSplit({ loss: 0.5 }, { wrong_views: 0.4 }));
  assert.not.ok(isSplit({ loss: 0.5 }, { wrong_views: 0.01 }));
  assert.not.ok(isSplit({ slow: { count: 4, delay: '9s' } }, { wrong_views: 0.4 }));
  assert.ok(isSplit({}, { largest_part: 0.9 }, { views: 'partial' }));
});

test('in rounds, a value is wrong if nodes agree without holding the true one', () => {
  const isWrong = (row, faults = {}, settings = {}) =>
    readEnding(scenarioOf(faults, null, settings), { converged: true, exchanges: 9, ...row })
      .isWrong;
  assert.ok(isWrong({ t99: null }));
  assert.not.ok(isWrong({ t99: 7 }));
  assert.not.ok(isWrong({ t99: null, converged: false }));
  assert.ok(isWrong({ reached: 0.5 }, { loss: 0.1 }));
  const pause = { pause: { count: 1, from: 1, until: 99 } };
  assert.equal([isWrong({ reached: 0.9 }, pause), isWrong({ reached: 0 }, pause)], [false, true]);
  assert.not.ok(isWrong({ reached: 0 }, { crash: { count: 1, at: 1 } }));
  for (const asked of ['until_coverage', 'until_fixed', 'interest_k'])
    assert.not.ok(isWrong({ reached: 0.5 }, {}, { [asked]: 1 }), asked);
});

test('in a timed run, a mean is wrong beyond the tolerance, and a minimum if no node has it', () => {
  const isWrong = (isMean, row) =>
    readEnding(scenarioOf({}, { isBroadcast: false, isMean }, { tolerance: 0.01 }), row).isWrong;
  assert.ok(isWrong(true, { value: 1, mean_error: 0.02 }));
  assert.not.ok(isWrong(true, { value: 1, mean_error: 0.01 }));
  assert.not.ok(isWrong(true, { value: null, mean_error: 0.5 }));
  assert.ok(isWrong(false, { value: 1, delivered: 0 }));
  assert.not.ok(isWrong(false, { value: 0, delivered: 0.9 }));
});

test.run();
