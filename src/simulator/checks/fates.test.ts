import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { planRun } from './checks.fixture.ts';
import { findFates } from './fates.ts';

async function drawFates(faults) {
  const { host } = await planRun({ warmUp: 500 }, { nodes: 4, faults });
  return findFates(host, 1);
}

test('only restarts and joins reset a node, at times that count from the end of the warm-up', async () => {
  const fates = await drawFates({
    crash: { nodes: [1], at: '1s', until: '5s' },
    restart: { nodes: [2], from: '1s', until: '2s' },
    join: { nodes: [3], at: '3s' },
  });
  assert.equal([...fates.resetAt], [-Infinity, -Infinity, 2000, 3000]);
  assert.equal([fates.survivors, fates.lastChange], [[0, 1, 2, 3], 5000]);
});

test('a node that is gone does not survive, and no later fault stops it', async () => {
  const { survivors, stops } = await drawFates({
    crash: { nodes: [1], at: '1s' },
    pause: { nodes: [1, 2], from: '2s', until: '3s' },
  });
  assert.equal(survivors, [0, 2, 3]);
  assert.equal(stops, [
    [{ from: 1000, until: Infinity, count: 1 }],
    [{ from: 2000, until: 3000, count: 1 }],
  ]);
});

test('the last change of a permanent fault is its beginning', async () => {
  assert.is((await drawFates({ crash: { nodes: [1], at: '1s' } })).lastChange, 1000);
  assert.is((await drawFates({})).lastChange, 0);
});

test.run();
