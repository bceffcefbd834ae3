import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { strategiesWith } from '../../apps/library/plugins.ts';
import { resolveTarget } from '../../simulation/fuzz/target.ts';
import { createTimedFaults } from '../time/faults.ts';

const SWIM = { protocol: 'swim', nodes: 10, seed: 1 };
const ROLLOUT = { at: '1s', down: '2s', wait: '1s' };
const target = (settings) => resolveTarget({ settings }, strategiesWith({}));

/** Returns the batches of a rollout in a schedule, with times in seconds. */
async function drawBatches(options, repetition = 1) {
  const faults = { schedule: [{ rollingRestart: { ...ROLLOUT, ...options } }] };
  const { host } = await (await target(SWIM)).plan({ ...SWIM, faults });
  const seconds = (time) => (time - host.time.warmUp) / 1e6;
  return [...createTimedFaults(host, host.time, repetition).list()]
    .map(({ nodes, from, until }) => ({ nodes, from: seconds(from), until: seconds(until) }))
    .sort((a, b) => a.from - b.from);
}

test('each wait gets its own delay of up to 1s, in each run', async () => {
  const delays = [];
  for (const repetition of [1, 2, 3]) {
    const batches = await drawBatches({}, repetition);
    assert.equal(batches[0], { nodes: [0], from: 1, until: 3 });
    delays.push(...batches.slice(1).map(({ from }, at) => from - batches[at].until - 1));
  }
  assert.is(new Set(delays).size, 27);
  const [min, max] = [Math.min(...delays), Math.max(...delays)];
  assert.ok(min >= 0 && min < 0.2 && max > 0.8 && max <= 1, `${delays}`);
});

test('neither the stagger nor the address changes which nodes restart', async () => {
  const draw = async (options) =>
    (await drawBatches({ count: 5, ...options })).map(({ nodes }) => nodes);
  assert.equal(await draw({ address: 'new' }), await draw({ stagger: '0s' }));
});

test('a percentage is of the selected nodes, and is rounded down to at least one', async () => {
  for (const [options, sizes] of [
    [{ batch: '39%' }, [3, 3, 3, 1]],
    [{ batch: '50%', where: 'name=1+2+3+4' }, [2, 2]],
    [{ batch: '1%', share: 0.2 }, [1, 1]],
  ])
    assert.equal(
      (await drawBatches(options)).map(({ nodes }) => nodes.length),
      sizes,
    );
});

test('leaves without a grace period keep the timetable of crashes', async () => {
  const options = { stagger: '0s', grace: '0s' };
  assert.equal(await drawBatches({ ...options, leave: true }), await drawBatches(options));
});

test('a search allows for the longest that a rollout can take, which at 25% is on 7 nodes', async () => {
  const faults = { rollingRestart: { ...ROLLOUT, batch: '25%' } };
  assert.is((await target({ protocol: 'swim', faults })).fixedFaults.end, 27_000);
});

test.run();
