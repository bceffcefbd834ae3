import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createProgressState } from './progress-state.ts';

test('the estimate leaves out the start of nodes and the runs that were stored', () => {
  let now = 0;
  const state = createProgressState(10, () => now);
  assert.is(state.describe(), '0 of 10 runs');
  state.step(false);
  assert.is(state.describe(), '1 of 10 runs');
  state.pause('starting 34 nodes');
  now += 60_000;
  assert.is(state.describe(), '1 of 10 runs, starting 34 nodes');
  state.pause(null);
  now += 2000;
  state.step();
  assert.is(state.describe(), '2 of 10 runs, 16 s left');
  now += 1000;
  state.move(0.5);
  assert.equal([state.value(), state.describe()], [2.5, '2 of 10 runs, 15 s left']);
  state.move(0.5, 'at most 9 s');
  assert.is(state.describe(), '2 of 10 runs, at most 9 s left');
});

test.run();
