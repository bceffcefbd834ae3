import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { publishedObjects } from '../../../analysis/results/storage.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import {
  asStored,
  commandLine,
  filesBelow,
  gossip,
  inFolder,
  KARATE,
  startGossip,
} from '../command.fixture.ts';

const PUBLISHED = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';

async function said(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

/** A results folder with two of our simulations and one of the published system. */
async function inResults(use: (results: string, folder: string) => Promise<void>): Promise<void> {
  await inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const args = ['--algorithm', 'default,default_memory', '--repetitions', '3', '--seed', '5'];
    await said('run', KARATE, ...args, '--results', results);
    for (const [key, text] of Object.entries(publishedObjects(PUBLISHED, 2))) {
      mkdirSync(dirname(join(results, key)), { recursive: true });
      writeFileSync(join(results, key), text);
    }
    await use(results, folder);
  });
}

test('lists timed simulations by their protocol', () =>
  inResults(async (results) => {
    const timed = ['--nodes', '5', '--latency', '5ms', '--protocol', 'flood,push-pull'];
    await said('run', ...timed, '--repetitions', '1', '--seed', '1', '--results', results);
    const text = await said('results', results);
    assert.match(text, /^simulation +id +algorithm or protocol /);
    assert.match(text, /^5-nodes-flood-default +\w+ +flood /m);
    assert.match(text, /^5-nodes-push-pull-default +\w+ +push-pull /m);
    assert.match(text, /^karate-default +\w+ +default /m);
    const runs = await said('results', results, '--format', 'table');
    assert.match(runs, /^5-nodes-flood-default +5-nodes +flood /m);
    assert.match(runs, /^5-nodes-push-pull-default +5-nodes +push-pull /m);
  }));

test('lists all or selected simulations, including those of the published system', () =>
  inResults(async (results) => {
    const lines = (text: string) =>
      text
        .trimEnd()
        .split('\n')
        .map((line) => line.split(/ {2,}/));
    const [head, , ...rows] = lines(await said('results', results));
    assert.equal(head, ['simulation', 'id', 'algorithm', 'graphs', 'runs', 'seed', 'when']);
    const [own, memory, published] = rows;
    assert.equal(
      [rows.length, own[0], own[3], own[4], own[5]],
      [3, 'karate-default', 'karate', '3 of 3', '5'],
    );
    assert.match(own[6], /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/);
    assert.equal(published, [
      'sim-wf',
      PUBLISHED.slice(7),
      'weighted_factor',
      'holme-n10',
      '2 of ?',
      'unknown',
      '2026-11-22 21:34:58',
    ]);
    const folder = join(results, `${memory[0]}-${memory[1]}`);
    assert.equal(lines(await said('results', folder)).slice(2), [memory]);
    assert.equal(lines(await said('results', results, '--algorithm', 'default')).slice(2), [own]);
  }));

test('prints or writes all runs as one table, CSV or JSON', () =>
  inResults(async (results, folder) => {
    const csv = await said('results', results, '--format', 'csv');
    const [header, ...rows] = csv.trimEnd().split('\n');
    const tables = Object.entries(filesBelow(results)).filter(([path]) =>
      path.endsWith('runs.csv'),
    );
    const own = tables.flatMap(([, text]) => text.trimEnd().split('\n').slice(1));
    const stored = [tables[0][1].split('\n')[0], ...own].join('\n');
    assert.is(asStored([header, ...rows.slice(0, own.length)].join('\n'), stored), stored);
    const rest =
      'true,,,,,,,,unknown,unknown,-1,-1,unknown,none,ascending,minimum,unknown,none,unknown,-1,-1,-1,-1,' +
      ',0,0,1,0,never lost,none,none,0,push-pull,1,louvain,0,1';
    assert.equal(rows.slice(own.length), [
      `sim-wf,holme-n10,weighted_factor,3.0,1.0,1.0,1,1,-1,2,${rest}`,
      `sim-wf,holme-n10,weighted_factor,3.0,1.0,1.0,1,2,-1,2,${rest}`,
    ]);
    const json = JSON.parse(await said('results', results, '--format', 'json'));
    assert.equal(
      json.map((row: object) => Object.keys(row).join()),
      rows.map(() => header),
    );
    assert.equal([json[0].seed, json.at(-1).seed, json.at(-1).factor], [5, null, 3]);
    assert.equal([json[0].factor, json[0].protocol, json[0].loss], [null, 'push-pull', 0]);
    const table = await said('results', results, '--format', 'table');
    assert.match(table, /^sim-wf .* unknown .* yes( +-){7}/m);

    const file = join(folder, 'runs.csv');
    await said('results', results, '--format', 'csv', '--output', file);
    assert.is(readFileSync(file, 'utf8'), csv);
    const parquet = join(folder, 'runs.parquet');
    await said('results', results, '--format', 'parquet', '--output', parquet);
    assert.is(readFileSync(parquet).toString('latin1', 0, 4), 'PAR1');
    assert.equal(
      Object.keys(filesBelow(folder)).filter((path) => path.endsWith('.tmp')),
      [],
    );

    const choice = ['--format', 'csv', '--simulation', 'sim-wf', '--simulation', 'x'];
    const chosen = await gossip('results', results, ...choice);
    assert.is(chosen.stdout.split('\n').length, 4);
    assert.is(chosen.stderr, 'gossip: --simulation: nothing matches x\n');
    const onKarate = await said('results', results, '--format', 'csv', '--graph', 'karate');
    assert.equal(onKarate.trimEnd().split('\n').slice(1), rows.slice(0, own.length));
  }));

test('--with-measures adds measures of graphs to the runs', () =>
  inResults(async (results) => {
    const measured = ['--with-measures', 'density,diameter'];
    const text = await said('results', results, '--format', 'csv', ...measured);
    // They follow the columns of the stored tables.
    const place = text.split(',').indexOf('betweenness_sample') + 1;
    const ends = text
      .trimEnd()
      .split('\n')
      .map((line) => line.split(',').slice(place, place + 2));
    // The karate club has 78 edges and 34 nodes. Published runs do not describe their graph.
    const karate = [String(78 / (17 * 33)), '5'];
    assert.equal(ends, [
      ['density', 'diameter'],
      ...new Array(6).fill(karate),
      ...new Array(2).fill(['', '']),
    ]);
    const measures = fileURLToPath(new URL('../../../../examples/measures', import.meta.url));
    const own = ['--with-measures', 'leafShare', '--measures', measures];
    const beside = await said('results', results, '--format', 'csv', ...own);
    assert.match(beside, /,leafShare,.*\n.*,-1,0\.0294\d+,/);
    const { code, stderr } = await gossip('results', results, '--with-measures', 'density');
    assert.is(code, 2);
    assert.match(stderr, /--with-measures requires --format/);
  }));

test('--with-measures prints notices of measures, and adds each measure once', () =>
  inFolder({}, async (folder) => {
    const ring = join(folder, 'ring.yaml');
    const results = join(folder, 'results');
    await said('generate', 'ring', '--node-count', '6', '--output', ring);
    await said('run', ring, '--repetitions', '2', '--results', results);
    const measured = ['--format', 'csv', '--with-measures', 'assortativity,assortativity'];
    const { stdout, stderr } = await gossip('results', results, ...measured);
    assert.is(stdout.split('\n')[0].match(/assortativity/g)?.length, 1);
    assert.match(
      stderr,
      /^gossip: ring-6: assortativity is undefined, because all nodes with edges have the same degree\n$/,
    );
  }));

test('escapes control characters in messages about a damaged table', () =>
  inResults(async (results) => {
    const [path, text] = Object.entries(filesBelow(results)).find(([key]) =>
      /runs\.csv$/.test(key),
    )!;
    writeFileSync(join(results, path), text.replace(',karate,', ',\u001b[2J,'));
    const { code, stderr } = await gossip('results', results, '--format', 'csv');
    assert.is(code, 2);
    assert.match(stderr, 'found run 1 of execution 1 on \\u001b[2J');
  }));

test('stops without an error when the reader closes the output', () =>
  inResults(async (results) => {
    const { child, ended } = startGossip('results', results, '--format', 'csv');
    child.stdout!.destroy();
    const { code, stderr } = await ended;
    assert.equal([code, stderr], [0, '']);
  }));

test('reports missing results and missing arguments', () =>
  inResults(async (results, folder) => {
    const refused = async (args: string[], ...words: (string | RegExp)[]) => {
      const { code, stdout, stderr } = await gossip('results', ...args);
      assert.is(code, 2, stderr);
      assert.is(stdout, '');
      for (const word of words) assert.match(stderr, word);
    };
    for (const format of [[], ['--format', 'csv']]) {
      await refused([join(folder, 'none'), ...format], 'there is no simulation in', 'none');
      await refused([results, '--simulation', 'foo', ...format], 'there is no simulation foo in');
      await refused([results, '--graph', 'KARATE', ...format], 'no simulation on the graph KARATE');
    }
    await refused([results, '--format', 'parquet'], '--output');
    await refused([results, '--format', 'xml'], 'table, csv, json, parquet');
    await refused(['export', results], 'there are 3 simulations', 'karate-default-');
    await refused(['export', results, 'foo'], 'there is no simulation foo');
    const output = ['--output', join(folder, 'no/x')];
    await refused(['export', results, 'sim-wf', ...output], 'x: there is no folder', 'no;');
    await refused([results, '--format', 'csv', ...output], 'x: there is no folder', 'no;');
    await refused([results, ...output], '--output requires --format');
    await refused(['import', join(folder, 'none')], 'there is no such file');
    await refused(['s3://x'], 's3://x');
  }));

test('prints the other simulations if one cannot be read, and exits with 1', () =>
  inResults(async (results) => {
    mkdirSync(join(results, 'bad-1'));
    writeFileSync(join(results, 'bad-1/manifest.json'), '{}');
    for (const format of [[], ['--format', 'csv']]) {
      const { code, stdout, stderr } = await gossip('results', results, ...format);
      assert.is(code, 1);
      assert.match(stderr, /skipped: .*bad-1\/manifest\.json/);
      assert.match(stdout, 'sim-wf');
    }
  }));

test('exports a simulation to one file and imports it unchanged', () =>
  inResults(async (results, folder) => {
    const there = join(folder, 'there');
    for (const name of ['karate-default', PUBLISHED]) {
      const file = join(folder, `${name}.tgz`);
      await said('results', 'export', results, name, '--output', file);
      assert.match(await said('results', 'import', file, '--results', there), 'objects written');
      assert.match(
        await said('results', 'import', file, '--results', there),
        ': 0 objects written',
      );
    }
    const expected = Object.entries(filesBelow(results)).filter(
      ([path]) => !path.startsWith('karate-default-memory'),
    );
    assert.equal(Object.entries(filesBelow(there)), expected);
    // An import adds missing objects, but does not replace different ones.
    const run = Object.keys(filesBelow(there)).find((path) => /run-2.*_run\.json/.test(path))!;
    rmSync(join(there, run));
    const file = join(folder, 'karate-default.tgz');
    assert.match(await said('results', 'import', file, '--results', there), ': 1 object written');
    writeFileSync(join(there, run), 'mine');
    const { code, stderr } = await gossip('results', 'import', file, '--results', there);
    assert.is(code, 2);
    assert.match(stderr, 'differs');
    assert.is(filesBelow(there)[run], 'mine');
    assert.is((await gossip('results', 'import', file, '--max-size', '0.00001')).code, 2);
  }));

slow(test)('exports a simulation to a pipe, and ignores that the reader closes it', () =>
  inResults(async (results, folder) => {
    const args = ['results', 'export', results, 'karate-default', '--output'];
    const file = join(folder, 'a.tgz');
    const piped = spawnSync(...commandLine(...args, '-'), { encoding: 'buffer' });
    assert.is(piped.status, 0, piped.stderr.toString());
    writeFileSync(file, piped.stdout);
    const there = join(folder, 'there');
    assert.match(await said('results', 'import', file, '--results', there), 'objects written');
    const of = (where: string) =>
      Object.entries(filesBelow(where)).filter(([path]) =>
        /^karate-default-[0-9a-f]{8}\//.test(path),
      );
    assert.equal(of(there), of(results));
    const { child, ended } = startGossip(...args, '-');
    child.stdout!.destroy();
    const { code, stderr } = await ended;
    assert.equal([code, stderr], [0, '']);
  }),
);

test.run();
