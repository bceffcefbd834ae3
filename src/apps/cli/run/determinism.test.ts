import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { randomRegular } from '../../../graph/generators/index.ts';
import { adjacencyLines } from '../../../graph/index.ts';
import { RUN_COLUMNS } from '../../../simulator/results/index.ts';
import {
  edgeList,
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  KARATE,
  timeless,
} from '../command.fixture.ts';

const ALGORITHMS = 'default,weighted_factor_memory,hub_score_weighted_complex_memory';
const SEEDED = ['--seed', '7', '--repetitions', '3', '--algorithm', ALGORITHMS];

/** Runs a command that must succeed. Returns its output and all files in the results folder. */
async function simulate(results: string, ...args: string[]) {
  const { code, stdout, stderr } = await gossip('run', ...args, '--results', results);
  assert.is(code, 0, stderr);
  return { stdout, stderr, files: filesBelow(results) };
}

/** Compares all files. A failure prints only the paths that differ. */
function assertSame(a: Record<string, string>, b: Record<string, string>): void {
  assert.equal(Object.keys(a), Object.keys(b));
  const different = Object.keys(a).filter((path) => a[path] !== b[path]);
  assert.equal(different, []);
}

/** Rows of runs.csv without the columns that name and describe the simulation. */
function rowsOf(csv: string): string[] {
  const rows = csv.trim().split('\n').slice(1);
  return rows.map((row) => row.split(',').slice(2, RUN_COLUMNS.length).join(','));
}

function histories(files: Record<string, string>): string[] {
  return Object.keys(files)
    .filter((path) => path.endsWith('_node_value_history.json'))
    .map((path) => files[path]);
}

test('writes the same files when a command is repeated', () =>
  inFolder({}, async (folder) => {
    const one = join(folder, '1');
    const two = join(folder, '2');
    const first = await simulate(one, KARATE, ...SEEDED, '--format', 'json');
    const second = await simulate(two, KARATE, ...SEEDED, '--format', 'json');
    assert.ok(Object.keys(first.files).length > 30);
    assertSame(timeless(first.files), timeless(second.files));
    assert.is(first.stdout, second.stdout);
  }));

test('writes other runs for another seed, and keeps the first ones', () =>
  inFolder({}, async (folder) => {
    const first = await simulate(folder, KARATE, '--seed', '7', '--repetitions', '3');
    const second = await simulate(folder, KARATE, '--seed', '8', '--repetitions', '3');
    for (const [path, text] of Object.entries(first.files)) assert.is(second.files[path], text);
    assert.is(Object.keys(second.files).length, 2 * Object.keys(first.files).length);
    const histories = new Set(
      Object.entries(second.files)
        .filter(([path]) => path.endsWith('_history.json'))
        .map(([, text]) => text),
    );
    assert.is(histories.size, 6);
  }));

test('a graph gives the same runs alone and in a series', () =>
  inFolder({ 'tail.yaml': graphYaml('tail', ['0 1 2', '1 2', '2 3', '3']) }, async (folder) => {
    const alone = await simulate(join(folder, '1'), KARATE, ...SEEDED, '--format', 'csv');
    const series = await simulate(
      join(folder, '2'),
      join(folder, 'tail.yaml'),
      KARATE,
      ...SEEDED,
      '--format',
      'csv',
    );
    const karate = series.stdout.split('\n').filter((row) => row.includes(',karate,'));
    assert.is(karate.length, 9);
    assert.equal(rowsOf(`header\n${karate.join('\n')}`), rowsOf(alone.stdout));
    const inSeries = Object.entries(series.files).filter(([path]) => path.includes('/karate/'));
    assert.equal(histories(Object.fromEntries(inSeries)), histories(alone.files));
  }));

test('a graph gives the same runs from YAML and from an edge list', () => {
  const graph = randomRegular(60, 4, sequence(deriveKey([2])));
  const files = {
    'graph.yaml': graphYaml('yaml', adjacencyLines(graph)),
    'graph.txt': edgeList(graph),
  };
  return inFolder(files, async (folder) => {
    const csv = [...SEEDED, '--format', 'csv'];
    const yaml = await simulate(join(folder, '1'), join(folder, 'graph.yaml'), ...csv);
    const list = await simulate(join(folder, '2'), join(folder, 'graph.txt'), ...csv);
    assert.is(rowsOf(yaml.stdout).length, 9);
    assert.equal(rowsOf(yaml.stdout), rowsOf(list.stdout));
    assert.equal(histories(yaml.files), histories(list.files));
  });
});

test('restores missing objects of a finished simulation with the same bytes', () =>
  inFolder({}, async (folder) => {
    const { files } = await simulate(folder, KARATE, ...SEEDED);
    const lost = Object.keys(files).filter((path) =>
      /run-2|runs\.csv|averaged|manifest/.test(path),
    );
    assert.ok(lost.length > 9);
    for (const path of lost.filter((path) => !path.endsWith('manifest.json')))
      rmSync(join(folder, path));
    const again = await simulate(folder, KARATE, ...SEEDED);
    assertSame(again.files, files);
    assert.match(again.stderr, '6 of 9 runs, which were already finished');
  }));

test('does not repeat a finished simulation, even with another --history', () =>
  inFolder({}, async (folder) => {
    const first = await simulate(folder, KARATE, '--seed', '7', '--repetitions', '2');
    const again = await simulate(
      folder,
      KARATE,
      '--seed',
      '7',
      '--repetitions',
      '2',
      '--history',
      'none',
    );
    assertSame(again.files, first.files);
    assert.is(again.stdout, first.stdout);
    assert.match(again.stderr, '2 of 2 runs, which were already finished');
    assert.match(again.stderr, 'started with --history rounds');
  }));

test('rejects a results folder with a different manifest', () =>
  inFolder({}, async (folder) => {
    const { files } = await simulate(folder, KARATE, '--seed', '7', '--repetitions', '2');
    const manifest = Object.keys(files).find((path) => path.endsWith('manifest.json'))!;
    writeFileSync(join(folder, manifest), files[manifest].replace('"edges": 78', '"edges": 77'));
    const { code, stderr } = await gossip(
      'run',
      KARATE,
      '--seed',
      '7',
      '--repetitions',
      '2',
      '--results',
      folder,
    );
    assert.is(code, 2);
    assert.match(stderr, 'holds results of another simulation');
    writeFileSync(join(folder, manifest), '{');
    const broken = await gossip(
      'run',
      KARATE,
      '--seed',
      '7',
      '--repetitions',
      '2',
      '--results',
      folder,
    );
    assert.is(broken.code, 2);
    assert.match(broken.stderr, /manifest\.json is not a manifest/);
  }));

test.run();
