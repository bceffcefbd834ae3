/** Serves COUNT hosts in this process and prints their addresses: node bench/needs/many-hosts.ts COUNT. */

import { VERSION } from '../../src/base/runtime/version.ts';
import { serveHost } from '../../src/hosts/server/serve-host.ts';

const count = Number(process.argv[2]);
const served = [];
for (let i = 0; i < count; i++) {
  const { port } = await serveHost({
    port: 0,
    peerPort: 0,
    host: '127.0.0.1',
    token: '',
    version: VERSION.gossip,
    allowOrigins: [],
    log: () => {},
  });
  served.push(`127.0.0.1:${port}`);
}
console.log(served.join(','));
process.stdin.on('end', () => process.exit(0)).resume();
