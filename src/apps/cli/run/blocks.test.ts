import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { asStored, filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';

const SWEEP = [
  'run',
  KARATE,
  '--seed',
  '3',
  '--repetitions',
  '100',
  '--name',
  'club',
  '--algorithm',
  'weighted_factor',
  '--favor',
  'inside',
  '--factor',
  '1.5,3',
];
const RUN = [...SWEEP, '--history', 'none'];

async function simulated(results: string, ...more: string[]): Promise<Record<string, string>> {
  return left(results, ...RUN, ...more);
}

async function left(results: string, ...args: string[]): Promise<Record<string, string>> {
  const { code, stderr } = await gossip(...args, '--results', results);
  assert.is(code, 0, stderr);
  return filesBelow(results);
}

const withoutTime = (files: Record<string, string>) =>
  Object.entries(files).map(([key, text]) => [key, text.replace(/"timestamp": "[\d-]+"/, '')]);

test('stores runs without histories in blocks, with their curves', () =>
  inFolder({}, async (folder) => {
    const files = await simulated(folder);
    const blocks = Object.keys(files).filter((key) => key.endsWith('.jsonl'));
    assert.is(blocks.length, 50);
    assert.is(Object.keys(files).length, 53, Object.keys(files).slice(0, 9).join());
    const [first] = files[blocks[0]].split('\n');
    const { num_rounds, holding } = JSON.parse(first);
    assert.is(holding.length, num_rounds + 1);
    assert.is(holding.at(-1), 34);
  }));

test('lists, reads, verifies and exports runs in blocks', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const files = await simulated(results);
    const csv = Object.keys(files).find((key) => key.endsWith('runs.csv'))!;
    assert.match((await gossip('results', results)).stdout, / 200 of 200 /);
    const verified = await gossip('verify', results, '--sample', '200');
    assert.is(verified.stdout, '200 of 200 equal\n', verified.stderr);

    const archive = join(folder, 'club.tar.gz');
    assert.is((await gossip('results', 'export', results, '--output', archive)).code, 0);
    const elsewhere = join(folder, 'elsewhere');
    const imported = await gossip('results', 'import', archive, '--results', elsewhere);
    assert.is(imported.code, 0, imported.stderr);
    assert.equal(filesBelow(elsewhere), files);

    // Without runs.csv, rows are read from the blocks.
    rmSync(join(results, csv));
    const read = await gossip('results', results, '--format', 'csv');
    assert.is(asStored(read.stdout, files[csv]), files[csv]);
  }));

test('resumes a simulation with missing blocks and writes the same bytes', () =>
  inFolder({}, async (folder) => {
    const files = await simulated(folder);
    const gone = Object.keys(files).filter((key) => /runs\.csv|runs-(41|4[5-9]|101)/.test(key));
    assert.ok(gone.length > 3);
    for (const key of gone) rmSync(join(folder, key));
    const { code, stderr } = await gossip(...RUN, '--results', folder, '--resume');
    assert.is(code, 0, stderr);
    assert.match(stderr, /1\d\d of 200 runs, which were already finished/);
    assert.equal(filesBelow(folder), files);
  }));

test('gives the same rows from blocks and from the published layout', () =>
  inFolder({}, async (folder) => {
    const blocks = join(folder, 'blocks');
    const published = join(folder, 'published');
    const one = await simulated(blocks);
    const other = await left(published, ...SWEEP, '--history', 'summaries');
    const csv = Object.keys(one).find((key) => key.endsWith('runs.csv'))!;
    assert.is(one[csv], other[csv]);
    const summaries = Object.keys(other).filter((key) => key.endsWith('_summary.json'));
    assert.is(summaries.length, 200);
    assert.is(withoutTime(one).length < withoutTime(other).length, true);
  }));

test('stores the spread of values for the aggregate mean', () =>
  inFolder({}, async (folder) => {
    const files = await simulated(folder, '--aggregate', 'mean');
    const [block] = Object.entries(files)
      .find(([key]) => key.endsWith('.jsonl'))!
      .slice(1);
    const { spread, num_rounds } = JSON.parse(block.split('\n')[0]);
    assert.is(spread.length, num_rounds + 1);
    assert.ok(spread[0] > 50 && spread.at(-1) < spread[0] / 1000);
  }));

test.run();
