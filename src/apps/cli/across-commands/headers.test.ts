// Programs select columns by position, so each released header must remain the start of its table's header.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const RELEASED = JSON.parse(
  readFileSync(new URL('../../../../testing/data/headers.json', import.meta.url), 'utf8'),
);
const EDGES = '0 1\n1 2\n2 0\n2 3\n3 4\n4 5\n5 3\n5 6\n6 7\n7 8\n8 9\n';

async function print(...args) {
  const { code, stdout, stderr } = await gossip(...args, '--format', 'csv');
  assert.is(code, 0, stderr);
  return stdout;
}

async function hasLateRun(results) {
  const { stdout } = await gossip('results', results, '--format', 'json');
  return JSON.parse(stdout).some((run) => run.is_late);
}

for (const [kind, { flags, ...headers }] of Object.entries(RELEASED)) {
  test(`the columns of ${kind} keep their positions`, () =>
    inFolder(
      { 'g.txt': EDGES + (flags.includes('--connect') ? '10 11\n' : '') },
      async (folder) => {
        const results = join(folder, 'results');
        const runs = flags.includes('--repetitions') ? '' : '--repetitions 2';
        const words = `${flags} ${runs} --seed 1`.match(/\S+/g);
        const exported = await print('run', join(folder, 'g.txt'), ...words, '--results', results);
        const [, stored] = Object.entries(filesBelow(results)).find(([path]) =>
          path.endsWith('/runs.csv'),
        );
        const tables = { stored, exported, compared: await print('compare', results) };
        // On a busy machine, a live run is late, and a comparison then has no row for it.
        const isLate = flags.includes('--live') && (await hasLateRun(results));
        for (const [name, header] of Object.entries(headers)) {
          if (isLate && name === 'compared') continue;
          const released = header.split(',');
          assert.equal(tables[name].split('\n')[0].split(',', released.length), released, name);
        }
      },
    ));
}

test.run();
