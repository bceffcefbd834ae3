// node e2e/kubernetes/namespaces/hosts-at.ts ADDRESS…: serves a host at each address in this process, with the ports
// and the token of a pod. Reports this on standard output, and exits when standard input closes.

import { VERSION } from '../../../src/base/runtime/version.ts';
import { serveHost } from '../../../src/hosts/server/serve-host.ts';
import { HOST_PORT, PEER_PORT } from '../../../src/kubernetes/operator/names.ts';

for (const host of process.argv.slice(2)) {
  await serveHost({
    port: HOST_PORT,
    peerPort: PEER_PORT,
    host,
    token: process.env.GOSSIP_TOKEN ?? '',
    version: VERSION.gossip,
    allowOrigins: [],
    log: () => {},
  });
}
console.log('there');
process.stdin.on('end', () => process.exit(0)).resume();
