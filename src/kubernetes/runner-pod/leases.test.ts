import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { graphYaml, inFolder } from '../../apps/cli/command.fixture.ts';
import { GossipError } from '../../base/errors/errors.ts';
import { partOfWorker } from '../../simulator/plan/part.ts';
import { planOn } from '../../simulator/plan/plan.ts';
import { createMeasurer } from '../../simulator/run/measures.ts';
import { runSimulations } from '../../simulator/run/run.ts';
import { createDirectoryStorage, type Storage } from '../../storage/index.ts';
import {
  accepted,
  assertSame,
  comparable,
  dependencies,
  runAtOnce,
  work,
} from './assignment.fixture.ts';
import { executeAssignment } from './execute-assignment.ts';
import { readAssignedGraphs } from './graphs.ts';
import { createProgressTracker } from './progress.ts';

const EXPECTED = await runAtOnce();
const RUNS = 20;

/** Creates a storage that calls `strike` before one operation of a worker and before all later ones. */
function struckAfter(operations: number, storage: Storage, strike: () => Promise<void>): Storage {
  let left = operations;
  const pass = async () => {
    if (left-- <= 0) await strike();
  };
  return {
    ...storage,
    put: async (...args) => pass().then(() => storage.put(...args)),
    get: async (key) => pass().then(() => storage.get(key)),
    remove: async (key) => pass().then(() => storage.remove(key)),
    async *list(prefix) {
      await pass();
      yield* storage.list(prefix);
    },
  };
}

/**
 * A worker that shares these runs makes about 60 operations. These moments are before the first, between them, and
 * after the last.
 */
const MOMENTS = [0, 1, 4, 16, 32, 99];
const PATIENCE = { patience: 100 };

for (const moment of MOMENTS) {
  test(`four workers, one killed after ${moment} operations and one stopped, write the files of gossip run`, () =>
    inFolder({}, async (folder) => {
      const woken = Promise.withResolvers<void>();
      const struck = (worker: number, strike: () => Promise<void>) => {
        const storage = struckAfter(moment, createDirectoryStorage(folder), strike);
        return work(folder, 4, worker, { ...PATIENCE, storage });
      };
      const killed = struck(1, () => Promise.reject(new GossipError('failed', 'killed')));
      const stopped = struck(2, () => woken.promise);
      await Promise.all([
        killed.catch(() => {}),
        ...[0, 3].map((worker) => work(folder, 4, worker, PATIENCE)),
      ]);
      assertSame(comparable(folder), EXPECTED);
      // The stopped worker continues after the end, and the killed one is replaced.
      woken.resolve();
      assert.is((await stopped).runs, 5);
      const progress = createProgressTracker();
      await work(folder, 4, 1, { ...PATIENCE, progress });
      assertSame(comparable(folder), EXPECTED);
      const { phase, runs, runsDone, runsKnown } = progress.now();
      assert.equal([phase, runs, runsDone, runsKnown], ['playing', 5, 5, RUNS]);
    }));
}

test('a worker that resumes after the results were deleted stops running', () =>
  inFolder({}, async (folder) => {
    const woken = Promise.withResolvers<void>();
    const directory = createDirectoryStorage(folder);
    const storage = struckAfter(20, directory, () => woken.promise);
    const stopped = work(folder, 2, 1, { ...PATIENCE, storage });
    await work(folder, 2, 0, PATIENCE);
    for await (const key of directory.list('')) await directory.remove(key);
    woken.resolve();
    const error = await stopped.catch((error) => error);
    assert.match(error.message, /were deleted while the simulation was running$/);
    const runs = Object.keys(comparable(folder)).filter((path) => path.endsWith('_run.json'));
    // Only the runs in progress were finished.
    assert.ok(runs.length < RUNS / 2, String(runs));
  }));

test('workers write the same blocks, whichever of them executes a run', async () => {
  const nodes = 10_001;
  const lines = Array.from({ length: nodes }, (_, node) =>
    [0, 1, 10, 100, 1000].map((step) => (node + step) % nodes).join(' '),
  );
  const assignment = {
    ...(await accepted({
      algorithm: 'default',
      factor: undefined,
      favor: undefined,
      repetitions: 70,
    })),
    graphs: [{ name: 'large', sha256: null }],
  };
  const large = parse(graphYaml('large', lines));
  const readGraph = async () => large;
  const runBy = (workers: number) =>
    inFolder({}, async (folder) => {
      const play = { on: 'memory', workers } as const;
      const strike = () => Promise.reject(new GossipError('failed', 'killed'));
      const directory = createDirectoryStorage(folder);
      const worked = Array.from({ length: workers }, (_, worker) => {
        const storage = worker === 1 ? struckAfter(20, directory, strike) : directory;
        const more = { ...PATIENCE, worker, storage, readGraph };
        return executeAssignment({ ...assignment, play }, dependencies(folder, more)).catch(
          (error) => error.message,
        );
      });
      assert.is((await Promise.all(worked))[1], workers === 1 ? undefined : 'killed');
      return comparable(folder);
    });
  const expected = await runBy(1);
  assert.is(Object.keys(expected).filter((path) => /runs-\d+-\d+\.jsonl$/.test(path)).length, 35);
  assertSame(await runBy(3), expected);
});

test('shares runs with a worker of an earlier version, which only executes its own share', () =>
  inFolder({}, async (folder) => {
    const assignment = { ...(await accepted()), play: { on: 'memory', workers: 3 } as const };
    const around = dependencies(folder);
    const graphs = await readAssignedGraphs(assignment, around.readGraph, around.storage);
    const { spec, timestamp } = assignment;
    const source = { name: 'sim', spec: { ...spec, redraw: 'run' }, place: 'a test' };
    const plan = await planOn(source, graphs, around.strategies, spec.seed);
    const { signal, notice, storage } = around;
    const earlier = runSimulations([plan], {
      storage,
      signal,
      notice,
      timestamp,
      jobs: 1,
      processes: null,
      history: null,
      sample: null,
      measurer: createMeasurer({ jobs: 1, exact: true, sample: null, signal, notice }),
      onRun() {},
      partOf: () => partOfWorker(plan, 1, 3),
    });
    await Promise.all([earlier, ...[0, 2].map((worker) => work(folder, 3, worker, PATIENCE))]);
    assertSame(comparable(folder), EXPECTED);
  }));

test.run();
