import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from './command.fixture.ts';

// The results were written by earlier versions and committed (testing/results/make.ts).
const TESTING = fileURLToPath(new URL('../../../testing/results', import.meta.url));
const INPUTS = join(TESTING, 'inputs');
const STRATEGIES = ['--strategies', join(INPUTS, 'strategies')];
const GRAPHS = ['friends.txt', 'villages.yaml', 'islands.txt', 'calls.csv'].map((name) =>
  join(INPUTS, name),
);
const KINDS = readdirSync(TESTING)
  .filter((name) => name.startsWith('format-'))
  .flatMap((format) => readdirSync(join(TESTING, format)).map((kind) => `${format}/${kind}`));
/** Results of the published system have no manifest. */
const isPublished = (kind: string) => kind.endsWith('/published');
/** Returns all files except timings.csv, which contains measured times. */
function objectsIn(folder: string): Record<string, string> {
  const files = Object.entries(filesBelow(folder));
  return Object.fromEntries(files.filter(([path]) => !path.endsWith('timings.csv')));
}

for (const kind of KINDS) {
  const results = join(TESTING, kind);
  const [simulation] = readdirSync(results);
  const manifest = join(results, simulation, 'manifest.json');

  test(`${kind}: lists and reads results`, async () => {
    const listed = await gossip('results', results);
    assert.is(listed.code, 0, listed.stderr);
    assert.match(listed.stdout, kind.endsWith('half-finished') ? / 2 of 5 / : / (\d+) of (\1|\?) /);
    const { code, stdout, stderr } = await gossip('results', results, '--format', 'json');
    assert.is(code, 0, stderr);
    const stored = filesBelow(results)[`${simulation}/runs.csv`]?.trimEnd().split('\n').slice(1);
    if (stored === undefined) return;
    const rounds = (JSON.parse(stdout) as { num_rounds: number }[]).map((row) => row.num_rounds);
    assert.equal(
      rounds,
      stored.map((line) => Number(line.split(',')[9])),
    );
  });

  if (isPublished(kind)) continue;

  test(`${kind}: verifies runs`, async () => {
    const { code, stdout, stderr } = await gossip('verify', results, ...GRAPHS, ...STRATEGIES);
    assert.is(code, 0, stdout + stderr);
    assert.match(stdout, /^(\d+) of \1 equal\n$/);
  });

  if (kind.endsWith('half-finished')) {
    const [whole, ...flags] = kind.endsWith('/half-finished')
      ? ['whole', '--algorithm', 'default_complex_memory']
      : ['crashes', '--crash', '2@1', '--max-rounds', '12'];
    test(`${kind}: resumes a simulation and writes the same files as without an interruption`, () =>
      inFolder({}, async (folder) => {
        cpSync(results, folder, { recursive: true });
        const args = [GRAPHS[0], ...flags, '--repetitions', '5', '--resume', '--results', folder];
        const { code, stderr } = await gossip('run', ...args);
        assert.is(code, 0, stderr);
        assert.match(stderr, /2 of 5 runs/);
        assert.equal(objectsIn(folder), objectsIn(join(results, '..', whole)));
      }));
    continue;
  }

  test(`${kind}: repeats a simulation with the same bytes`, () =>
    inFolder({}, async (folder) => {
      const from = ['--from', manifest, ...GRAPHS, ...STRATEGIES];
      const { code, stderr } = await gossip('run', ...from, '--results', folder);
      assert.is(code, 0, stderr);
      assert.equal(objectsIn(folder), objectsIn(results));
    }));
}

test.run();
