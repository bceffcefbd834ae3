import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { VERSION } from '../../base/runtime/index.ts';
import { hostConformance } from '../../simulator/engine/host.conformance.ts';
import { serveHost } from '../server/serve-host.ts';
import { listenAsStranger } from '../transport/stranger.fixture.ts';
import { openHosts } from './addresses.ts';
import { openHostOn } from './remote-host.fixture.ts';

test('aborting during the lookup of addresses does not wait for the hosts', async () => {
  let calls = 0;
  const silent = await listenAsStranger(() => void calls++);
  try {
    const abort = new AbortController();
    const opened = openHosts([silent.address], { token: '' }, abort.signal);
    abort.abort('not wanted');
    assert.is(await opened.catch((reason) => reason), 'not wanted');
    assert.is(calls, 0);
  } finally {
    silent.close();
  }
});

hostConformance('behind its port', async () => {
  const served = await serveHost({
    host: '127.0.0.1',
    port: 0,
    peerPort: 0,
    token: 'secret',
    allowOrigins: [],
    log() {},
    version: VERSION.gossip,
  });
  const opened = openHostOn(
    await openHosts([`127.0.0.1:${served.port}`], { token: 'secret' }),
    // Hosts of the same process exchange over TCP too.
    15,
  );
  return {
    ...opened,
    async cleanup() {
      await opened.cleanup();
      await served.stop(1000);
    },
  };
});

test.run();
