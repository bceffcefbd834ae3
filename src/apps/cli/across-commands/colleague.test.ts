import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { shellPath } from '../../../base/text/index.ts';
import { filesBelow, gossip, inFolder, wordsOf } from '../command.fixture.ts';

/** A ring that is too large to be stored with the results. */
const LARGE = Array.from({ length: 100_000 }, (_, i) => `${i} ${(i + 1) % 100_000}\n`).join('');
const FILES = {
  'friends.txt': 'ann bob\nbob cid\ncid ann\n',
  'mine/first.js': `export default { summary: 's', measures: [], parameters: {},
  weigh(view, parameters, out) { out.fill(1); } };`,
};

async function exported(folder: string, ...args: string[]): Promise<string> {
  const results = join(folder, 'results');
  const simulated = await gossip('run', ...args, '--seed', '1', '--results', results);
  assert.is(simulated.code, 0, simulated.stderr);
  const archive = join(folder, 'archive.tar.gz');
  const { code, stderr } = await gossip('results', 'export', results, '--output', archive);
  assert.is(code, 0, stderr);
  return archive;
}

/** Imports an archive and returns the path of the manifest. */
async function imported(archive: string, results: string): Promise<string> {
  const { code, stderr } = await gossip('results', 'import', archive, '--results', results);
  assert.is(code, 0, stderr);
  return join(results, Object.keys(filesBelow(results)).find((key) => /manifest/.test(key))!);
}

test('repeats a simulation with a custom strategy from its archive alone', () =>
  inFolder(FILES, async (folder) => {
    const strategies = join(folder, 'mine');
    const args = [join(folder, 'friends.txt'), '--algorithm', 'first', '--repetitions', '3'];
    const archive = await exported(folder, ...args, '--strategies', strategies);
    const before = filesBelow(join(folder, 'results'));
    for (const gone of ['friends.txt', 'mine', 'results']) {
      rmSync(join(folder, gone), { recursive: true });
    }
    const got = await gossip('results', 'import', archive, '--results', join(folder, 'got'));
    assert.match(got.stderr, 'first.js, then run it with');
    const [, command] = /^ +gossip (run .*)$/m.exec(got.stderr)!;
    const again = [...wordsOf(command), '--results', join(folder, 'again')];
    const refused = await gossip(...again.filter((_, index) => ![3, 4].includes(index)));
    assert.equal([refused.code, filesBelow(join(folder, 'again'))], [2, {}]);
    assert.match(refused.stderr, `add --strategies ${shellPath(normalize(again[4]))}`);
    const { code, stderr } = await gossip(...again);
    assert.is(code, 0, stderr);
    assert.equal(filesBelow(join(folder, 'again')), before);
  }));

test('reports that an archive lacks a file that a strategy imports by its absolute path', () =>
  inFolder(FILES, async (folder) => {
    const code = FILES['mine/first.js'];
    writeFileSync(join(folder, 'mine/typed.ts'), `import type { X } from './x.ts';\n${code}`);
    writeFileSync(join(folder, 'weights.js'), 'export const one = 1;');
    writeFileSync(
      join(folder, 'mine/parted.js'),
      `import {\n  one,\n} from '${pathToFileURL(folder).pathname}/weights.js';\n${code.replace('fill(1)', 'fill(one)')}`,
    );
    for (const algorithm of ['typed', 'parted']) {
      const results = join(folder, algorithm);
      const flags = ['--algorithm', algorithm, '--strategies', join(folder, 'mine')];
      const args = [join(folder, 'friends.txt'), ...flags, '--results', results];
      assert.is((await gossip('run', ...args)).code, 0);
      const output = join(folder, `${algorithm}.tar.gz`);
      const { stderr } = await gossip('results', 'export', results, '--output', output);
      assert.is(/files that parted imports/.test(stderr), algorithm === 'parted', stderr);
    }
  }));

test('archives large graphs unless they are left out, and --from finds them by their hash', () =>
  inFolder({ 'ring.txt': LARGE }, async (folder) => {
    const ring = join(folder, 'ring.txt');
    const archive = await exported(
      folder,
      ring,
      '--max-rounds',
      '2',
      '--repetitions',
      '1',
      '--history',
      'none',
    );
    const results = join(folder, 'results');
    const graphs = (of: string) =>
      Object.keys(filesBelow(of)).filter((key) => /graph\.json/.test(key));
    assert.is(graphs(results).length, 0);
    await imported(archive, join(folder, 'got'));
    assert.is(graphs(join(folder, 'got')).length, 1);

    const small = join(folder, 'small.tar.gz');
    const left = await gossip('results', 'export', results, '--output', small, '--without-graphs');
    assert.match(
      left.stderr,
      /not contain the graph ring: .* also need the graph file \(.*ring\.txt\)/,
    );
    const manifest = await imported(small, join(folder, 'without'));
    const again = ['run', '--from', manifest, '--results', join(folder, 'again')];
    renameSync(ring, join(folder, 'renamed.edges'));
    const missing = await gossip(...again);
    assert.is(missing.code, 2);
    assert.match(missing.stderr, /the graph ring .*pass a file or folder that contains the graph/);
    const { code, stderr } = await gossip(...again, join(folder, 'renamed.edges'));
    assert.is(code, 0, stderr);
    assert.equal(filesBelow(join(folder, 'again')), filesBelow(join(folder, 'without')));
    assert.match(readFileSync(manifest, 'utf8'), '"file": "ring.txt"');
    const table = join(basename(dirname(manifest)), 'runs.csv');
    assert.equal(readFileSync(join(folder, 'again', table)), readFileSync(join(results, table)));
  }));

test.run();
