// node e2e/server/clients/connect-web/check.ts [COMMAND…]: pages in a headless Chromium read the values and rounds of a
// `gossip node` with a token, started by COMMAND (default: node bin/gossip.js), while a runner drives it. They must see the
// same as in memory. A page without the token must see the refusal, and a page of an origin that is not allowed nothing.
// It also runs the example of docs/reference/grpc.md, and has the pages watch a live run. Needs Chromium on PATH.

import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Browser } from 'playwright-core';
import { wordsOfHash } from '../../../../src/base/random/seeds.ts';
import { contentHash } from '../../../../src/graph/content-hash.ts';
import { createHostClient, type HostClient } from '../../../../src/hosts/client/host-client.ts';
import { configureRequest } from '../../../../src/hosts/converters/setup-message.ts';
import { type Processes, startProcesses } from '../../../../src/hosts/executor/processes.ts';
import { FLOODED, liveDriverOf, liveFlood } from '../../../../src/hosts/server/live.fixture.ts';
import { createHost, type Host } from '../../../../src/simulator/engine/index.ts';
import type { HostConfiguration } from '../../../../src/simulator/model/index.ts';
import { readResources } from '../../../../src/simulator/requests/index.ts';
import { launchChromium } from '../../../../testing/chromium.ts';
import { openPage, type Tab } from './open-page.ts';
import type { Seen } from './page.ts';
import { bundlePage, servePage } from './serve-page.ts';

const PROTOCOLS = ['gRPC-web', 'Connect'] as const;
const GOSSIP =
  process.argv.length > 2 ? process.argv.slice(2) : [process.execPath, 'bin/gossip.js'];
const TOKEN = 'secret';
/** Rounds before the pages connect. The pages get the last of them. */
const BEFORE = 4;
const ROUNDS = 12;
/** Time limit for the whole check, in milliseconds. */
const DEADLINE = 900_000;

setTimeout(() => {
  console.error(`not finished after ${DEADLINE} ms`);
  process.exit(1);
}, DEADLINE).unref();

const bundle = await bundlePage();
const script = () => bundle;
const listed = await servePage(script);
const stranger = await servePage(script);
/** Chromium takes this one for a website on the internet. */
const website = await servePage(script);
/** Filled in when the port of the host is known. */
let example = '';
const documented = await servePage(() => example);
let browser: Browser | null = null;
let started: Processes | null = null;
let client: HostClient | null = null;
try {
  browser = await launchChromium([
    `--ip-address-space-overrides=${new URL(website.origin).host}=public`,
  ]);
  const origins = [listed, website, documented].map(({ origin }) => origin);
  started = await startProcesses(1, { commandOf: () => nodeForPagesOf(origins) });
  const [
    {
      client: { address },
      peerAddress,
      fate,
    },
  ] = started.remotes;
  client = createHostClient(address, { token: TOKEN }, DEADLINE);
  const configuration = await karate();
  const simulated = await runInMemory(configuration);
  const run = { epoch: 1n, repetition: 1 };
  // Two hosts in one process that exchange over TCP.
  const nodes = [
    { first: 0, end: 17 },
    { first: 17, end: configuration.graph.nodeCount },
  ];
  const peers = nodes.map((range) => ({ nodes: range, address: peerAddress }));
  await client.configure({ ...configureRequest(configuration, 1, ''), nodes, peers });
  const start = simulated[0].map(({ value }) => value);
  await client.play({ ...run, firstRound: 1, rounds: BEFORE, start });

  const asked = { host: `http://${address}`, token: TOKEN, last: ROUNDS };
  const pages: Tab[] = [];
  for (const protocol of PROTOCOLS) {
    pages.push(await openPage(browser, listed.origin, { ...asked, protocol }));
  }
  for (const page of pages) await page.until((said) => said.some(({ call }) => call === 'Watch'));
  await client.play({ ...run, firstRound: BEFORE + 1, rounds: ROUNDS - BEFORE });
  for (const page of pages) {
    await page.until((said) => said.filter(({ call }) => call === 'Values').length === 2);
  }

  for (const protocol of PROTOCOLS) {
    const page = await openPage(browser, stranger.origin, { ...asked, protocol });
    await page.until((said) => said.length === 2);
    const refused = { error: '[unknown] Failed to fetch' };
    assert.deepEqual(page.said, [
      { call: 'Values', ...refused },
      { call: 'Watch', ...refused },
    ]);
    const blocked = page.errors.filter((error) =>
      error.includes('has been blocked by CORS policy'),
    );
    assert.equal(blocked.length, 2, page.errors.join('\n'));
    console.log(`${protocol}, an origin that is not allowed: ${blocked[0]}`);
  }

  for (const protocol of PROTOCOLS) {
    for (const token of ['', 'wrong']) {
      const page = await openPage(browser, listed.origin, { ...asked, protocol, token });
      await page.until((said) => said.length === 2);
      const error =
        "[unauthenticated] this host requires its owner's token: send it in the header gossip-token";
      assert.deepEqual(page.said, [
        { call: 'Values', error },
        { call: 'Watch', error },
      ]);
    }
    console.log(`${protocol}, without the token: the page reads the refusal`);
  }

  // Local Network Access: the user decides whether a website may call this machine.
  const connect = { ...asked, protocol: 'Connect' };
  const denied = await openPage(browser, website.origin, connect);
  await denied.until((said) => said.length === 2);
  assert.deepEqual(denied.said[0], { call: 'Values', error: '[unknown] Failed to fetch' });
  assert.match(denied.errors[0], /Permission was denied/);
  const granted = await openPage(browser, website.origin, connect, ['local-network-access']);
  await granted.until((said) => said.length > 0);
  assert.deepEqual(granted.said[0], { call: 'Values', nodes: simulated[ROUNDS] });
  console.log(`a website reads the host only with the user's permission: ${denied.errors[0]}`);

  const [, code] = /```js\n(.*?)```/s.exec(readFileSync('docs/reference/grpc.md', 'utf8'))!;
  example = code.replace('localhost:50051', address);
  const reader = await openPage(browser, documented.origin, {});
  await reader.until((said) => said.length > 0);
  assert.deepEqual(reader.said, [simulated[ROUNDS].map(({ value }) => value)]);
  console.log(`the example of the docs reads the values, in Chromium ${browser.version()}`);

  const driver = liveDriverOf([{ port: Number(address.split(':')[1]), peerAddress }], TOKEN);
  await driver.configure(liveFlood(), [], 2);
  const live = await driver.start();
  for (const isOver of [false, true]) {
    const wanted = { call: 'Watch', delivered: FLOODED.delivered, isOver };
    for (const page of pages) await page.until((said) => isDeepStrictEqual(said.at(-1), wanted));
    assert.deepEqual(await live.end(), [null]);
  }
  console.log(`${PROTOCOLS.join(' and ')}: the pages see a live run as it goes on, and its end`);

  await client.stop({});
  for (const [index, page] of pages.entries()) {
    await page.until((said) => said.some((one) => 'ended' in one || 'error' in one));
    const watched = simulated.slice(BEFORE).map((nodes, i) => ({ round: BEFORE + i, nodes }));
    assert.deepEqual(page.errors, []);
    assert.deepEqual(
      page.said.filter((one) => !('isOver' in one)),
      [
        { call: 'Values', nodes: simulated[BEFORE] },
        ...watched.map((round) => ({ call: 'Watch', ...round })),
        { call: 'Values', nodes: simulated[ROUNDS] },
        { call: 'Watch', ended: true },
      ],
    );
    console.log(
      `${PROTOCOLS[index]}: the node values of ${watched.length} rounds are the same as in memory`,
    );
  }
  while (fate!() === null) await sleep(20);
  assert.equal(fate!(), 'exited with code 0');
} finally {
  client?.close();
  await started?.kill();
  await browser?.close();
  for (const page of [listed, stranger, website, documented]) page.close();
}

/** Returns the command for a host with our token, which pages of these origins may call. */
function nodeForPagesOf(origins: readonly string[]): string[] {
  return [
    'sh',
    '-c',
    `GOSSIP_TOKEN=${TOKEN} exec "$@" --allow-origin ${origins.join(' ')}`,
    'sh',
    ...GOSSIP,
  ];
}

/** Uses the mean, so that every round changes values, to numbers with many digits. */
async function karate(): Promise<HostConfiguration> {
  const { graphs } = await readResources(['examples/karate.yaml']);
  const { graph } = graphs[0];
  return {
    graph,
    graphWords: wordsOfHash(contentHash(graph)),
    seed: 7,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 1,
    aggregate: 'mean',
    schedule: 'ascending',
    start: { kind: 'random' },
    redraw: 'graph',
    tolerance: 0,
  };
}

/** Returns the values of all nodes after each round, from round 0. */
async function runInMemory(configuration: HostConfiguration): Promise<Seen[][]> {
  const host = createHost();
  await host.configure(configuration);
  await host.reset(1);
  const rounds = [await nodesOf(host)];
  for (let round = 1; round <= ROUNDS; round++) {
    await host.runRound(round);
    rounds.push(await nodesOf(host));
  }
  return rounds;
}

async function nodesOf(host: Host): Promise<Seen[]> {
  const participations = Array.from(await host.participations());
  const values = Array.from(await host.values());
  return values.map((value, node) => ({ value, participations: participations[node] }));
}
