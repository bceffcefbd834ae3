import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { strategiesWith } from '../../../apps/library/plugins.ts';
import { naiveFaults } from '../../engine/testing/naive-network.ts';
import { resolveTarget } from '../../fuzz/target.ts';
import { planOne } from '../../plan/plan.fixture.ts';
import { plannedSetup } from '../../plan/plan.ts';
import { simulationSpec } from '../settings.ts';
import { createTimedFaults } from '../time/faults.ts';
import { timeRollout } from './rollout.ts';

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

test('each batch gets its own delay of up to 1s, in each run', async () => {
  const delays = [];
  for (const repetition of [1, 2, 3]) {
    const batches = await drawBatches({}, repetition);
    delays.push(batches[0].from - 1);
    delays.push(...batches.slice(1).map(({ from }, at) => from - batches[at].until - 1));
  }
  assert.is(new Set(delays).size, 30);
  const min = Math.min(...delays);
  const max = Math.max(...delays);
  assert.ok(min >= 0 && min < 0.2 && max > 0.8 && max <= 1, `${delays}`);
});

test('before revision 10, the first batch is on time, and the later ones have the same delays', async () => {
  const spec = simulationSpec.parse({ ...SWIM, faults: { rollingRestart: ROLLOUT } });
  const plan = await planOne({ name: 's', spec, place: 'here' }, [], strategiesWith({}), 1);
  const drawStarts = (rules) => {
    const setup = plannedSetup({ ...plan, rules }, plan.graphs[0]);
    const starts = [...createTimedFaults(setup, setup.time, 1).list()].map(({ from }) => from);
    assert.equal(
      naiveFaults(setup, 1).stops.map(({ from }) => from),
      starts,
    );
    return starts.map((from) => from - setup.time.warmUp);
  };
  const former = drawStarts(9);
  const current = drawStarts(plan.rules);
  assert.is(former[0], 1e6);
  assert.ok(current[0] > 1e6);
  assert.is(new Set(current.map((from, at) => from - former[at])).size, 1);
});

test('the latest times allow for the delay of the first batch, unless its start is exact', () => {
  const time = (options) => {
    const { latestStart, end } = timeRollout(
      { ...ROLLOUT, batch: 1, stagger: '1s', ...options },
      2,
    );
    return [latestStart, end];
  };
  assert.equal(time({}), [2e6, 8e6]);
  assert.equal(time({ hasExactStart: true }), [1e6, 7e6]);
  assert.equal(time({ stagger: '0s' }), [1e6, 6e6]);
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
  assert.is((await target({ protocol: 'swim', faults })).fixedFaults.end, 28_000);
});

test.run();
