import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parquetReadObjects } from 'hyparquet';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';

const POWER = `export default {
  summary: 'by degree', measures: ['degree'],
  parameters: { power: { type: 'number', description: 'the exponent', default: 1, minimum: 0 } },
  weigh(view, { power }, out) { for (let i = 0; i < view.degree; i++) out[i] = view.measures.degree[i] ** power; } };`;
const FILES = { 'mine/by_degree.js': POWER };

/** Runs three experiments with one algorithm, and a sweep of a parameter of a custom strategy. */
const EXPERIMENTS = [
  ['--algorithm', 'weighted_factor', '--favor', 'inside'],
  ['--algorithm', 'weighted_factor', '--favor', 'outside'],
  ['--algorithm', 'weighted_factor', '--favor', 'outside', '--schedule', 'synchronous'],
  ['--algorithm', 'by_degree', '--parameter', 'power=1,2'],
];

async function runAll(folder: string): Promise<string> {
  const results = join(folder, 'results');
  for (const experiment of EXPERIMENTS) {
    const { code, stderr } = await gossip(
      'run',
      KARATE,
      '--name',
      'club',
      '--repetitions',
      '4',
      '--seed',
      '1',
      ...experiment,
      '--strategies',
      join(folder, 'mine'),
      '--results',
      results,
    );
    assert.is(code, 0, stderr);
  }
  return results;
}

/** Counts the rows for each combination of the fields in which experiments differ. */
function groups(rows: readonly Record<string, unknown>[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { favor, schedule, power } of rows) {
    const group = [favor, schedule, power].join(' ');
    counts[group] = (counts[group] ?? 0) + 1;
  }
  return counts;
}

const EXPECTED = {
  'inside ascending -1': 4,
  'outside ascending -1': 4,
  'outside synchronous -1': 4,
  'none ascending 1': 4,
  'none ascending 2': 4,
};

/** JSON has null where a setting does not apply. */
const WITH_NULL = Object.fromEntries(
  Object.entries(EXPECTED).map(([group, count]) => [group.replace(/none|-1/, ''), count]),
);

test('tables of runs distinguish experiments that differ in any field', () =>
  inFolder(FILES, async (folder) => {
    const results = await runAll(folder);
    const json = await gossip('results', results, '--format', 'json');
    const byName = (record: Record<string, number>) => Object.entries(record).sort();
    assert.equal(byName(groups(JSON.parse(json.stdout))), byName(WITH_NULL));

    const path = join(folder, 'runs.parquet');
    const { code } = await gossip('results', results, '--format', 'parquet', '--output', path);
    assert.is(code, 0);
    const bytes = readFileSync(path);
    const file = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
    assert.equal(byName(groups(await parquetReadObjects({ file }))), byName(EXPECTED));

    const [header] = (await gossip('results', results, '--format', 'csv')).stdout.split('\n');
    const own = Object.entries(filesBelow(results)).filter(([key]) => key.endsWith('runs.csv'));
    for (const [, text] of own) assert.ok(header.startsWith(text.split('\n')[0].slice(0, 200)));
  }));

test('lists simulations with the same name with the fields in which they differ', () =>
  inFolder(FILES, async (folder) => {
    const results = await runAll(folder);
    const { stdout } = await gossip('results', results);
    const lines = stdout.split('\n').filter((line) => line.includes('weighted-factor'));
    assert.is(lines.length, 3);
    for (const [favor, schedule] of [
      ['inside', 'ascending'],
      ['outside', 'ascending'],
      ['outside', 'synchronous'],
    ]) {
      const found = lines.filter((line) => line.endsWith(`favor=${favor} schedule=${schedule}`));
      assert.is(found.length, 1, stdout);
    }
    assert.match(stdout, /differs in/);
    assert.not.match(stdout, /by-degree.*(favor|schedule)=/);
  }));

test.run();
