// node e2e/clients/connect-web/node-service.ts: a page in a headless Chromium has a node service exchange and reads its
// history, on each entry. Without the token, or from an origin that is not allowed, it must neither read nor change it.
// Needs Chromium and Deno on PATH.
import * as assert from 'node:assert/strict';
import { withPeer } from '../../../src/cluster/node-service/served-node.fixture.ts';
import { launchChromium } from '../../../testing/chromium.ts';
import { ENTRIES, startEntry } from '../../deno/entries.ts';
import { openPage } from './open-page.ts';
import { bundlePage, servePage } from './serve-page.ts';

const TOKEN = 'secret';
const REFUSAL =
  '[unauthenticated] this node requires its token: send it in the header gossip-token';

const bundle = await bundlePage();
const listed = await servePage(() => bundle);
const stranger = await servePage(() => bundle);
const browser = await launchChromium();

async function checkEntries({ port }: { port: number }): Promise<void> {
  for (const entry of ENTRIES) {
    const node = await startEntry(entry, {
      HOSTNAME: 'a',
      NEIGHBORS: `b=127.0.0.1:${port}`,
      NODE_VALUE: '7',
      ALLOW_ORIGINS: `http://localhost:8080,${listed.origin}`,
      REQUIRE_TOKEN: 'True',
      GOSSIP_TOKEN: TOKEN,
    });
    try {
      for (const [protocol, history] of Object.entries({
        'gRPC-web': [7, 3],
        Connect: [7, 3, 3],
      })) {
        for (const [{ origin }, token, expected] of [
          [stranger, TOKEN, { error: '[unknown] Failed to fetch' }],
          [listed, '', { error: REFUSAL }],
          [listed, 'wrong', { error: REFUSAL }],
          [listed, TOKEN, { history }],
        ] as const) {
          const page = await openPage(browser, origin, { host: node.url, protocol, token });
          await page.until((said) => said.length > 0);
          assert.deepEqual(page.said, [{ call: 'InspectNode', ...expected }]);
        }
        console.log(`${entry}, ${protocol}: only an allowed origin with the token uses the node`);
      }
    } finally {
      await node.stop();
    }
  }
}

try {
  await withPeer(() => 'b:3', checkEntries);
} finally {
  await browser.close();
  for (const page of [listed, stranger]) page.close();
}
