/** Runs each case in namespaces of its own, so that it can change the network, and leaves no process behind. */
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { test } from 'uvu';
import { ADDRESS_CASES } from './addresses.ts';
import { LINK_CASES } from './links.ts';
import { NAME_CASES } from './names.ts';
import { NEIGHBOR_CASES } from './neighbors.ts';
import { RUNTIME } from './nodes.ts';

const UNSHARE = '--map-root-user --net --mount --pid --mount-proc --kill-child'.split(' ');
/** What takes longer hangs. A lookup that gets no answer takes longer still. */
const HANG_MS = 120_000;
const CASES = { ...NAME_CASES, ...ADDRESS_CASES, ...NEIGHBOR_CASES, ...LINK_CASES };

const { GOSSIP_NETWORK_CASE } = process.env;
// Outside its namespaces, where it is not PID 1, a case would change the real machine.
if (GOSSIP_NETWORK_CASE !== undefined && process.pid === 1) {
  await CASES[GOSSIP_NETWORK_CASE]();
  process.exit(0);
}

const probe = 'command -v nsenter && command -v tc && ip link add near type veth peer name far';
const canIsolate = spawnSync('unshare', [...UNSHARE, 'sh', '-c', probe]).status === 0;

for (const title of Object.keys(CASES)) {
  if (!canIsolate) {
    console.log(
      `skip  ${title}: needs unshare, nsenter, ip, tc, and the right to create namespaces`,
    );
    test.skip(title);
    continue;
  }
  test(title, async () => {
    await promisify(execFile)('unshare', [...UNSHARE, ...RUNTIME, import.meta.filename], {
      env: { ...process.env, GOSSIP_NETWORK_CASE: title },
      timeout: HANG_MS,
      killSignal: 'SIGKILL',
    });
  });
}

test.run();
