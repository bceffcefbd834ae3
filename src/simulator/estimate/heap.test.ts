import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messageKey } from '../../base/errors/index.ts';
import { collectGarbage } from '../../base/runtime/memory.ts';
import { TIMED_PROTOCOLS } from '../model/protocols/timed-protocols.ts';
import { simulationSpec } from '../model/settings.ts';
import { planResources } from '../plan/index.ts';
import { openStrategies } from '../plugins/index.ts';
import { startTimedRun } from '../run/executors/execute-run.ts';
import { createMeasurer } from '../run/measures.ts';
import { createRunSetup } from '../run/run-setup.ts';
import { findHeapProblem, findHeapWarning } from './heap.ts';
import { defaultCost } from './protocol-cost.ts';
import { estimateRunHeap } from './views.ts';

const MIB = 2 ** 20;
/** Runs are kept, since one that V8 freed late would lower the measurement of the next. */
const retained: unknown[] = [];

async function createPlan(fields: object) {
  const spec = simulationSpec.parse({ nodes: 3000, seed: 1, repetitions: 1, ...fields });
  const resources = { graphs: [], simulations: [{ name: 's', spec, place: 'here' }] };
  return (await planResources({ resources, strategies: openStrategies() })).planned[0].plan;
}

function measureHeap(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

test('every built-in timed protocol has costs', () => {
  for (const [name, protocol] of Object.entries(TIMED_PROTOCOLS))
    assert.ok(defaultCost(protocol).heap.node > 0, name);
});

const MEASURED = [
  { protocol: 'flood', items: 1, nodes: 20_000 },
  { protocol: 'gossipsub', items: 2, warmUp: '3s' },
  { protocol: 'gossipsub', items: 10, warmUp: '3s', itemInterval: '10ms', itemSize: '2kB' },
  { protocol: 'gossipsub', items: 5, warmUp: '3s', itemSize: '128KiB' },
  { protocol: 'flood', items: 3, itemSize: '128KiB' },
  { protocol: 'flood', faults: { loss: 0.05 } },
  { protocol: 'flood', faults: { loss: 0.005 } },
  { protocol: 'flood', items: 3, upload: '1Mbit' },
  { protocol: 'flood', items: 50, itemInterval: '10ms', nodes: 1000 },
  { protocol: 'flood', items: 8, faults: { partition: { share: 0.5, from: '1s', until: '20s' } } },
  { protocol: 'plumtree', items: 3, latency: 'regions' },
  { protocol: 'plumtree', items: 1, peers: 50 },
  { protocol: 'plumtree+hyparview', items: 1, duration: '10s' },
  { protocol: 'swim', duration: '5s' },
  { protocol: 'swim', nodes: 300, duration: '15s', faults: { crash: { share: 0.3, at: '1s' } } },
  { protocol: 'push', latency: '50ms', nodes: 50_000, duration: '3s' },
];

/** Runs a plan once, and returns by how many bytes the heap grew at most. */
async function measurePeak(plan, nodes) {
  const notice = () => {};
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice });
  const { host } = await createRunSetup(plan, { history: 'none' }, 0, 0, {
    measurer,
    notice,
  });
  const before = measureHeap();
  const run = await startTimedRun(host, 1);
  retained.push(run);
  let peak = 0;
  for (let step = 2; run.advance(step * nodes) === null; step = Math.ceil(1.4 * step)) {
    peak = Math.max(peak, measureHeap() - before);
  }
  return peak;
}

// These need a process of their own: on a heap that other test files have filled, their collections take minutes.
for (const fields of process.env.GOSSIP_RUNS === 'full' ? MEASURED : []) {
  test(`the measured heap is within the estimate: ${JSON.stringify(fields)}`, async () => {
    const plan = await createPlan(fields);
    const { nodes, min, max } = estimateRunHeap(plan);
    // The first run of a process also loads and compiles the engine, which takes about 1 MiB.
    if (retained.length === 0) await measurePeak(plan, nodes);
    const peak = await measurePeak(plan, nodes);
    // Compiled code comes and goes.
    assert.ok(min - MIB < peak && peak < max + MIB, `${min} < ${peak} < ${max}`);
  });
}

test('a run that may fit gets a warning, not a refusal', async () => {
  // This run can finish in 64 MiB.
  const estimate = estimateRunHeap(
    await createPlan({ protocol: 'gossipsub', nodes: 20_000, items: 2 }),
  );
  assert.is(findHeapProblem(estimate, { oldSpace: 64 * MIB }), null);
  assert.match(messageKey(findHeapWarning(estimate, { oldSpace: 64 * MIB })), 'may need up to');
  assert.is(findHeapWarning(estimate, { oldSpace: 128 * MIB }), null);
});

test('the suggested limit leaves a fifth of the heap free, since V8 may abort a fuller one', async () => {
  // This run retains up to 100 MiB, including the program. With a limit of 108 MiB, V8 sometimes aborts it.
  const estimate = estimateRunHeap(
    await createPlan({ protocol: 'plumtree', nodes: 60_000, items: 2 }),
  );
  const [, limit] = /size=(\d+)/.exec(
    messageKey(findHeapProblem(estimate, { oldSpace: 48 * MIB })),
  );
  assert.ok(0.8 * Number(limit) > 100, limit);
  assert.is(findHeapWarning(estimate, { oldSpace: Number(limit) * MIB }), null);
  assert.match(messageKey(findHeapWarning(estimate, { oldSpace: 108 * MIB })), 'may need up to');
});

test.run();
