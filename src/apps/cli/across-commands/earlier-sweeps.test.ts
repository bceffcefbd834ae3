/** Sweeps and a study that a version with revision 9 of the rules stored (testing/make-results.ts). */
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';
import { SWEEPS_OF_RULES_9 } from './corrected.fixture.ts';

const TESTING = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));

const tablesIn = (folder) =>
  Object.entries(filesBelow(folder)).filter(([path]) => path.endsWith('runs.csv'));

/** Copies stored results as if they had been interrupted before the first run of the simulation `first`. */
function copyStarted(stored, first, folder) {
  cpSync(stored, folder, {
    recursive: true,
    filter: (path) =>
      path === stored ||
      path.endsWith('.study.json') ||
      (path.includes(first) && !/runs(\.csv|-.*\.jsonl)$/.test(path)),
  });
}

for (const [name, flags] of Object.entries(SWEEPS_OF_RULES_9)) {
  const stored = join(TESTING, 'sweeps', name);
  const [, protocol] = flags.match(/--protocol (\w+)/);
  const first = readdirSync(stored).find((simulation) => simulation.includes(protocol));

  test(`${name}: verifies runs`, async () => {
    assert.is((await gossip('verify', stored)).stdout, '4 of 4 equal\n');
  });

  test(`${name}: --resume keeps the rules and defaults, also in a row that never started`, () =>
    inFolder({}, async (folder) => {
      copyStarted(stored, first, folder);
      const { stderr } = await gossip('run', ...flags.split(' '), '--resume', '--results', folder);
      assert.match(stderr, 'an earlier version of Gossip');
      assert.equal(tablesIn(folder), tablesIn(stored));
    }));
}

test('an interrupted study continues as it began, and is then run again', () =>
  inFolder({}, async (folder) => {
    const stored = join(TESTING, 'study-rollouts');
    const study = () => gossip('study', join(TESTING, 'inputs/rollouts.yaml'), '--results', folder);
    copyStarted(stored, 'rollouts-swim', folder);
    assert.match((await study()).stderr, 'an earlier version of Gossip');
    assert.equal(tablesIn(folder), tablesIn(stored));
    await study();
    assert.is((await gossip('verify', folder)).stdout, '8 of 8 equal\n');
  }));

test.run();
