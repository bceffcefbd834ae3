import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createTarget } from './fuzz.fixture.ts';
import { search } from './search.ts';
import { runSeries } from './series.ts';

/** Searches a protocol that passes, and returns the settings of every case that was planned. */
async function record(runs, settings = {}) {
  const target = await createTarget(
    {
      receive(node, from, item) {
        if (node.deliver(item, from)) this.publish(node, item);
      },
    },
    { settings, faults: ['slow'] },
  );
  const planned = [];
  const plan = (request) => {
    planned.push(request);
    return target.plan(request);
  };
  const recording = { ...target, plan };
  const { tried } = await search({
    seed: 1,
    runs,
    budget: 1e6,
    jobs: 1,
    signal: new AbortController().signal,
    startWorker: () => ({ runSeries: (series, onRun) => runSeries(recording, series, onRun) }),
  });
  assert.equal([tried.failing, tried.runs], [null, runs]);
  return {
    tried,
    planned,
    extremes: planned.filter(({ faults }) => !faults.slow && !faults.schedule),
  };
}

test('extreme cases come on top of the drawn ones, and are no evidence', async () => {
  const before = await record(18);
  const { tried, planned, extremes } = await record(19);
  assert.equal([before.tried.runs, tried.runs, tried.most.items], [18, 19, 600]);
  assert.equal(planned.slice(0, -1), [...before.planned, ...extremes]);
  assert.ok(tried.evidence.runs <= before.tried.evidence.runs + 1);
});

test('extreme cases keep the fixed settings, and are left out where bursts are', async () => {
  const fixed = { nodes: 2, latency: '7ms', jitter: '1ms', source: 1 };
  const { extremes } = await record(19, fixed);
  assert.is(extremes.length, 3);
  for (const settings of extremes) assert.equal({ ...settings, ...fixed }, settings);
  assert.equal((await record(19, { items: 2 })).extremes, []);
});

test.run();
