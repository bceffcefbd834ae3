import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { GossipError } from '../../base/errors/errors.ts';
import {
  blockKey,
  blockObject,
  runObject,
  runsCsv,
  runsCsvKey,
} from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';
import { readRecords, readRows } from './rows.ts';
import { findSimulations, finishedRuns, type SimulationFilter } from './simulations.ts';
import { all, memoryStorage, ownObjects, publishedObjects } from './storage.fixture.ts';

const EVERYTHING: SimulationFilter = { folder: null, simulations: null, algorithms: null };
const PUBLISHED = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';

async function found(storage: Storage, wanted: Partial<SimulationFilter> = {}) {
  const problems: GossipError[] = [];
  const simulations = await all(
    findSimulations(storage, { ...EVERYTHING, ...wanted }, (problem) => problems.push(problem)),
  );
  return { simulations, problems: problems.map(({ message }) => message) };
}

async function rowsIn(storage: Storage, graphs: readonly string[] | null = null) {
  const { simulations } = await found(storage);
  const rows = [];
  for (const simulation of simulations) {
    rows.push(...(await all(readRows(storage, simulation, graphs))));
  }
  return rows;
}

test('reads a finished simulation only from its manifest and its runs.csv', async () => {
  const { folder, objects, rows } = ownObjects('own', ['a', 'b'], 12);
  const table = { [runsCsvKey(folder)]: runsCsv(rows) };
  const { storage, read } = memoryStorage({ ...objects, ...table });
  const { simulations } = await found(storage);
  const [{ manifest, ...simulation }] = simulations;
  assert.is(manifest!.simulation, 'own');
  assert.equal(simulation, {
    folder,
    name: 'own',
    id: folder.slice(4),
    algorithm: 'default',
    seed: 5,
    timestamp: '2026-11-23-01-02-03',
    graphs: ['a', 'b'],
    finished: 24,
    runs: 24,
    kind: 'finished',
    hasRunsCsv: true,
  });
  assert.equal(read, [`${folder}/manifest.json`]);
  assert.equal(await all(readRows(storage, simulations[0], null)), rows);
  assert.equal(read.slice(1), [runsCsvKey(folder)]);
  const onB = await all(readRows(storage, simulations[0], ['b', 'c']));
  assert.equal(onB, rows.slice(12));
});

test('reads an unfinished simulation from the objects of its finished runs, in the order of their numbers', async () => {
  const { folder, objects, rows } = ownObjects('own', ['b', 'a'], 30, 11);
  const { storage, read } = memoryStorage({ ...objects, [`${folder}/runs.csv-old`]: '' });
  const [simulation] = (await found(storage)).simulations;
  assert.equal([simulation.finished, simulation.runs, simulation.hasRunsCsv], [22, 60, false]);
  assert.equal(await all(readRows(storage, simulation, null)), rows);
  assert.is(read.filter((key) => key.endsWith('_summary.json')).length, 0);
});

test('reads results of the published system from their summaries, with an unknown seed', async () => {
  const { folder, objects, rows } = ownObjects('own', ['a'], 2);
  const { storage, read } = memoryStorage({ ...objects, ...publishedObjects(PUBLISHED) });
  const { simulations, problems } = await found(storage);
  assert.equal(problems, []);
  assert.equal(
    simulations.map((simulation) => simulation.folder),
    [folder, PUBLISHED],
  );
  assert.equal(simulations[1], {
    folder: PUBLISHED,
    name: 'sim-wf',
    id: PUBLISHED.slice(7),
    algorithm: 'weighted_factor',
    seed: null,
    timestamp: '2026-11-22-21-34-58',
    graphs: ['holme-n10'],
    finished: 11,
    runs: null,
    manifest: null,
    kind: 'summary',
    hasRunsCsv: false,
  });
  const read11 = await all(readRows(storage, simulations[1], null));
  assert.equal(
    read11.map(({ run }) => run),
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
  );
  assert.equal(read11[10], {
    simulation: 'sim-wf',
    graph: 'holme-n10',
    algorithm: 'weighted_factor',
    factor: 3,
    prior_partner_factor: null,
    weighting_param_a: null,
    execution: 1,
    run: 11,
    seed: null,
    num_rounds: 2,
    converged: true,
    value: null,
    exchanges: null,
    useful: null,
    t50: null,
    t90: null,
    t99: null,
    max_load: null,
  });
  assert.is(read.filter((key) => /history|gexf|averaged/.test(key)).length, 0);
  assert.is((await rowsIn(storage)).length, rows.length + 11);
});

test('reads our runs without a manifest from their own objects, not from the table of one runner', async () => {
  const { folder, objects, rows } = ownObjects('own', ['a', 'b'], 3);
  delete objects[`${folder}/manifest.json`];
  for (const key of Object.keys(objects)) {
    if (key.endsWith('_summary.json')) {
      objects[key] = '{"timestamp": "t", "num_rounds": 3, "algorithm": "default"}';
    }
  }
  const table = { [runsCsvKey(folder)]: runsCsv(rows.slice(0, 3)) };
  const { storage } = memoryStorage({ ...objects, ...table });
  const [simulation] = (await found(storage)).simulations;
  assert.equal([simulation.seed, simulation.finished, simulation.runs], [5, 6, null]);
  assert.equal(await rowsIn(storage), rows);
});

test('reads curves from the objects of runs even if runs.csv exists, and rows have no curves', async () => {
  const { folder, objects, rows } = ownObjects('own', ['a'], 2);
  const manifest = JSON.parse(objects[`${folder}/manifest.json`]);
  manifest.graphs[0].start = 'random';
  const records = rows.map((row, index) => ({ ...row, holding: [1, 2 + index] }));
  const { storage } = memoryStorage({
    [`${folder}/manifest.json`]: JSON.stringify({
      ...manifest,
      format: 2,
      rules: 1,
      runsPerBlock: 2,
    }),
    [blockKey({ folder, graph: 'a', first: 1, last: 2 })]: blockObject(records),
    [runsCsvKey(folder)]: runsCsv(rows),
  });
  const [simulation] = (await found(storage)).simulations;
  assert.equal(await all(readRecords(storage, simulation, 'a')), records);
  assert.equal(await all(readRows(storage, { ...simulation, hasRunsCsv: false }, null)), rows);
});

test('reads runs in the layout of the current manifest, and ignores those of an earlier one', async () => {
  const { folder, objects, rows } = ownObjects('own', ['a'], 5);
  const manifest = JSON.parse(objects[`${folder}/manifest.json`]);
  manifest.graphs[0].start = 'random';
  const block = (first: number, last: number) => ({
    [blockKey({ folder, graph: 'a', first, last })]: blockObject(rows.slice(first - 1, last)),
  });
  const blocks = { ...block(1, 3), ...block(4, 5) };
  const others = { ...block(1, 2), ...block(1, 5), ...block(6, 9_999_999_999) };
  for (const runsPerBlock of [null, 3]) {
    objects[`${folder}/manifest.json`] = JSON.stringify({
      ...manifest,
      format: 2,
      rules: 1,
      runsPerBlock,
    });
    const { storage } = memoryStorage({ ...objects, ...blocks, ...others });
    const [simulation] = (await found(storage)).simulations;
    assert.is(simulation.finished, 5);
    assert.equal(await rowsIn(storage), rows);
    assert.is((await all(finishedRuns(storage, simulation))).length, 5);
  }
  const { storage } = memoryStorage(blocks);
  assert.match((await found(storage)).problems.join(), `memory/${folder} has runs, but their`);
});

test('reads only the simulations that match the names, algorithms and folder', async () => {
  const { storage, read } = memoryStorage({
    ...ownObjects('own', ['a'], 1).objects,
    ...ownObjects('own-2', ['a'], 1).objects,
    ...publishedObjects(PUBLISHED),
    'other/thing/x': 'x',
    file: 'x',
  });
  const names = async (wanted: Partial<SimulationFilter>) =>
    (await found(storage, wanted)).simulations.map(({ name }) => name).sort();
  assert.equal(await names({}), ['own', 'own-2', 'sim-wf']);
  assert.equal(await names({ simulations: ['own'] }), ['own']);
  assert.equal(await names({ simulations: [PUBLISHED, 'own-2'] }), ['own-2', 'sim-wf']);
  assert.equal(await names({ algorithms: ['weighted_factor'] }), ['sim-wf']);
  assert.equal(await names({ folder: PUBLISHED }), ['sim-wf']);
  read.length = 0;
  assert.equal(await names({ simulations: ['sim-wf'] }), ['sim-wf']);
  assert.ok(
    read.every((key) => key.startsWith('sim-wf-')),
    `${read}`,
  );
});

test('reports invalid simulations and lists the others', async () => {
  const { storage } = memoryStorage({
    ...ownObjects('own', ['a'], 1).objects,
    'bad-1/manifest.json': '{"format": 1}',
    'bad-2/g/bad_summary.json': '{"timestamp": "t", "num_rounds": -1}',
  });
  const { simulations, problems } = await found(storage);
  assert.equal(
    simulations.map(({ name }) => name),
    ['own'],
  );
  assert.is(problems.length, 2);
  assert.match(problems[0], 'memory/bad-1/manifest.json');
  assert.match(problems[1], /memory\/bad-2\/g\/bad_summary\.json .*num_rounds/);
});

test('rejects a table that does not match its manifest, and an invalid run object', async () => {
  const { folder, objects, rows } = ownObjects('own', ['a'], 3);
  const refused = async (more: Record<string, string>, ...words: string[]) => {
    const { storage } = memoryStorage({ ...objects, ...more });
    const error = await rowsIn(storage).then(
      () => assert.unreachable(),
      (error) => error,
    );
    assert.is(error.code, 'input');
    for (const word of words) assert.match(error.message, word);
  };
  const csv = runsCsvKey(folder);
  await refused({ [csv]: runsCsv(rows.slice(1)) }, `${csv}, line 2`, 'run 1 ', 'run 2 ');
  await refused({ [csv]: runsCsv(rows.slice(0, 2)) }, `${csv}, line 4`, 'missing', 'run 3 ');
  await refused({ [csv]: runsCsv([...rows, rows[2]]) }, `${csv}, line 5`, 'more runs');
  await refused({ [csv]: runsCsv(rows).replace('seed', 'sed') }, `${csv}, line 1`);
  await refused({ [`${folder}/_gossip/a/run-2/own_run.json`]: '{}' }, 'run-2/own_run.json');
  const another = { [`${folder}/_gossip/a/run-2/own_run.json`]: runObject(rows[2]) };
  await refused(another, 'expected run 2 of execution 1 on a, found run 3 ');
});

test.run();
