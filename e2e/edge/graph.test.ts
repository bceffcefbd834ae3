/**
 * One graph on four kinds of nodes: a is examples/edge in workerd, b is examples/edge under `deno serve`, c serves HTTPS
 * on Node, and d uses only TCP. The tests build on each other. Needs Deno and wrangler on the PATH.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossipWith } from '../../src/apps/cli/command.fixture.ts';
import { Gossip, NewsService } from '../../src/apps/library/client.ts';
import { findFreePorts } from '../../src/server/free-ports.ts';
import { launchChromium } from '../../testing/chromium.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { auditPage } from '../page/audit-page.ts';
import { selectNode } from '../page/nodes-screen.ts';
import { openTab } from '../page/tab.ts';

/** How long a server may take to start, in milliseconds. */
const HANG_MS = 120_000;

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
const running = new Map();

async function gossip(...args) {
  const { code, stdout, stderr } = await gossipWith({ GOSSIP_TOKEN: 'owner' }, ...args);
  assert.is(code, 0, stderr);
  return stdout;
}

function start(name, [program, ...args], variables) {
  const env = { ...process.env, ...SHARED, HOSTNAME: name, ...variables };
  const child = spawn(program, args, { env, detached: true });
  running.set(name, child);
  return new Promise((resolve, reject) => {
    let said = '';
    const fail = () => reject(new Error(`${name} did not start: ${said}`));
    setTimeout(fail, HANG_MS).unref();
    child.on('error', reject).on('close', fail);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        said += text;
        if (/listening|Ready on|Gossip is at/i.test(said)) resolve();
      });
    }
  });
}

/** Kills the process group, because workerd is a child of wrangler. */
async function kill(name) {
  const child = running.get(name);
  if ((child.exitCode ?? child.signalCode) !== null) return;
  process.kill(-child.pid, 'SIGKILL');
  await once(child, 'close');
}

const NODES = {
  a(NEIGHBORS = `b=${URLS.b},c=${URLS.c}`, ...flags) {
    const variables = { ...SHARED, NEIGHBORS };
    const command = [
      ...`wrangler dev --config examples/edge/wrangler.jsonc --ip 127.0.0.1 --port ${a}`.split(' '),
      `--persist-to=${at('workerd')}`,
      '--inspector-port=0',
      ...flags,
      ...Object.entries(variables).flatMap((pair) => ['--var', pair.join(':')]),
    ];
    return start('a', command, {
      NODE_EXTRA_CA_CERTS: at('ca.pem'),
      XDG_CONFIG_HOME: folder,
      // These keep wrangler from calling Cloudflare and from looking for updates.
      WRANGLER_SEND_METRICS: 'false',
      WRANGLER_HIDE_BANNER: 'true',
      CLOUDFLARE_CF_FETCH_ENABLED: 'false',
    });
  },
  b() {
    const command = `deno serve --no-prompt --allow-env --allow-net --allow-sys --host 127.0.0.1 --port ${b} examples/edge/deno.ts`;
    return start('b', command.split(' '), {
      NEIGHBORS: `a=${URLS.a},c=${URLS.c},d=127.0.0.1:${peerOfD}`,
      PEER_PORT: peerOfB,
      NODE_EXTRA_CA_CERTS: at('ca.pem'),
      DENO_DIR: at('deno'),
      DENO_NO_UPDATE_CHECK: '1',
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

test.after(async () => {
  await Promise.all([...running.keys()].map(kill));
  rmSync('examples/edge/.wrangler/tmp', { recursive: true, force: true });
});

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
  const startWorker = () => NODES.a(`b=${URLS.b}`, '--var', 'GOSSIP_PERIOD:manual');

  async function waitUntil(isReady) {
    const end = Date.now() + HANG_MS;
    while (!isReady(JSON.parse(await gossip('inspect', URLS.b, '--format', 'json')))) {
      assert.ok(Date.now() < end, 'the Worker does not call b');
      await sleep(200);
    }
  }

  await kill('a');
  await startWorker();
  await connect(NewsService, 'a').offerValue({ value: -1 }, options);
  await waitUntil(({ value }) => value === -1);
  await kill('a');
  await connect(NewsService, 'b').offerValue({ value: -2 }, options);
  const before = JSON.parse(await gossip('inspect', URLS.b, '--format', 'json'));
  await startWorker();
  // The second turn shows that the first one has ended, and has set the alarm again.
  await waitUntil(({ participations }) => participations >= before.participations + 2);
  assert.match(await gossip('inspect', URLS.a), /^its program starts each turn; .*\nvalue -2 /m);
});

test.run();
