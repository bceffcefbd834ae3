import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messageKey } from '../../base/errors/index.ts';
import { parseQuantity } from '../../base/schema/index.ts';
import { simulationSpec } from '../model/settings.ts';
import { planResources } from '../plan/index.ts';
import { openStrategies } from '../plugins/index.ts';
import { computeSimulationSizes, estimateNeeds, keepsObjects } from './index.ts';
import { threadsThatFit } from './threads.ts';

const GIB = 2 ** 30;

async function plan(fields: object) {
  const spec = simulationSpec.parse({ protocol: 'swim', seed: 1, repetitions: 30, ...fields });
  const resources = { graphs: [], simulations: [{ name: 's', spec, place: 'here' }] };
  return (await planResources({ resources, strategies: openStrategies() })).planned[0].plan;
}

async function threadsOf(fields: object, memory = 1024 * GIB, heap = memory) {
  const plans = [await plan(fields)];
  try {
    return threadsThatFit(plans, 8, () => ({ memory, heap }));
  } catch (error) {
    return error.message;
  }
}

test('the operator expects objects of each protocol that has views, also of a custom one below flood', () => {
  const keeps = (protocol) => keepsObjects(simulationSpec.parse({ protocol, latency: '50ms' }));
  for (const protocol of ['flood+custom', 'flood+swim', 'swim', 'hyparview', 'gossipsub', 'custom'])
    assert.is(keeps(protocol), true, protocol);
  for (const protocol of ['flood', 'push-pull']) assert.is(keeps(protocol), false, protocol);
});

test('the number of threads follows the memory, in a run as in its plan', async () => {
  assert.is(await threadsOf({ nodes: 200 }, GIB), 8);
  const threads = await threadsOf({ nodes: 20_000 }, 8 * GIB);
  assert.is(threads, 3);
  const sizes = computeSimulationSizes(await plan({ nodes: 20_000 }));
  const needs = estimateNeeds(sizes, { on: 'memory', jobs: 8 }, { memory: 8 * GIB });
  assert.equal([needs.threads, needs.problems], [threads, []]);
  assert.ok(needs.memory > threads * 4 * 20_000 ** 2);
});

test('the suspicions that loss causes take memory, unless streams are reliable', async () => {
  const memoryOf = async (fields) =>
    estimateNeeds(
      computeSimulationSizes(await plan({ nodes: 5000, ...fields })),
      { on: 'memory', jobs: 1 },
      {},
    ).memory;
  const faults = { loss: 0.05 };
  // Measured between regions: 0.3 GiB without loss, and 0.8 GiB with it.
  assert.ok((await memoryOf({ faults })) > 0.8 * GIB);
  assert.ok((await memoryOf({ faults, streams: 'reliable' })) < 0.4 * GIB);
});

test('a run that cannot fit is refused with about the most nodes that do', async () => {
  const faults = { crash: { share: 0.3, at: '1s' } };
  for (const [fields, problem, ...room] of [
    [{ nodes: 40_000 }, 'exceeds the limit of 32,768 nodes for full member lists'],
    [{ nodes: 30_000 }, 'of memory, but the limit is 2 GiB', 2 * GIB],
    [{ nodes: 10_000, faults }, 'faults that affect fewer nodes'],
    [{ nodes: 3000, protocol: 'plumtree+swim' }, 'pending messages'],
    [{ nodes: 1_000_000, protocol: 'hyparview' }, '--max-old-space-size', 64 * GIB, GIB],
  ]) {
    const message = await threadsOf(fields, ...room);
    assert.match(message, problem);
    const nodes = Number(/\{ nodes: (\d+) \}/.exec(message)[1]);
    assert.type(await threadsOf({ ...fields, nodes }, ...room), 'number');
    assert.type(await threadsOf({ ...fields, nodes: Math.ceil(1.1 * nodes) }, ...room), 'string');
  }
});

test('a worker asks for the memory of its lists, and a lower limit is refused', async () => {
  const sizes = computeSimulationSizes(await plan({ nodes: 20_000 }));
  const on = (pod?: object) =>
    estimateNeeds(sizes, { on: 'kubernetes', deployment: { deployment: 'memory', pod } });
  assert.ok(parseQuantity(on().cluster.holders.requests.memory) > 4 * 20_000 ** 2);
  assert.equal(on().problems, []);
  const [problem] = on({ resources: { limits: { memory: '1Gi' } } }).problems;
  assert.match(
    messageKey(problem),
    /the limit is 1 GiB.*raise spec\.pod\.resources\.limits\.memory/,
  );
});

test.run();
