import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { testCluster } from '../../node/cluster.fixture.ts';
import { createNodePlatform } from '../../node/node-platform.ts';
import type { Platform } from '../../node/open-node.ts';
import type { EmbeddedNode } from '../../node/options.ts';
import { createService, WEB_PLATFORM } from '../../node/service.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { TOKEN, withNetwork } from '../network.fixture.ts';

const OPTIONS = { period: '20ms', peerToken: TOKEN, log() {} };

/** Waits until all nodes know each other, and each has had an answer from all others. Then it closes them. */
async function assertJoined(nodes: EmbeddedNode[]): Promise<void> {
  while (nodes.some((node) => node.members().length < nodes.length)) await sleep(10);
  const headers = { 'content-type': 'application/json' };
  const init = { method: 'POST', headers, body: '{}' };
  for (const { fetch } of nodes) {
    for (let answered = 0; answered < nodes.length - 1; await sleep(10)) {
      const response = await fetch(new Request('http://a/gossip.v1.NodeService/InspectNode', init));
      const { neighbors = [] } = (await response.json()).node;
      answered = neighbors.filter(({ answeredAtMs }) => answeredAtMs).length;
    }
  }
  await Promise.all(nodes.map((node) => node.close()));
}

test('a node that is its own seed waits in silence', () =>
  withNetwork(async ({ start, pass }) => {
    const a = await start('a', { join: ['a'] });
    await pass(100_000);
    assert.equal([a.members(), a.lines], [['a'], []]);
  }));

test('a seed may start later, and is logged once a minute until then', () =>
  withNetwork(async ({ start, pass }) => {
    const b = await start('b', { join: ['a'] });
    await pass(90_000);
    assert.is(b.lines.length, 2);
    assert.match(b.lines[0], /^a seed in join does not answer .*"seed":"a:50052"/);
    const a = await start('a', { join: ['a'] });
    await pass(3000);
    for (const node of [a, b]) assert.equal(node.members(), ['a', 'b']);
  }));

testCluster('a custom transport may have fields of its own', async ({ embed }) => {
  const transport = { ...createMemoryTransport(), connections: new Map() };
  assert.equal((await embed('a', { join: ['a'], transport })).members(), ['a']);
});

test('a seed may be a load balancer that first leads each node to itself', () =>
  withNetwork(async (network) => {
    const nodes = [];
    for (const name of 'ab') {
      network.route = () => name;
      nodes.push(await network.start(name, { join: ['balancer'] }));
      await network.pass(100);
    }
    network.route = (name) => (name === 'balancer' ? 'a' : name);
    await network.pass(3000);
    for (const node of nodes) assert.equal(node.members(), ['a', 'b']);
  }));

timedTest(
  'a name with many addresses is looked up again, and advertise has a default',
  async () => {
    const ports = [];
    const platform: Platform = {
      ...createNodePlatform(),
      resolveSeed: async (seed) =>
        ports.map((port) => ({ ...seed, address: { host: '127.0.0.1', port } })),
    };
    const nodes = [];
    for (const name of 'abc') {
      const options = { ...OPTIONS, name, join: ['localhost:1'], peerPort: 0 };
      nodes.push(await createService(options, platform));
    }
    ports.push(...nodes.map(({ peerPort }) => peerPort));
    await assertJoined(nodes);
  },
);

timedTest('seeds and members may have URLs', async () => {
  const nodes = new Map<string, EmbeddedNode>();
  const platform: Platform = {
    ...WEB_PLATFORM,
    postExchange: async ({ host, url }, request) =>
      nodes
        .get(host)
        .fetch(
          new Request(`${url}/gossip.v1.NeighborService/Exchange`, { ...request, method: 'POST' }),
        ),
  };
  for (const name of 'abc') {
    const options = { ...OPTIONS, name, join: ['https://a'], advertise: `https://${name}` };
    nodes.set(name, await createService(options, platform));
  }
  await assertJoined([...nodes.values()]);
});

test.run();
