// node e2e/server/clients/connect-web/node-service.ts: a page in a headless Chromium has a node service exchange, reads its
// history and offers it a value, on each entry. Without the token, or from an origin that is not allowed, it must neither
// read nor change it. Needs Chromium and Deno on PATH.
import * as assert from 'node:assert/strict';
import { withPeer } from '../../../../src/node/served-node.fixture.ts';
import { launchChromium } from '../../../../testing/chromium.ts';
import { ENTRIES, startEntry } from '../../../node/deno/entries.ts';
import { openPage } from './open-page.ts';
import { bundlePage, servePage } from './serve-page.ts';

const TOKEN = 'secret';
const REFUSAL =
  '[unauthenticated] this node requires its token: send it in the header gossip-token';

const bundle = await bundlePage();
const listed = await servePage(() => bundle);
const stranger = await servePage(() => bundle);
const browser = await launchChromium();

async function readPage(origin: string, query: Record<string, string>) {
  const page = await openPage(browser, origin, query);
  await page.until((said) => said.length > 0);
  return page.said;
}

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
      for (const [protocol, history, value] of [
        ['gRPC-web', [7, 3], 2],
        ['Connect', [7, 3, 2, 2], 0],
      ] as const) {
        const query = { host: node.url, protocol };
        for (const [{ origin }, token, error] of [
          [stranger, TOKEN, '[unknown] Failed to fetch'],
          [listed, '', REFUSAL],
          [listed, 'wrong', REFUSAL],
        ] as const) {
          assert.deepEqual(await readPage(origin, { ...query, token }), [
            { call: 'InspectNode', error },
          ]);
          assert.deepEqual(await readPage(origin, { ...query, token, offer: '-1' }), [
            { call: 'OfferValue', error },
          ]);
        }
        const allowed = { ...query, token: TOKEN };
        assert.deepEqual(await readPage(listed.origin, allowed), [
          { call: 'InspectNode', history },
        ]);
        assert.deepEqual(await readPage(listed.origin, { ...allowed, offer: `${value}` }), [
          { call: 'OfferValue', value },
        ]);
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
