import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { planCall } from '../../apps/library/simulate-with.ts';
import { createMeasurer } from './measures.ts';
import { createRunSetup } from './run-setup.ts';

/** Two triangles and an edge between them. */
const EDGES = '0 1\n1 2\n0 2\n2 3\n3 4\n4 5\n3 5\n';
const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice() {} });

async function planOf(options: object) {
  const { plans } = await planCall(EDGES, { seed: 1, ...options });
  return plans[0];
}

async function weightsOf(plan, latest?: object) {
  const options = { measurer, notice() {}, latest };
  const setup = await createRunSetup(plan, { history: 'none' }, 0, 0, options, false, (work) =>
    work(),
  );
  return setup.host.weights;
}

test('a built-in strategy shares its weights only with its versions with memory', async () => {
  const latest = {};
  const first = await weightsOf(await planOf({ algorithm: 'weighted_factor' }), latest);
  assert.ok(first);
  assert.is(await weightsOf(await planOf({ algorithm: 'weighted_factor_memory' }), latest), first);
  for (const other of [
    { algorithm: 'weighted_factor', factor: 3 },
    { algorithm: 'betweenness_weighted' },
    { algorithm: 'community_probabilities' },
  ]) {
    const plan = await planOf(other);
    assert.equal(await weightsOf(plan, latest), await weightsOf(plan));
  }
});

test('a custom strategy of the same name is weighed every time', async () => {
  const latest = {};
  const plan = await planOf({ algorithm: 'weighted_factor' });
  const custom = { ...plan.algorithm, strategy: { ...plan.algorithm.strategy } };
  const first = await weightsOf(plan, latest);
  assert.is.not(await weightsOf({ ...plan, algorithm: custom }, latest), first);
});

test.run();
