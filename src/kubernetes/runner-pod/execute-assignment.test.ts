import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { gossip, inFolder } from '../../apps/cli/command.fixture.ts';
import { GossipError } from '../../base/errors/errors.ts';
import { simulationSpec } from '../../simulator/model/settings.ts';
import { createDirectoryStorage } from '../../storage/index.ts';
import {
  accepted,
  assertSame,
  comparable,
  dependencies,
  GRAPHS,
  runAtOnce,
  work,
} from './assignment.fixture.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { executeAssignment } from './execute-assignment.ts';
import { createProgressTracker } from './progress.ts';

const EXPECTED = await runAtOnce();
const RUNS = 20;

test('the expected files contain all objects of a simulation', () => {
  const paths = Object.keys(EXPECTED).join('\n');
  assert.is(paths.match(/_run\.json$/gm)?.length, RUNS);
  assert.is(paths.match(/_averaged_result\.json$/gm)?.length, 4);
  for (const one of [/^sim-[0-9a-f]{8}\/manifest\.json$/m, /^sim-[0-9a-f]{8}\/runs\.csv$/m]) {
    assert.match(paths, one);
  }
});

// With more workers than runs, one has nothing to do.
for (const workers of [1, 3, RUNS + 1]) {
  test(`${workers} workers, one after the other, write the files of gossip run`, () =>
    inFolder({}, async (folder) => {
      const simulated = [];
      for (let worker = 0; worker < workers; worker++) {
        simulated.push(await work(folder, workers, worker));
      }
      assertSame(comparable(folder), EXPECTED);
      assert.is(
        simulated.reduce((sum, { runs }) => sum + runs, 0),
        RUNS,
      );
      assert.equal(
        [...new Set(simulated.map((one) => one.folder))],
        [Object.keys(EXPECTED)[0].split('/')[0]],
      );
    }));

  test(`${workers} parallel workers write the files of gossip run`, () =>
    inFolder({}, async (folder) => {
      await Promise.all(
        Array.from({ length: workers }, (_, worker) => work(folder, workers, worker)),
      );
      assertSame(comparable(folder), EXPECTED);
    }));
}

test('another spelling of the algorithm writes the same files', () =>
  inFolder({}, async (folder) => {
    const assignment = await accepted({ algorithm: 'WeightedFactorMemory' });
    await executeAssignment(
      { ...assignment, play: { on: 'memory', workers: 1 } },
      dependencies(folder),
    );
    assertSame(comparable(folder), EXPECTED);
  }));

test('each worker reports how many runs of the whole simulation were cut off', () =>
  inFolder({}, async (folder) => {
    const faults = { crash: { count: 4, at: 1 } };
    const assignment = { ...(await accepted({ faults })), play: { on: 'memory', workers: 2 } };
    const simulated = await Promise.all(
      [0, 1].map((worker) => executeAssignment(assignment, dependencies(folder, { worker }))),
    );
    const table = comparable(folder)[`${simulated[0].folder}/runs.csv`];
    const cutOff = table.match(/,\d\d?,false,/g)!.length;
    assert.equal(
      simulated.map((one) => one.cutOff),
      [cutOff, cutOff],
    );
  }));

test('two workers write the same files of a running cluster as one', () =>
  inFolder({}, async (folder) => {
    const untold = { algorithm: 'untold', favor: undefined, factor: undefined };
    const running = await accepted({ ...untold, runningFor: 20, aggregate: 'mean' });
    for (const workers of [1, 2]) {
      const assignment = { ...running, play: { on: 'memory', workers } };
      const work = (_: unknown, worker: number) =>
        executeAssignment(assignment, dependencies(`${folder}/${workers}`, { worker }));
      await Promise.all(Array.from({ length: workers }, work));
    }
    const expected = comparable(`${folder}/1`);
    assert.match(Object.values(expected).join(), '"earlierRounds": 20');
    assertSame(comparable(`${folder}/2`), expected);
  }));

test('three workers write the same files of a simulation in time as one', () =>
  inFolder({}, async (folder) => {
    const inTime = await accepted({
      protocol: 'plumtree',
      items: 2,
      algorithm: 'default',
      favor: undefined,
      factor: undefined,
    });
    for (const workers of [1, 3]) {
      const assignment = { ...inTime, play: { on: 'memory', workers } };
      const play = (_: unknown, worker: number) =>
        executeAssignment(assignment, dependencies(`${folder}/${workers}`, { worker }));
      await Promise.all(Array.from({ length: workers }, play));
    }
    const expected = comparable(`${folder}/1`);
    assert.is(Object.keys(expected).filter((path) => /\.jsonl$|runs\.csv$/.test(path)).length, 11);
    assertSame(comparable(`${folder}/3`), expected);
  }));

test('finished runs stay when a worker is stopped', () =>
  inFolder({}, async (folder) => {
    const leaving = new AbortController();
    const progress = createProgressTracker();
    const update = (changes: Parameters<typeof progress.update>[0]) => {
      progress.update(changes);
      if (changes.runsDone === 2) leaving.abort('SIGTERM');
    };
    const left = { signal: leaving.signal, progress: { ...progress, update } };
    const reason = await work(folder, 1, 0, left).catch((error) => error);
    assert.is(reason, 'SIGTERM');
    const finished = Object.keys(comparable(folder)).filter((path) => path.endsWith('_run.json'));
    assert.ok(finished.length >= 2 && finished.length < RUNS, String(finished.length));
    await work(folder, 1, 0);
    assertSame(comparable(folder), EXPECTED);
  }));

const refused = async (folder: string, more: Partial<AssignmentDependencies>, graph?: object) => {
  const assignment = { ...(await accepted()), play: { on: 'memory', workers: 2 } as const };
  const graphs = assignment.graphs.map((one) => ({ ...one, ...graph }));
  const error = await executeAssignment(
    { ...assignment, graphs },
    dependencies(folder, more),
  ).catch((error) => error);
  assert.instance(error, GossipError);
  assert.is(error.code, 'input');
  assert.equal(comparable(folder), {});
  return error.message;
};

test('refuses an edited graph and an unknown worker before anything is written', () =>
  inFolder({}, async (folder) => {
    const edited = async (_: string, name: string) => {
      const graph = parse(GRAPHS[name]);
      if (name === 'ring') graph.spec.graphType = 'circle';
      return graph;
    };
    assert.match(
      await refused(folder, { readGraph: edited }),
      /^Graph lab\/ring was edited after the Simulation was accepted/,
    );
    const broken = async () => ({ ...parse(GRAPHS.ring), spec: {} });
    assert.match(await refused(folder, { readGraph: broken }), /^Graph lab\/ring: spec/);
    assert.match(await refused(folder, { worker: 2 }), /no worker 2: its worker count is 2/);
  }));

test('reads a graph with spec.source.object from the storage of the results', () =>
  inFolder({}, async (folder) => {
    const edges = 'graphs/the-ring.txt';
    const storage = createDirectoryStorage(folder);
    await storage.put(edges, '0 1\n1 2\n2 3\n3 0\n');
    const objectOf =
      (nodes: number, object = edges) =>
      async (_: string, name: string) => ({
        ...parse(GRAPHS[name]),
        spec: { source: { object, nodes }, graphType: 'cycle' },
      });
    const assignment = {
      ...(await accepted()),
      graphs: [{ name: 'ring', sha256: null }],
      play: { on: 'memory', workers: 1 } as const,
    };
    const play = (readGraph: AssignmentDependencies['readGraph']) =>
      executeAssignment(assignment, dependencies(folder, { readGraph }));
    const said = async (readGraph: AssignmentDependencies['readGraph']) =>
      (await play(readGraph).catch((error) => error)).message;
    assert.match(
      await said(objectOf(5)),
      /^Graph lab\/ring: spec\.source\.nodes is 5, .* 4 nodes$/,
    );
    assert.match(
      await said(objectOf(4, 'graphs/none.txt')),
      /^Graph lab\/ring: spec\.source\.object: .*\/graphs\/none\.txt does not exist$/,
    );
    await storage.put('graphs/bad.txt', '0 1\n1\n');
    assert.match(
      await said(objectOf(4, 'graphs/bad.txt')),
      `Graph lab/ring: ${folder}/graphs/bad.txt, line 2`,
    );
    const { folder: results, runs } = await play(objectOf(4));
    assert.is(runs, 10);
    const { [`${results}/manifest.json`]: manifest } = comparable(folder);
    const [graph] = JSON.parse(manifest).graphs;
    assert.equal([graph.name, graph.nodes, graph.edges], ['ring', 4, 4]);
  }));

test('a graph in parts gives the files of gossip run, from a resource and from an object', () =>
  inFolder({ 'g.txt': '0 1\n2 3\n3 5\n' }, async (folder) => {
    const metadata = { name: 'g' };
    const graphs = [
      { adjacencyList: ['0 1', '1', '2 3', '3 5', '5'] },
      { source: { object: 'g.txt', nodes: 5 } },
    ].map((spec) => ({ apiVersion: 'gossip.io/v1', kind: 'Graph', metadata, spec }));
    for (const connect of [undefined, 'edges']) {
      const local = `${folder}/local-${connect}`;
      const flags = [
        '--seed',
        '1',
        '--repetitions',
        '2',
        ...(connect ? ['--connect', connect] : []),
      ];
      await gossip('run', `${folder}/g.txt`, ...flags, '--results', local);
      const expected = comparable(local);
      const [, text] = Object.entries(expected).find(([path]) => path.endsWith('manifest.json'));
      const {
        simulation: name,
        graphs: [{ sha256 }],
      } = JSON.parse(text);
      for (const [index, graph] of graphs.entries()) {
        const results = `${folder}/cluster-${connect}-${index}`;
        await createDirectoryStorage(results).put('g.txt', '0 1\n2 3\n3 5\n');
        const assignment = {
          ...(await accepted()),
          simulation: { name, namespace: 'lab', uid: '1' },
          spec: simulationSpec.parse({
            graphSelector: { matchLabels: {} },
            seed: 1,
            repetitions: 2,
            redraw: 'run',
            connect,
          }),
          graphs: [{ name: 'g', sha256: index === 0 ? sha256 : null }],
          play: { on: 'memory', workers: 1 } as const,
        };
        await executeAssignment(
          assignment,
          dependencies(results, { readGraph: async () => graph }),
        );
        const { 'g.txt': _, ...files } = comparable(results);
        assertSame(files, expected);
      }
    }
  }));

test.run();
