import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inResults, karate } from '../../apps/web-ui/server/stored/reading.fixture.ts';
import { createMeasurer, runSimulations } from '../index.ts';
import { simulationSpec } from '../model/settings.ts';
import { planOne } from '../plan/plan.fixture.ts';
import { openStrategies } from '../plugins/index.ts';

test('timed runs count as progress while they wait to be stored', () =>
  inResults(async (storage) => {
    const spec = simulationSpec.parse({
      graphSelector: { matchLabels: {} },
      algorithm: 'default',
      latency: '10ms',
      repetitions: 3,
    });
    const simulation = { name: 'club', place: 'the test', spec };
    const plan = await planOne(simulation, [await karate()], openStrategies(), 7);
    const notice = () => {};
    const reported: number[] = [];
    // Hold back the writes until all runs are reported, or the first run may be stored before the last one ends.
    const released = Promise.withResolvers<void>();
    const deadline = setTimeout(released.resolve, 30_000);
    const put: typeof storage.put = async (...given) => {
      if (reported.length > 0) await released.promise;
      return storage.put(...given);
    };
    await runSimulations([plan], {
      storage: { ...storage, put },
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
      onProgress(runs) {
        reported.push(runs);
        if (runs === 3) released.resolve();
      },
    }).finally(() => clearTimeout(deadline));
    assert.equal([Math.max(...reported), reported.at(-1)], [3, 0]);
  }));

test.run();
