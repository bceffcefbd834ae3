// node e2e/client/nginx.ts: watches last through three minutes of silence behind a real nginx with its default settings.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { EntryService } from '../../src/base/gen/gossip/v1/entries_pb.ts';
import { connect } from '../../src/client/index.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';
import { withNginx } from '../../testing/nginx.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { until } from '../../testing/until.ts';
import { withSites } from '../member/sites.ts';

const SILENCE_MS = 180_000;

await withSites(1, temporaryFolder(), async ([site]) => {
  await site.start();
  await site.call('Put', { key: 'before', value: '1' });
  const [httpPort, grpcPort] = await findFreePorts(2);
  const servers = `server { listen 127.0.0.1:${httpPort}; location / { proxy_pass ${site.url}; } }
    server { listen 127.0.0.1:${grpcPort} http2; location / { grpc_pass ${new URL(site.url).host}; } }`;
  await withNginx(servers, httpPort, async () => {
    let requests = 0;
    const count = (url, init) => ++requests && fetch(url, init);
    const client = connect(`127.0.0.1:${httpPort}`, { fetch: count });
    const mirror = await client.mirror();
    const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${grpcPort}` });
    const plain = createClient(EntryService, transport)
      .watch({ prefix: 'after' })
      [Symbol.asyncIterator]();
    assert.ok((await plain.next()).value.synced);

    await sleep(SILENCE_MS);
    await site.call('Write', {
      deletes: [{ key: 'before' }],
      puts: [{ key: 'after', value: '2' }],
    });
    await until('the mirror equals the node', () => `${[...mirror]}` === 'after,2');
    assert.equal(requests, 1, 'the mirror has reconnected');
    assert.equal((await plain.next()).value.key, 'after', 'a gRPC watch without heartbeats');
    await client.close();
  });
});
process.exit();
