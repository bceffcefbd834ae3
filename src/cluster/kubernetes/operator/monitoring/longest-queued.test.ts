import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createLongestQueued } from './longest-queued.ts';

test('counts only Simulations that are still queued', () => {
  let now = 5000;
  const longest = createLongestQueued(() => now);
  const all = (...states: string[]) =>
    states.map((state, index) => ({ uid: `${index}`, status: { state } }));
  assert.is(longest([]), 0);
  assert.is(longest(all('Queued', 'Running')), 0);
  now += 2000;
  assert.is(longest(all('Queued', 'Queued')), 2);
  now += 1000;
  assert.is(longest(all('Running', 'Queued')), 1);
  assert.is(longest(all('Suspended', 'Suspended')), 0);
  now += 9000;
  assert.is(longest(all('Queued', 'Suspended')), 0, 'it was suspended in between');
});

test.run();
