import { once } from 'node:events';
import { createServer } from 'node:http2';
import { join } from 'node:path';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { HostService } from '../../../base/gen/gossip/v1/host_pb.ts';
import { NodeService } from '../../../base/gen/gossip/v1/node_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { PROTOCOL } from '../../../server/protocol.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const SERVERS = {
  host: (router, protocol) =>
    router.service(HostService, { describe: () => ({ version: VERSION.gossip, protocol }) }),
  node: (router, protocol) =>
    router.service(NodeService, { inspectNode: () => ({ node: { name: 'a', protocol } }) }),
};

for (const [kind, route] of Object.entries(SERVERS)) {
  for (const [protocol, outdated] of [
    [0, 'there'],
    [PROTOCOL + 1, 'here'],
  ]) {
    test(`a ${kind} with protocol ${protocol} is refused before anything is stored`, () =>
      inFolder({ 'pair.txt': 'a b\n' }, async (folder) => {
        const routes = (router) => route(router, protocol);
        const server = createServer(connectNodeAdapter({ routes }));
        await once(server.listen(0, '127.0.0.1'), 'listening');
        const address = `127.0.0.1:${server.address().port}`;
        try {
          for (const command of [
            ['inspect', address],
            ['runner', join(folder, 'pair.txt'), '--hosts', address, '--results', folder],
          ]) {
            const { code, stderr } = await gossip(...command);
            assert.match(
              stderr,
              `the ${kind} at ${address} speaks protocol ${protocol}, but this program speaks protocol ${PROTOCOL}: update Gossip ${outdated},`,
            );
            assert.is(code, 2);
          }
          assert.equal(Object.keys(filesBelow(folder)), ['pair.txt']);
        } finally {
          server.close();
        }
      }));
  }
}

test.run();
