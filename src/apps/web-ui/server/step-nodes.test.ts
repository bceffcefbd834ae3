import { Code, createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { serveNode } from '../../../node/index.ts';
import { createMemoryTransport } from '../../../transport/memory.ts';
import { withServer } from './server.fixture.ts';

const NODE_TOKEN = 'the-token-of-the-nodes';
const UI_TOKEN = 'the-token-of-the-web-ui';
const PATH = [
  { name: 'a', neighbors: ['b'], value: 9 },
  { name: 'b', neighbors: ['a', 'c'], value: 7 },
  { name: 'c', neighbors: ['b'], value: 5 },
];
const ROUND = { step: { case: 'round', value: true } };
const RESET = { step: { case: 'reset', value: true } };
const gossipAt = (address) => ({ step: { case: 'gossip', value: address } });
const showing = (token) => ({ headers: { 'gossip-token': token } });

/** Serves a path of three nodes that require a token, and a web UI that watches them. */
async function withPath({ readOnlyReason = null, optionsOf = (_) => ({}), ...options }, use) {
  const shared = { transport: createMemoryTransport(), token: NODE_TOKEN, port: 0, log() {} };
  const nodes = await Promise.all(
    PATH.map((node, index) =>
      serveNode({ ...node, ...shared, ...optionsOf(node), seed: 1, index }, '127.0.0.1'),
    ),
  );
  const addresses = nodes.map(({ port }) => `127.0.0.1:${port}`);
  const hosts = { addresses, identity: { token: NODE_TOKEN }, readOnlyReason };
  const histories = () => nodes.map(({ controller }) => controller.node.history());
  try {
    await withServer({ hosts, ...options }, (baseUrl, server) => {
      const transport = createConnectTransport({ baseUrl, httpVersion: '1.1' });
      const client = createClient(SimulationService, transport);
      return use({ client, server, nodes, hosts, addresses, histories });
    });
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

const codeOf = (call) =>
  call.then(
    () => 'ok',
    (error) => error.code,
  );

/** Returns a function that reads a stream until it has a report that passes a check. */
function watch(client, options = {}) {
  const messages = client.watchHosts({ includesDownNodes: true }, options)[Symbol.asyncIterator]();
  return async (isWanted = (_) => true) => {
    for (;;) {
      const { nodeServices } = (await messages.next()).value;
      if (nodeServices && isWanted(nodeServices)) return nodeServices;
    }
  };
}

test('steps one node, all nodes in order, and resets them, also without a watcher', () =>
  withPath({}, async ({ client, nodes, addresses, histories }) => {
    const first = await client.stepNodes(gossipAt(addresses[0]));
    assert.equal([first.problems, first.agree, first.isSettled], [[], false, false]);
    assert.equal(histories(), [[9, 7], [7, 7], [5]]);

    await client.stepNodes(RESET);
    assert.equal(histories(), [[9], [7], [5]]);
    await client.stepNodes(ROUND);
    assert.equal(
      nodes.map(({ controller }) => controller.node.turns()),
      [1, 1, 1],
    );
    assert.equal(histories()[0].slice(0, 2), [9, 7], 'a was before c');
    const last = await client.stepNodes(ROUND);
    assert.equal([last.agree, last.isSettled], [true, true]);
  }));

test('nodes that learn take their turns in the order of their ids, not of their addresses', () => {
  const ids = { a: 30, b: 20, c: 10 };
  const optionsOf = ({ name, neighbors }) => ({
    algorithm: 'overdue',
    numbers: [name, ...neighbors].map((node) => ids[node]),
  });
  return withPath({ optionsOf }, async ({ client, histories }) => {
    await client.stepNodes(ROUND);
    assert.equal(histories(), [
      [9, 5, 5],
      [7, 5, 5, 5],
      [5, 5],
    ]);
  });
});

test('watchers get a whole round in one report, with the partner of each turn', () =>
  withPath({}, async ({ client }) => {
    const next = watch(client);
    await next();
    await client.stepNodes(ROUND);
    const { nodes, addressCount, readOnlyReason, needsToken } = await next();
    assert.equal(
      nodes.map(({ turns }) => turns),
      [1, 1, 1],
    );
    assert.equal([nodes[0].lastPartner, nodes[2].lastPartner], ['b', 'b']);
    assert.equal([addressCount, readOnlyReason, needsToken], [3, '', false]);
    await client.stepNodes(RESET);
    assert.equal(
      (await next()).nodes.map(({ lastPartner }) => lastPartner),
      ['', '', ''],
    );
  }));

test('a node that is down has no turn, and the rest settle without agreeing', () =>
  withPath({}, async ({ client, nodes, addresses }) => {
    const next = watch(client);
    await next();
    await nodes[1].stop();
    await next(({ isDown }) => isDown[1]);
    const { problems, agree, isSettled } = await client.stepNodes(ROUND);
    assert.equal([problems, agree, isSettled], [[], false, true]);
    const [a] = (await next(({ nodes }) => nodes[0].turns === 1)).nodes;
    assert.equal(a.lastPartner, '');
    assert.match(a.problem, 'a got no answer from b');
    assert.is(await codeOf(client.stepNodes(gossipAt(addresses[1]))), Code.FailedPrecondition);
  }));

test('calls only watched nodes, and only for a step that it understands', () =>
  withPath({}, async ({ client, histories }) => {
    assert.is(await codeOf(client.stepNodes(gossipAt('127.0.0.1:1'))), Code.FailedPrecondition);
    for (const request of [{}, gossipAt(''), { step: { case: 'reset', value: false } }])
      assert.is(await codeOf(client.stepNodes(request)), Code.InvalidArgument);
    assert.equal(histories(), [[9], [7], [5]]);
  }));

test('no token steps a read-only server, until it gets a target that allows it', () =>
  withPath({ readOnlyReason: 'not yet', token: UI_TOKEN }, async (path) => {
    const { client, server, hosts, histories } = path;
    const next = watch(client, showing(UI_TOKEN));
    assert.is((await next()).readOnlyReason, 'not yet');
    assert.is(await codeOf(client.stepNodes(ROUND, showing(UI_TOKEN))), Code.PermissionDenied);
    assert.equal(histories(), [[9], [7], [5]]);

    server.setHosts(null);
    server.setHosts({ ...hosts, addresses: hosts.addresses.slice(0, 1), readOnlyReason: null });
    const { nodes } = await next(({ readOnlyReason }) => readOnlyReason === '');
    assert.is(nodes.length, 1);
    await client.stepNodes(ROUND, showing(UI_TOKEN));
    assert.equal(histories(), [[9, 7], [7, 7], [5]]);
  }));

test('steps require the token, which does not permit starting', () => {
  const publicUrls = [new URL('http://gossip.example.org')];
  return withPath({ token: UI_TOKEN, publicUrls }, async ({ client, addresses, histories }) => {
    for (const request of [ROUND, RESET, gossipAt(addresses[0])]) {
      for (const options of [{}, showing(NODE_TOKEN), showing(UI_TOKEN.slice(1))])
        assert.is(await codeOf(client.stepNodes(request, options)), Code.Unauthenticated);
    }
    const foreign = { headers: { 'gossip-token': UI_TOKEN, origin: 'http://other.example' } };
    assert.is(await codeOf(client.stepNodes(ROUND, foreign)), Code.PermissionDenied);
    assert.equal(histories(), [[9], [7], [5]]);

    assert.is(await codeOf(client.stepNodes(ROUND, showing(UI_TOKEN))), 'ok');
    for (const method of ['startSimulations', 'cancelSimulation', 'previewGraph'])
      assert.is(await codeOf(client[method]({}, showing(UI_TOKEN))), Code.PermissionDenied);
  });
});

test.run();
