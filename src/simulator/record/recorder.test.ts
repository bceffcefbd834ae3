import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, graphYaml, inFolder } from '../../apps/cli/command.fixture.ts';
import { ringLines } from '../../kubernetes/runner-pod/assignment.fixture.ts';
import { createDirectoryStorage } from '../../storage/index.ts';
import { simulationSpec } from '../model/settings.ts';
import { partOfWorker } from '../plan/part.ts';
import { planOne } from '../plan/plan.fixture.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { openStrategies } from '../plugins/index.ts';
import { readResources } from '../requests/resources.ts';
import { createMeasurer } from '../run/measures.ts';
import { runSimulations } from '../run/run.ts';

const FILES = {
  'graphs.yaml': [5, 8, 6].map((n) => graphYaml(`ring-${n}`, ringLines(n))).join('---\n'),
};

/**
 * A simulation with 333 runs in blocks of 6. Some blocks have runs of two executions, and the last one of a graph has 3
 * runs.
 */
async function planIn(folder: string): Promise<SimulationPlan> {
  const { graphs } = await readResources([join(folder, 'graphs.yaml')]);
  const sweep = { algorithm: 'weighted_factor', favor: 'inside', factor: [1.5, 2, 3] };
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    repetitions: 37,
    ...sweep,
  });
  return planOne({ name: 'sim', spec, place: 'a test' }, graphs, openStrategies(), 7);
}

/** Returns the objects of workers that each run their share, one after the other or in parallel. */
async function left(plan: SimulationPlan, workers: number, order: readonly number[] | null) {
  return inFolder({}, async (folder) => {
    const { signal } = new AbortController();
    const notice = () => {};
    const work = (worker: number) =>
      runSimulations([plan], {
        storage: createDirectoryStorage(folder),
        jobs: 1,
        processes: null,
        history: 'none',
        sample: null,
        timestamp: '2026-01-02-03-04-05',
        signal,
        notice,
        onRun: notice,
        measurer: createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice }),
        partOf: () => partOfWorker(plan, worker, workers),
      });
    if (order === null) await Promise.all(Array.from({ length: workers }, (_, i) => work(i)));
    for (const worker of order ?? []) await work(worker);
    return filesBelow(folder);
  });
}

test('workers whose shares end within blocks write the same objects as a single worker', () =>
  inFolder(FILES, async (folder) => {
    const plan = await planIn(folder);
    const expected = await left(plan, 1, [0]);
    assert.is(Object.keys(expected).filter((key) => key.endsWith('.jsonl')).length, 57);
    assert.ok(Object.keys(expected).some((key) => key.endsWith('runs.csv')));
    assert.equal(await left(plan, 4, [2, 0, 3, 1]), expected);
    assert.equal(await left(plan, 7, null), expected);
    assert.equal(await left(plan, 100, null), expected);
  }));

test.run();
