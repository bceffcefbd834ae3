import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inResults, karate } from '../../apps/page/server/stored/reading.fixture.ts';
import { createMeasurer, runSimulations } from '../index.ts';
import { planSimulation, simulationSpec } from '../plan/index.ts';
import { openStrategies } from '../plugins/index.ts';

test('runs in time count as progress while they wait for their block to be stored', () =>
  inResults(async (storage) => {
    const spec = simulationSpec.parse({
      graphSelector: { matchLabels: {} },
      algorithm: 'default',
      latency: '10ms',
      repetitions: 3,
    });
    const simulation = { name: 'club', place: 'the test', spec };
    const plan = await planSimulation(simulation, [await karate()], openStrategies(), 7);
    const notice = () => {};
    const reported: number[] = [];
    await runSimulations([plan], {
      storage,
      notice,
      jobs: 1,
      processes: null,
      history: null,
      sample: null,
      manifests: [],
      measurer: createMeasurer({ jobs: 1, exact: true, sample: null, notice }),
      timestamp: '2026-01-01-00-00-00',
      signal: new AbortController().signal,
      onRun() {},
      onProgress: (runs) => reported.push(runs),
    });
    assert.equal([Math.max(...reported), reported.at(-1)], [3, 0]);
  }));

test.run();
