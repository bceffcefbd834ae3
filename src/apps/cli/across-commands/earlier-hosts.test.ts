// The stored runs are from a runner with two hosts, one of them of commit 39fe323f, which does not count `traffic`.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const STORED = fileURLToPath(
  new URL('../../../../testing/data/deployments/mixed-hosts', import.meta.url),
);

test('runs whose traffic was left out verify, and a run with a wrong traffic does not', () =>
  inFolder(filesBelow(STORED), async (folder) => {
    assert.match((await gossip('verify', folder)).stdout, '3 of 3 equal');
    const run = Object.keys(filesBelow(folder)).find((path) => path.endsWith('_run.json'));
    const text = readFileSync(join(folder, run), 'utf8');
    writeFileSync(join(folder, run), text.replace(/("traffic": ?)null/, '$13.5'));
    const { code, stdout } = await gossip('verify', folder);
    assert.is(code, 1);
    assert.match(stdout, 'field traffic: stored 3.5');
  }));

test.run();
