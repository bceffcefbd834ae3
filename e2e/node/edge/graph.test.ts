/**
 * One graph on four kinds of nodes: a is examples/edge in workerd, b is examples/edge under `deno serve`, c serves HTTPS
 * on Node, and d uses only TCP. The tests build on each other. Needs Deno and wrangler on the PATH.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossipWith } from '../../../src/apps/cli/command.fixture.ts';
import { Gossip, NewsService } from '../../../src/apps/library/client.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { launchChromium } from '../../../testing/chromium.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';
import { auditPage } from '../../apps/web-ui/audit-page.ts';
import { selectNode } from '../../apps/web-ui/nodes-screen.ts';
import { openTab } from '../../apps/web-ui/tab.ts';
import { kill, killAll, startProcess, startWorker } from './processes.ts';

const folder = temporaryFolder();
const at = (name) => join(folder, name);
const [a, b, c, d, peerOfB, peerOfC, peerOfD, ui] = await findFreePorts(8);
const URLS = {
  a: `http://127.0.0.1:${a}/gossip`,
  b: `http://127.0.0.1:${b}`,
  c: `https://localhost:${c}/nodes/c`,
  d: `http://127.0.0.1:${d}`,
};
const SHARED = {
  ALGORITHM: 'default_complex_memory',
  REQUIRE_TOKEN: 'True',
  GOSSIP_TOKEN: 'owner',
  PEER_TOKEN: 'peer',
};
const TRUST = ['--tls-ca', at('ca.pem')];
const HOSTS = ['--hosts', Object.values(URLS).join(), ...TRUST];
const GOSSIP = [process.execPath, 'bin/gossip.js'];

async function gossip(...args) {
  const { code, stdout, stderr } = await gossipWith({ GOSSIP_TOKEN: 'owner' }, ...args);
  assert.is(code, 0, stderr);
  return stdout;
}

const start = (name, command, variables) =>
  startProcess(name, command, { ...SHARED, HOSTNAME: name, ...variables });

const NODES = {
  a: (NEIGHBORS = `b=${URLS.b},c=${URLS.c}`, ...flags) =>
    startWorker(
      'a',
      { config: 'wrangler.jsonc', port: a, folder, flags },
      { ...SHARED, NEIGHBORS },
      { NODE_EXTRA_CA_CERTS: at('ca.pem') },
    ),
  b(variables = {}) {
    const command = `deno serve --no-prompt --allow-env --allow-net --allow-sys --host 127.0.0.1 --port ${b} examples/edge/deno.ts`;
    return start('b', command.split(' '), {
      NEIGHBORS: `a=${URLS.a},c=${URLS.c},d=127.0.0.1:${peerOfD}`,
      PEER_PORT: peerOfB,
      NODE_EXTRA_CA_CERTS: at('ca.pem'),
      DENO_DIR: at('deno'),
      DENO_NO_UPDATE_CHECK: '1',
      ...variables,
    });
  },
  c: () =>
    start('c', [...GOSSIP, 'node', '--tls-cert', at('host.pem'), '--tls-key', at('host-key.pem')], {
      NEIGHBORS: `a=${URLS.a},b=${URLS.b},d=127.0.0.1:${peerOfD}`,
      GOSSIP_PATH_PREFIX: '/nodes/c',
      GRPC_PORT: c,
      PEER_PORT: peerOfC,
    }),
  d: () =>
    start('d', [...GOSSIP, 'node'], {
      NEIGHBORS: `b=127.0.0.1:${peerOfB},c=127.0.0.1:${peerOfC}`,
      GRPC_PORT: d,
      PEER_PORT: peerOfD,
    }),
};

test.after(killAll);

test('the nodes start', async () => {
  await gossip('certificates', folder);
  await Promise.all(Object.values(NODES).map((startNode) => startNode()));
});

test("30 runs have memory's rounds and outcomes", async () => {
  writeFileSync(at('graph.txt'), 'a b\na c\nb c\nb d\nc d\n');
  const flags = [
    at('graph.txt'),
    '--algorithm',
    SHARED.ALGORITHM,
    '--seed',
    '2',
    '--redraw',
    'graph',
    '--format',
    'csv',
  ];
  const expected = await gossip('run', ...flags, '--results', at('memory'));
  const onNodes = [...HOSTS, '--deployment', 'node-services', '--retries', '0'];
  assert.is(await gossip('runner', ...flags, ...onNodes, '--results', at('nodes')), expected);
  assert.is(expected.trim().split('\n').length, 31);
});

for (const name of ['a', 'b']) {
  test(`${name} keeps its value and history when it is killed, and stays ready after StopApplication`, async () => {
    const client = createClient(Gossip, createConnectTransport({ baseUrl: URLS[name] }));
    const options = { headers: { 'gossip-token': 'owner' } };
    const inspect = async () => JSON.parse(await gossip('inspect', URLS[name], '--format', 'json'));
    const { history, value, runnerId } = await inspect();
    await client.gossip({}, options);
    await kill(name);
    assert.instance(await fetch(URLS[name]).catch((error) => error), TypeError);
    await NODES[name]();
    await client.stopApplication({}, options);
    await client.gossip({}, options);
    const after = await inspect();
    assert.is.not(value, history[0], 'the start value would not show a loss');
    assert.equal([after.history, after.runnerId], [[...history, value, value], runnerId]);
  });
}

test('the web UI shows all four nodes', async () => {
  const command = [...GOSSIP, 'serve', '--port', ui, '--results', at('nodes'), ...HOSTS];
  await start('ui', command, { GOSSIP_HOSTS_TOKEN: 'owner', GOSSIP_TOKEN: '' });
  const browser = await launchChromium();
  try {
    const tab = await openTab(browser, `http://127.0.0.1:${ui}/#/hosts`);
    for (const name of Object.keys(URLS)) await selectNode(tab.page, name, SHARED.ALGORITHM);
    assert.equal([...(await auditPage(tab, 'edge-nodes')), ...tab.complaints], []);
  } finally {
    await browser.close();
  }
});

// Only Cloudflare's network has zones, so a wrong path stands in for the zone's origin server.
test('a Worker that gets an answer from no node names the flag for zones, unless it has it', async () => {
  for (const flags of [[], ['--compatibility-flags', 'global_fetch_private_origin']]) {
    await kill('a');
    rmSync(at('workerd'), { recursive: true });
    await NODES.a(`b=${URLS.b}/origin`, ...flags);
    const client = createClient(Gossip, createConnectTransport({ baseUrl: URLS.a }));
    await client.gossip({}, { headers: { 'gossip-token': 'owner' } });
    const state = await gossip('inspect', URLS.a, '--format', 'json');
    assert.match(state, 'answered HTTP 404');
    assert.is(state.includes('add global_fetch_strictly_public'), flags.length > 0, state);
  }
});

test("a Worker's alarm takes its turns, and goes on after a restart without any request", async () => {
  const options = { headers: { 'gossip-token': 'owner' } };
  const connect = (service, name) =>
    createClient(service, createConnectTransport({ baseUrl: URLS[name] }));
  const startWithAlarm = () =>
    NODES.a(`b=${URLS.b}`, '--var', 'GOSSIP_PERIOD:manual', 'ALARM_MS:1000');

  const inspectB = async () => JSON.parse(await gossip('inspect', URLS.b, '--format', 'json'));
  const waitUntil = (isReady) => until('the Worker calls b', async () => isReady(await inspectB()));

  await kill('b');
  // It takes no turns, so only the Worker calls.
  await NODES.b({ GOSSIP_PERIOD: 'manual' });
  await kill('a');
  await startWithAlarm();
  await connect(NewsService, 'a').offerValue({ value: -1 }, options);
  await waitUntil(({ value }) => value === -1);
  await kill('a');
  await connect(NewsService, 'b').offerValue({ value: -2 }, options);
  const before = await inspectB();
  await startWithAlarm();
  // The second turn shows that the first one has ended, and has set the alarm again.
  await waitUntil(({ participations }) => participations >= before.participations + 2);
  assert.match(await gossip('inspect', URLS.a), /^its program starts each turn; .*\nvalue -2 /m);
});

test.run();
