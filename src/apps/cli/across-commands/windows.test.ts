import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { nameFromGraphFile } from '../../../graph/formats/name.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';
import { expandWildcards } from '../flags/wildcards.ts';

const TESTING = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));
const STORED = join(TESTING, 'study-path-names');
const readInput = (name) => readFileSync(join(TESTING, 'inputs', name), 'utf8');
const tablesIn = (folder) =>
  Object.entries(filesBelow(folder)).filter(([path]) => path.endsWith('runs.csv'));

test('a graph is named after its file, with either separator', () => {
  const paths = ['C:\\Users\\ann\\net.txt', '/home/ann/net.txt', 'data\\out.net-x', 'a.b\\net'];
  assert.equal(paths.map(nameFromGraphFile), ['net', 'net', 'net-x', 'net']);
});

/** Works in a folder with a study that was interrupted in its first simulation. Off Windows, the backslash is in a name. */
const withInterrupted = (use) =>
  inFolder(
    {
      'data\\friends.txt': readInput('friends.txt'),
      'path-names.yaml': readInput('path-names.yaml'),
    },
    async (folder) => {
      const before = process.cwd();
      process.chdir(folder);
      try {
        cpSync(STORED, 'results', { recursive: true });
        const [first, second] = readdirSync('results').sort();
        rmSync(join('results', second), { recursive: true });
        rmSync(join('results', first, 'runs.csv'));
        rmSync(join('results', first, '_gossip', 'data-friends', 'runs-2-2.jsonl'));
        await use();
        assert.equal(tablesIn('results'), tablesIn(STORED));
      } finally {
        process.chdir(before);
      }
    },
  );

test('results whose graph is named after its path verify', async () => {
  assert.is((await gossip('verify', STORED)).stdout, '4 of 4 equal\n');
});

test('a study continues them under that name', () =>
  withInterrupted(async () => {
    const { code, stderr } = await gossip('study', 'path-names.yaml');
    assert.is(code, 0, stderr);
  }));

test('--resume continues them under that name, also the simulation that never started', () =>
  withInterrupted(async () => {
    const flags =
      '--name path-names --algorithm default,default_memory --repetitions 2 --history none --resume';
    const { code, stderr } = await gossip('run', 'data\\friends.txt', ...flags.split(' '));
    assert.is(code, 0, stderr);
  }));

test('wildcards become sorted paths, and other arguments stay', () =>
  inFolder({ 'a [1]/y.txt': '', 'a [1]/x.txt': '', 'a [1]/z.csv': '' }, async (folder) => {
    const expand = (pattern) =>
      expandWildcards(join(folder, pattern)).map((path) => basename(path));
    mkdirSync(join(folder, 'a 1'));
    assert.equal(expand('a [1]/*.txt'), ['x.txt', 'y.txt']);
    assert.equal(expand('a*/?.csv'), ['z.csv']);
    assert.equal(['1..1.65?', '-?', 'a[1]'].flatMap(expandWildcards), ['1..1.65?', '-?', 'a[1]']);
  }));

test.run();
