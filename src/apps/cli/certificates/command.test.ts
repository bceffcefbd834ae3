import { spawnSync } from 'node:child_process';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { gossip, inFolder } from '../command.fixture.ts';

needs(test, 'openssl')('the certificates pass the strict checks that Python 3.13 turns on', () =>
  inFolder({}, async (folder) => {
    await gossip('certificates', folder);
    const args = ['verify', '-x509_strict', '-CAfile', 'ca.pem', 'host.pem', 'runner.pem'];
    const { status, stderr } = spawnSync('openssl', args, { cwd: folder, encoding: 'utf8' });
    assert.is(status, 0, stderr);
  }),
);

test.run();
