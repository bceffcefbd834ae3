/** How both entries of Deno end. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Gossip } from '../../src/apps/library/client.ts';
import { withPeer } from '../../src/node/served-node.fixture.ts';
import { timedTest } from '../../src/server/within.fixture.ts';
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
    `${entry}: with a period, it takes its own turns, and ends beside a frozen neighbor`,
    () => {
      const frozen = Promise.withResolvers();
      let calls = 0;
      function answer() {
        if (++calls < 3) return 'b:3';
        frozen.resolve();
        return new Promise(() => {});
      }
      return withPeer(answer, async (peer) => {
        const node = await startEntry(entry, { ...describe(peer), GOSSIP_PERIOD: '20ms' });
        await Promise.race([frozen.promise, node.ended]);
        const { code, said } = await node.stop();
        assert.equal([code, calls >= 3], [0, true], said);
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

test.run();
