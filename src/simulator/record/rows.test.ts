import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { accepted, dependencies } from '../../kubernetes/runner-pod/assignment.fixture.ts';
import { executeAssignment } from '../../kubernetes/runner-pod/execute-assignment.ts';
import { readAssignedGraphs } from '../../kubernetes/runner-pod/graphs.ts';
import { createDirectoryStorage } from '../../storage/index.ts';
import { parseManifest } from '../manifests/manifest.ts';
import { planOn } from '../plan/plan.ts';
import { manifestKey, type RunRow, runKey } from '../results/index.ts';
import { runPlaceAt } from './recorded-execution.ts';
import { readStoredRows } from './recorder.ts';
import { coarseToFine, writeSharedObjects } from './rows.ts';

test('looks up all rows, first those that are far apart', () => {
  fc.assert(
    fc.property(fc.nat(1000), fc.nat(300), (first, size) => {
      const places = [...coarseToFine({ first, end: first + size })];
      assert.equal(
        places.toSorted((a, b) => a - b),
        Array.from({ length: size }, (_, index) => first + index),
      );
      // The first places include one in every quarter.
      const soon = places.slice(0, 8);
      for (let begin = 0; size >= 16 && begin + size / 4 <= size; begin += size / 8) {
        const from = first + Math.floor(begin);
        assert.ok(soon.some((place) => place >= from && place <= from + Math.ceil(size / 4)));
      }
    }),
    { seed: 1 },
  );
});

test('a worker that is not the last one stops looking early', () =>
  inFolder({}, async (folder) => {
    const storage = createDirectoryStorage(folder);
    const assignment = {
      ...(await accepted({ repetitions: 100, redraw: 'graph' })),
      play: { on: 'memory', workers: 1 } as const,
    };
    const around = dependencies(folder);
    await executeAssignment(assignment, around);
    const { spec } = assignment;
    const graphs = await readAssignedGraphs(assignment, around.readGraph, storage);
    const source = { name: 'sim', spec, place: 'a test' };
    const plan = await planOn(source, graphs, around.strategies, spec.seed);
    const manifest = parseManifest((await storage.get(manifestKey(plan.folder)))!, 'a manifest');
    // There are four parts of a hundred runs each, and the last one is not finished.
    for (let place = 300; place < 400; place++) {
      await storage.remove(runKey(runPlaceAt(plan, place)));
    }
    let inspected = 0;
    const get = (key: string) => {
      inspected++;
      return storage.get(key);
    };
    const rows: RunRow[] = [];
    for (let place = 100; place < 200; place++) {
      rows[place] = (await readStoredRows(storage, runPlaceAt(plan, place), null))[0];
    }
    await writeSharedObjects(plan, manifest, { first: 100, end: 200 }, rows, { ...storage, get });
    assert.ok(inspected > 0 && inspected <= 2 * 16, String(inspected));
  }));

test.run();
