import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { gossip, inFolder } from '../command.fixture.ts';

function run(folder: string, ...flags: string[]) {
  const results = join(folder, 'results');
  return gossip('run', join(folder, 'pair.txt'), '--seed', '1', '--results', results, ...flags);
}

slow(test)('says where the pictures are, apart from the JSON', () =>
  inFolder({ 'pair.txt': 'ann bob\n' }, async (folder) => {
    const flags = ['--visualize', '--repetitions', '2', '--format', 'json'];
    const { stdout, stderr } = await run(folder, ...flags);
    assert.is(JSON.parse(stdout).rows.length, 1);
    const line = /^Pictures: (.*run-1.*)\.gif and \.png, likewise for 1 more run$/m.exec(stderr);
    assert.ok(line, stderr);
    for (const type of ['gif', 'png']) assert.ok(existsSync(`${line[1]}.${type}`));
  }),
);

test('names no pictures if there are none', () =>
  inFolder({ 'pair.txt': 'ann bob\n' }, async (folder) => {
    assert.match((await run(folder)).stderr, /Results: .*\n$/);
  }));

test.run();
