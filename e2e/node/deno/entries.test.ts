/** How both entries of Deno end. */
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EntryService, Gossip } from '../../../src/apps/library/client.ts';
import { createNodeService } from '../../../src/apps/server-library/service.ts';
import { withPeer } from '../../../src/node/served-node.fixture.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { timedTest } from '../../../src/server/within.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';
import { startEntry } from './entries.ts';

const describe = ({ port }) => ({ HOSTNAME: 'a', NEIGHBORS: `b=127.0.0.1:${port}` });

for (const entry of ['deno task serve', 'deno serve']) {
  for (const cause of ['SIGTERM', 'SIGINT', 'StopApplication']) {
    timedTest(`${entry}: ${cause} finishes an exchange, closes both ports and exits with 0`, () => {
      const asked = Promise.withResolvers();
      const reply = Promise.withResolvers();
      const answer = () => {
        asked.resolve();
        return reply.promise;
      };
      return withPeer(answer, async (peer) => {
        const node = await startEntry(entry, describe(peer));
        try {
          const client = createClient(Gossip, createConnectTransport({ baseUrl: node.url }));
          const exchange = client.gossip({});
          await Promise.race([asked.promise, exchange]);
          if (cause === 'StopApplication') await client.stopApplication({});
          else node.child.kill(cause);
          // On a signal, `deno serve` closes its port at once.
          while ((await fetch(`${node.url}/healthz`).catch(() => null))?.ok) await sleep(20);
          reply.resolve('b:3');
          await exchange;
          const { code, said } = await node.ended;
          assert.is(code, 0, said);
          for (const port of [node.port, node.peerPort]) {
            const error = await once(connect(port, '127.0.0.1'), 'connect').catch((error) => error);
            assert.is(error.code, 'ECONNREFUSED');
          }
        } finally {
          await node.stop();
        }
      });
    });
  }

  timedTest(
    `${entry}: with a period, it takes its own turns, and leaves beside a frozen neighbor`,
    () => {
      const options = { name: 'b', neighbors: ['a=127.0.0.1:1'], value: 9, peerPort: 0, log() {} };
      const neverAnswer = () => new Promise(() => {});
      return withPeer(neverAnswer, async (frozen, received) => {
        const b = await createNodeService({ ...options, period: 'manual' });
        const node = await startEntry(entry, {
          HOSTNAME: 'a',
          NEIGHBORS: `b=127.0.0.1:${b.peerPort},frozen=127.0.0.1:${frozen.port}`,
          NODE_VALUE: '3',
          GOSSIP_PERIOD: '20ms',
          STATE_FILE: 'none',
        });
        try {
          await until('it has called both', () => b.value() === 3 && received.length > 0);
          const { code, said } = await node.stop();
          assert.is(code, 0, said);
          assert.equal(b.members(), ['b']);
        } finally {
          await Promise.all([node.stop(), b.close()]);
        }
      });
    },
  );

  timedTest(`${entry}: refuses the period manual`, async () => {
    const node = await startEntry(entry, { ...describe({ port: 1 }), GOSSIP_PERIOD: 'manual' });
    const { code, said } = await node.stop();
    assert.match(said, 'GOSSIP_PERIOD is manual, which needs a program');
    assert.is(code, 2);
  });

  timedTest(`${entry}: missing variables are listed together`, async () => {
    const node = await startEntry(entry, { HOSTNAME: undefined, NEIGHBORS: undefined });
    const { code, said } = await node.stop();
    assert.match(said, /^gossip: HOSTNAME is missing: .*\n +NEIGHBORS is missing: .*\n$/);
    assert.is(code, 2);
  });

  for (const variable of ['PEER_PORT', 'GRPC_PORT']) {
    timedTest(`${entry}: says that ${variable} is in use`, () =>
      withPeer(String, async (peer) => {
        const node = await startEntry(entry, { ...describe(peer), [variable]: `${peer.port}` });
        const { code, said } = await node.stop();
        // `deno serve` opens that port itself, and has its own message.
        const isOurs = entry !== 'deno serve' || variable === 'PEER_PORT';
        const ours = RegExp(`^gossip: cannot listen on .*${peer.port}: .*\\(${variable}\\)\n$`);
        assert.match(said, isOurs ? ours : 'AddrInUse');
        assert.is(code, isOurs ? 2 : 1);
      }),
    );
  }
}

timedTest('deno task serve: STATE_FILE keeps an entry through a restart', async () => {
  const STATE_FILE = join(temporaryFolder(), 'with a space', 'a.state');
  mkdirSync(dirname(STATE_FILE));
  const [port] = await findFreePorts(1);
  const variables = { HOSTNAME: 'a', JOIN: `127.0.0.1:${port}`, PEER_PORT: `${port}`, STATE_FILE };
  for (const value of [undefined, 'first']) {
    const node = await startEntry('deno task serve', variables);
    try {
      const client = createClient(EntryService, createConnectTransport({ baseUrl: node.url }));
      assert.is((await client.list({})).entries[0]?.value, value);
      await client.put({ key: 'k', value: 'first' });
    } finally {
      await node.stop();
    }
  }
});

test.run();
