/** A node on a small disk, which the test mounts in namespaces of its own. */
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, statfsSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { until } from '../../testing/until.ts';
import { RUNTIME } from './network/nodes.ts';
import { withSites } from './sites.ts';

const TITLE = 'a full disk fails a put, and a little space is enough to write and to restart';
const UNSHARE = '--map-root-user --mount --pid --mount-proc --kill-child'.split(' ');
const MOUNT = 'mount -t tmpfs -o size=4m gossip-test'.split(' ');
const HANG_MS = 300_000;
const LARGE = 'x'.repeat(60_000);
const KEYS = Array.from({ length: 16 }, (_, index) => `k${index}`);

function checkFullDisk(disk: string): Promise<void> {
  execFileSync(MOUNT[0], [...MOUNT.slice(1), disk]);
  const file = join(disk, 'site1.state');
  const filler = join(disk, 'filler');
  const measureRoom = () => statfsSync(disk).bavail * statfsSync(disk).bsize;
  const assertNoTemporaryFile = () =>
    assert.equal(readdirSync(disk).sort(), ['filler', 'site1.state']);

  return withSites(1, disk, async ([site]) => {
    const start = () => site.start({ STATE_FILE: file });
    await start();
    await until('it is ready', async () => (await site.probe()).isReady);
    for (const key of KEYS) assert.equal(await site.call('Put', { key, value: LARGE }), {});

    // The next write is cut off in the middle.
    writeFileSync(filler, new Uint8Array(measureRoom() - 8192));
    const refusal = await site.call('Put', { key: 'refused', value: LARGE });
    assert.is(refusal.code, 'unavailable');
    assert.match(refusal.message, 'the disk is full');

    truncateSync(filler, statSync(filler).size - Math.floor(statSync(file).size / 4));
    assert.equal(await site.call('Put', { key: 'small', value: '1' }), {});
    assert.equal(await site.call('Delete', { key: KEYS[0] }), {});
    assertNoTemporaryFile();

    await site.stop('SIGKILL');
    assert.ok(measureRoom() < statSync(file).size / 2, 'a second copy of the state must not fit');
    await start();
    assert.is((await site.call('Get', { key: KEYS[0] })).code, 'not_found');
    for (const key of KEYS.slice(1))
      assert.ok((await site.call('Get', { key })).value === LARGE, key);
    assert.is((await site.call('Get', { key: 'small' })).value, '1');
    assert.equal(await site.call('Put', { key: 'small', value: '2' }), {});
    assertNoTemporaryFile();
  });
}

const { GOSSIP_SMALL_DISK } = process.env;
// Outside its namespaces, where it is not PID 1, the mount would stay.
if (GOSSIP_SMALL_DISK !== undefined && process.pid === 1) {
  await checkFullDisk(GOSSIP_SMALL_DISK);
  process.exit(0);
}

if (spawnSync('unshare', [...UNSHARE, ...MOUNT, tmpdir()]).status === 0) {
  test(TITLE, async () => {
    await promisify(execFile)('unshare', [...UNSHARE, ...RUNTIME, import.meta.filename], {
      env: { ...process.env, GOSSIP_SMALL_DISK: temporaryFolder() },
      timeout: HANG_MS,
      killSignal: 'SIGKILL',
    });
  });
} else {
  console.log(`skip  ${TITLE}: needs unshare, mount, and the right to create namespaces`);
  test.skip(TITLE);
}

test.run();
