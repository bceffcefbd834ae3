import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseStatistic } from './parse-statistic.ts';
import { sampleOf } from './sample.fixture.ts';
import type { Sample } from './samples.ts';
import { differs, type TestName } from './significance.ts';

// Each slow run takes 1 or 2 rounds more, so t is 6.7 for pairs and 0.14 for independent samples.
const FAST = [10, 20, 30, 40, 50, 60];
const SLOW = [11, 22, 31, 42, 51, 62];
const UNPAIRED = { tests: ['welch'], isSignificant: false };

function compareWithFast(slow: Sample) {
  const used = new Set<TestName>();
  const fast = sampleOf('fast', FAST);
  const isSignificant = differs([fast], [slow], parseStatistic('rounds'), 0.05, used);
  return { tests: [...used], isSignificant };
}

test('runs with the same seed, graph and run numbers are paired', () => {
  assert.equal(compareWithFast(sampleOf('slow', SLOW)), { tests: ['paired'], isSignificant: true });
});

test('runs with different seeds are not paired', () => {
  assert.equal(compareWithFast(sampleOf('slow', SLOW, { seed: 2 })), UNPAIRED);
});

test('runs on different graphs are not paired', () => {
  assert.equal(compareWithFast(sampleOf('slow', SLOW, { graph: 'star' })), UNPAIRED);
});

test('runs with different run numbers are not paired', () => {
  const slow = sampleOf('slow', SLOW);
  const runs = slow.runs.map((row) => ({ ...row, run: row.run + 1 }));
  assert.equal(compareWithFast({ ...slow, runs }), UNPAIRED);
});

test.run();
