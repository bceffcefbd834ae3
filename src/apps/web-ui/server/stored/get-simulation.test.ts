import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { memoryStorage, publishedObjects } from '../../../../analysis/results/storage.fixture.ts';
import { csvRecords, runsCsvKey } from '../../../../simulator/results/index.ts';
import { createDirectoryStorage, type Storage } from '../../../../storage/index.ts';
import { asStored, gossip, inFolder, KARATE } from '../../../cli/command.fixture.ts';
import { runsCsv } from '../../web/views/simulations/runs-csv.ts';
import { inResults, reader, runInto } from './reading.fixture.ts';

const SWEEP = { factor: [1.5, 3], favor: 'inside' };

const all = (folder: string) => ({ folder, graph: '', execution: 0 });

/** Parses a CSV text into records by column name. */
function recordsOf(text: string): Record<string, string>[] {
  const [header, ...records] = [...csvRecords(text)] as string[][];
  return records.map((record) =>
    Object.fromEntries(header.map((column, index) => [column, record[index]])),
  );
}

async function stored(storage: Storage, folder: string): Promise<string> {
  return new TextDecoder().decode((await storage.get(runsCsvKey(folder)))!);
}

for (const history of ['rounds', 'none'] as const) {
  test(`the downloaded CSV has all of runs.csv, with --history ${history}`, () =>
    inResults(async (storage) => {
      // Some runs do not converge, which tests that unknown cells stay empty.
      const spec = { ...SWEEP, maxRounds: 5 };
      const { plan } = await runInto(storage, 'weighted_factor', { spec, history });
      const client = reader(storage);
      const expected = await stored(storage, plan.folder);
      assert.match(expected, ',true,');
      assert.match(expected, ',false,');
      const downloaded = await runsCsv(client, [all(plan.folder)]);
      assert.is(asStored(downloaded, expected), expected);

      const second = { folder: plan.folder, graph: 'karate', execution: 2 };
      const lines = downloaded.split('\n');
      assert.is(
        await runsCsv(client, [second]),
        [lines[0], ...lines.slice(7)].join('\n'),
        'one execution',
      );
    }));
}

test('the CSV of several simulations has the columns of all', () =>
  inResults(async (storage) => {
    const folders: string[] = [];
    for (const spec of [SWEEP, { ...SWEEP, schedule: 'synchronous' }]) {
      folders.push((await runInto(storage, 'weighted_factor', { spec })).plan.folder);
    }
    const property = { simulationProperties: { note: 'first, "one"' } };
    folders.push((await runInto(storage, 'default', { spec: property })).plan.folder);
    const records = recordsOf(await runsCsv(reader(storage), folders.map(all)));
    const groups = Map.groupBy(records, ({ algorithm, schedule, factor, property_note }) =>
      [algorithm, schedule, factor, property_note].join(' '),
    );
    assert.equal(
      [...groups].map(([group, { length }]) => [group, length]),
      [
        ['weighted_factor ascending 1.5 none', 6],
        ['weighted_factor ascending 3.0 none', 6],
        ['weighted_factor synchronous 1.5 none', 6],
        ['weighted_factor synchronous 3.0 none', 6],
        ['default ascending 1.0 first, "one"', 6],
      ],
    );
  }));

test('the CSV of timed runs has the histogram of each run', () =>
  inResults(async (storage) => {
    const spec = { protocol: 'flood', items: 2, jitter: '20ms', randomInitialization: undefined };
    const { folder } = (await runInto(storage, 'default', { spec })).plan;
    const downloaded = await runsCsv(reader(storage), [all(folder)]);
    assert.is(downloaded, (await gossip('results', storage.describe(), '--format', 'csv')).stdout);
    assert.is(new Set(recordsOf(downloaded).map((run) => run.delivery_histogram)).size, 6);
  }));

test('the CSV of mixed simulations is that of gossip results', () =>
  inResults(async (storage) => {
    const folders: string[] = [];
    for (const [algorithm, spec] of [
      ['weighted_factor', { ...SWEEP, maxRounds: 5 }],
      ['default', { faults: { loss: 0.1, crash: { count: 2, at: 2 } }, maxRounds: 20 }],
      ['default_memory', { start: 'source', protocol: 'push', interest: { k: 2 } }],
    ] as const) {
      folders.push((await runInto(storage, algorithm, { spec })).plan.folder);
    }
    const { stdout } = await gossip('results', storage.describe(), '--format', 'csv');
    const downloaded = await runsCsv(reader(storage), folders.sort().map(all));
    assert.is(downloaded, stdout);
  }));

const NAMESAKES = `export default {
  summary: 'has parameters with the names of settings and outcomes',
  parameters: Object.fromEntries(['peak', 'beta', 'gamma'].map(
    (name) => [name, { type: 'number', description: name, default: 77 }],
  )),
  measures: [],
  weigh(view, parameters, out) { out.fill(1, 0, view.degree); },
};`;

test('the CSV tells the outcomes of epidemics and means from parameters of the same names', () =>
  inFolder({ 'namesakes.js': NAMESAKES }, async (strategies) => {
    const results = join(strategies, 'results');
    for (const flags of [
      ['--strategies', strategies, '--algorithm', 'namesakes'],
      ['--protocol', 'cascade', '--beta', '0.3'],
      ['--aggregate', 'mean'],
    ]) {
      await gossip('run', KARATE, '--repetitions', '2', '--results', results, ...flags);
    }
    const client = reader(createDirectoryStorage(results));
    const { simulations } = await client.listSimulations({});
    assert.is(simulations.length, 3);
    for (const { folder, algorithm } of simulations) {
      const { stdout } = await gossip('results', join(results, folder), '--format', 'csv');
      assert.is(await runsCsv(client, [all(folder)]), stdout);
      if (algorithm === 'namesakes')
        assert.equal((await client.listRuns({ folder })).runs[0].outcomes, {});
    }
  }));

test('timed runs download as gossip results exports them', async () => {
  for (const name of [
    'time-swim',
    'time-gossipsub',
    'time-mean',
    'time-selections',
    'live-flood',
  ]) {
    const path = fileURLToPath(
      new URL(`../../../../../testing/data/results/format-2/${name}`, import.meta.url),
    );
    const client = reader(createDirectoryStorage(path));
    const [{ folder }] = (await client.listSimulations({})).timed;
    const { stdout } = await gossip('results', `${path}/${folder}`, '--format', 'csv');
    assert.is(await runsCsv(client, [all(folder)]), stdout, name);
  }
});

test('runs of the published system have the known columns', async () => {
  const folder = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';
  const client = reader(memoryStorage(publishedObjects(folder)).storage);
  const records = recordsOf(await runsCsv(client, [all(folder)]));
  assert.is(records.length, 11);
  const { simulation, graph, run, exchanges, factor } = records[10];
  assert.equal([simulation, graph, run, exchanges], ['sim-wf', 'holme-n10', '11', '']);
  assert.match(factor, /^\d/);
});

test('the manifest of older results has the names of files, but not their paths', async () => {
  const results = new URL(
    '../../../../../testing/data/results/format-2/own-strategy',
    import.meta.url,
  );
  const storage = createDirectoryStorage(fileURLToPath(results));
  const [folder] = await Array.fromAsync(storage.folders(''));
  const { strategy } = JSON.parse((await reader(storage).getSimulation({ folder })).manifest);
  assert.is(strategy.file, 'quiet_first.ts');
});

test.run();
