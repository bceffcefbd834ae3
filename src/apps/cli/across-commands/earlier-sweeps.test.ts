/** Sweeps and studies that earlier versions stored (testing/make-results.ts). */
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { filesBelow, gossip, gossipFromShell, inFolder } from '../command.fixture.ts';
import { SWEEPS_OF_RULES_9 } from './corrected.fixture.ts';

const TESTING = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));
const SWEEPS = readdirSync(join(TESTING, 'sweeps')).map((name) => `sweeps/${name}`);
const STUDIES = readdirSync(TESTING).filter((name) => name.startsWith('study-'));

const objectsIn = (folder: string) =>
  Object.entries(filesBelow(folder)).filter(([path]) => !path.endsWith('timings.csv'));

/** Copies stored results as if each simulation had been interrupted in its second run. */
function copyInterrupted(stored: string, folder: string): void {
  cpSync(stored, folder, { recursive: true });
  for (const [path] of objectsIn(folder))
    if (/runs(\.csv|-\d-2\.jsonl)$/.test(path)) rmSync(join(folder, path));
}

for (const name of [...SWEEPS, ...STUDIES])
  test(`${name}: --from continues each simulation, and its runs verify`, () =>
    inFolder({}, async (folder) => {
      const stored = join(TESTING, name);
      copyInterrupted(stored, folder);
      for (const [path] of objectsIn(folder).filter(([key]) => key.endsWith('manifest.json'))) {
        const from = join(folder, path);
        const { code, stderr } = await gossip('run', '--from', from, '--results', folder);
        assert.is(code, 0, stderr);
      }
      assert.equal(objectsIn(folder), objectsIn(stored));
      assert.match((await gossip('verify', folder)).stdout, /^(\d+) of \1 equal\n$/);
    }));

needs(test, 'POSIX')(
  '--resume prints a command for each unfinished simulation of an earlier sweep',
  () =>
    inFolder({}, async (parent) => {
      const folder = join(parent, "ann's $results");
      const stored = join(TESTING, 'sweeps/first-batch');
      copyInterrupted(stored, folder);
      const args = ['run', ...SWEEPS_OF_RULES_9['first-batch'].split(' '), '--results', folder];
      const { code, stderr } = await gossip(...args, '--resume');
      assert.is(code, 2);
      for (const [command] of stderr.matchAll(/gossip run --from .*/g))
        await gossipFromShell(command);
      assert.equal(objectsIn(folder), objectsIn(stored));
      assert.not.match((await gossip(...args, '--resume')).stderr, '--from');
    }),
);

for (const [name, file] of [
  ['study-no-window', 'blocks.yaml'],
  ['study-rollouts', 'rollouts.yaml'],
])
  test(`${name}: an interrupted study starts again, and leaves what is stored`, () =>
    inFolder({}, async (folder) => {
      copyInterrupted(join(TESTING, name), folder);
      const before = objectsIn(folder);
      const study = join(TESTING, 'inputs', file);
      const { code, stderr } = await gossip('study', study, '--results', folder);
      assert.is(code, 0, stderr);
      const after = filesBelow(folder);
      for (const [path, text] of before) assert.is(after[path], text, path);
      assert.is(readdirSync(folder).filter((entry) => entry.endsWith('.study.json')).length, 2);
    }));

test.run();
