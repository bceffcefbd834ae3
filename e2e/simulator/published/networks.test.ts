// Public networks as people download them. They are not in the repository.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip } from '../../../src/apps/cli/command.fixture.ts';
import { testNetworks } from '../../../src/apps/cli/run/networks.conformance.ts';
import { publicData } from '../../../testing/public-data.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';

const FOLDER = publicData('networks');

testNetworks(test, FOLDER, ['small/cp1252.csv']);

test('the guide shows what its file from SNAP gives', async () => {
  const [, command, shown] = /\$ gossip (run p2p-.*)\n([^`]*)```/.exec(
    readFileSync('docs/guides/graphs.md', 'utf8'),
  );
  const [run, name, ...flags] = command.split(' ');
  const folder = temporaryFolder();
  // This copy lacks the first comments of SNAP's file.
  const comment =
    '# Directed graph (each unordered pair of nodes is saved once): p2p-Gnutella08.txt\n';
  writeFileSync(
    join(folder, name),
    gzipSync(comment + readFileSync(`${FOLDER}/real/p2p-Gnutella08.txt`, 'utf8')),
  );
  const { stdout, stderr } = await gossip(run, join(folder, name), ...flags, '--results', folder);
  const printed = (stderr + stdout).replaceAll(`${folder}/`, '').split('\n');
  assert.equal(
    shown.split('\n').filter((line) => !printed.includes(line)),
    [],
  );
});

test.run();
