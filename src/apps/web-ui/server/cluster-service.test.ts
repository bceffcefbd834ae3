import { Code, createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ClusterService } from '../../../base/gen/gossip/v1/cluster_pb.ts';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { serveNode } from '../../../node/index.ts';
import { createMemoryTransport } from '../../../transport/memory.ts';
import { MIN_VALUE } from '../../../transport/transport.ts';
import { withServer } from './server.fixture.ts';

const NODE_TOKEN = 'the-token-of-the-nodes';
const UI_TOKEN = 'the-token-of-the-web-ui';
const METHODS = ['sendNews', 'stopNode', 'restartNode', 'putEntry', 'deleteEntry'];
const showing = (token) => ({ headers: { 'gossip-token': token } });
const errorOf = (call) =>
  call.then(
    () => assert.unreachable('the call succeeded'),
    (error) => error,
  );

/** Serves the nodes a and b, whose clocks are not started, and a web UI that watches them. */
async function withPair(
  { newsRefusal = null, putRefusal = 'no puts', b = {}, supervisor = undefined, ...options },
  use,
) {
  const shared = {
    transport: createMemoryTransport(),
    token: NODE_TOKEN,
    period: '1h',
    port: 0,
    log() {},
  };
  const nodes = await Promise.all([
    serveNode({ ...shared, name: 'a', neighbors: ['b'], value: 9 }, '127.0.0.1'),
    serveNode({ ...shared, name: 'b', neighbors: ['a'], value: 5, ...b }, '127.0.0.1'),
  ]);
  const addresses = nodes.map(({ port }) => `127.0.0.1:${port}`);
  const hosts = { addresses, identity: { token: NODE_TOKEN }, readOnlyReason: null, newsRefusal };
  const values = () => nodes.map(({ controller }) => controller.node.value());
  try {
    await withServer({ hosts: { ...hosts, putRefusal, supervisor }, ...options }, (baseUrl) => {
      const transport = createConnectTransport({ baseUrl, httpVersion: '1.1' });
      const client = createClient(ClusterService, transport);
      /** Returns the first report to a new viewer that passes the check. */
      async function view(check) {
        const messages = createClient(SimulationService, transport).watchHosts(
          { includesDownNodes: true },
          { timeoutMs: 30_000, ...showing(UI_TOKEN) },
        );
        for await (const { nodeServices } of messages)
          if (nodeServices !== undefined && check(nodeServices)) return nodeServices;
      }
      return use({ client, view, nodes, addresses, values });
    });
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

test('each piece of news is below all values, even those of a node that is down', () =>
  withPair({}, async ({ client, nodes, values }) => {
    assert.is((await client.sendNews({ node: 'a' })).value, 4);
    await Promise.all([client.sendNews({ node: 'b' }), client.sendNews({ node: 'b' })]);
    assert.equal(values(), [4, 2]);
    await nodes[1].stop();
    assert.is((await client.sendNews({ node: 'a' })).value, 1);
    assert.match(
      (await errorOf(client.sendNews({ node: 'b' }))).message,
      'no node named "b" is up',
    );
  }));

test('every viewer sees that a node is stopping, until it is down', () => {
  const stopped = Promise.withResolvers();
  const supervisor = { stop: () => stopped.promise };
  return withPair({ supervisor }, async ({ client, view, nodes }) => {
    await view(({ nodes }) => nodes.length === 2);
    const response = client.stopNode({ node: 'b' });
    assert.equal((await view(({ stopping }) => stopping.length > 0)).stopping, ['b']);
    stopped.resolve(nodes[1].stop());
    await response;
    const { stopping, isDown } = await view(() => true);
    assert.equal([stopping, isDown], [[], [false, true]]);
  });
});

test('says so if no value is smaller', () =>
  withPair({ b: { value: MIN_VALUE } }, async ({ client, values }) => {
    const { code, message } = await errorOf(client.sendNews({ node: 'a' }));
    assert.is(code, Code.FailedPrecondition);
    assert.match(message, 'no value is smaller than -2147483648');
    assert.equal(values(), [9, MIN_VALUE]);
  }));

test('news goes only to the name of a node that takes its own turns', () =>
  withPair({ b: { period: undefined } }, async ({ client, addresses, values }) => {
    for (const node of ['b', '', addresses[0]])
      assert.is((await errorOf(client.sendNews({ node }))).code, Code.FailedPrecondition);
    assert.equal(values(), [9, 5]);
  }));

test('the right to step permits none of the methods, even with the token', () =>
  withPair({ newsRefusal: 'no news', token: UI_TOKEN }, async ({ client, values }) => {
    const { newsRefusal, mayStop } = await client.getCluster({}, showing(UI_TOKEN));
    assert.equal([newsRefusal, mayStop], ['no news', false]);
    for (const method of METHODS) {
      const { code } = await errorOf(client[method]({ node: 'a' }, showing(UI_TOKEN)));
      assert.is(code, Code.PermissionDenied, method);
    }
    assert.equal(values(), [9, 5]);
  }));

test('all methods need the token of the server', () =>
  withPair({ token: UI_TOKEN }, async ({ client, values }) => {
    for (const method of [...METHODS, 'listEntries', 'getEntry']) {
      for (const options of [{}, showing(NODE_TOKEN)]) {
        const { code } = await errorOf(client[method]({ node: 'a' }, options));
        assert.is(code, Code.Unauthenticated, method);
      }
    }
    assert.equal(values(), [9, 5]);
    assert.is((await client.sendNews({ node: 'a' }, showing(UI_TOKEN))).value, 4);
  }));

test('follows news that another caller offers while nobody watches', () =>
  withPair({ token: UI_TOKEN }, async ({ client, view, nodes: [a, b] }) => {
    await client.sendNews({ node: 'a' }, showing(UI_TOKEN));
    a.controller.offer(-3);
    await a.controller.takeTurn();
    const { spread } = await view(({ spread }) => spread?.subject.value === -3 && spread.isOver);
    const times = [a, b].map(({ controller }) => controller.node.changedAt());
    assert.equal([spread.subject.value, spread.delaysMs], [-3, [0, times[1] - times[0]]]);
    assert.equal((await view(() => true)).spread, spread);
  }));

test('without a token of its own, the server shows and puts no entries', () =>
  withPair({ putRefusal: null }, async ({ client }) => {
    for (const method of ['listEntries', 'getEntry', 'putEntry', 'deleteEntry']) {
      const { code, message } = await errorOf(client[method]({ node: 'a', key: 'k', value: 'v' }));
      assert.is(code, Code.PermissionDenied);
      assert.match(message, 'GOSSIP_TOKEN');
    }
  }));

test('the right to send news lets a visitor list entries, but not put one', () =>
  withPair({ token: UI_TOKEN }, async ({ client, nodes }) => {
    const { entries } = nodes[0].controller;
    for (let key = 100; key < 151; key++) entries.put(`${key}`, 'v');
    const list = (prefix) => client.listEntries({ node: 'a', prefix }, showing(UI_TOKEN));
    const all = await list('');
    const some = await list('15');
    assert.equal([all.entries.length, all.hasMore, some.hasMore], [50, true, false]);
    assert.equal(
      some.entries.map(({ key }) => key),
      ['150'],
    );
    const put = client.putEntry({ node: 'a', key: 'k', value: 'v' }, showing(UI_TOKEN));
    assert.is((await errorOf(put)).rawMessage, 'no puts');
    assert.is(entries.find('k'), undefined);
  }));

test('follows a put of the largest value, and passes on why a node refuses one', () =>
  withPair({ token: UI_TOKEN, putRefusal: null }, async ({ client, view, nodes }) => {
    const put = (key, value) => client.putEntry({ node: 'b', key, value }, showing(UI_TOKEN));
    await put('色', '"'.repeat(65_536));
    const { spread } = await view(({ spread }) => spread?.isOver);
    const slots = nodes.map(({ controller }) => controller.entries.find('色'));
    assert.equal(spread.subject, { case: 'key', value: '色' });
    assert.equal(
      spread.arrivedAtMs,
      slots.map(({ arrivedAt }) => arrivedAt),
    );
    const { code, rawMessage } = await errorOf(put('k', 'x'.repeat(65_537)));
    assert.equal(
      [code, rawMessage],
      [Code.InvalidArgument, 'value has 65,537 bytes: shorten it to 65,536 bytes'],
    );
  }));

test('finds any part of a key without case and accents, in pages', () =>
  withPair({ token: UI_TOKEN }, async ({ client, nodes }) => {
    const { entries } = nodes[0].controller;
    for (let key = 1000; key < 3500; key++) entries.put(`flags/Zürich/feature-${key}`, 'on 🙂');
    async function list(request) {
      const page = await client.listEntries({ node: 'a', ...request }, showing(UI_TOKEN));
      return [page.entries.length, page.entries[0]?.key.slice(-4), page.hasMore];
    }
    assert.equal(await list({ search: 'ZURICH/feature-3217' }), [1, '3217', false]);
    assert.equal(await list({ search: 'feature-2', page: 19 }), [50, '2950', false]);
    assert.equal(await list({ page: 30 }), [50, '2500', true]);
    assert.equal(await list({ page: 50 }), [0, undefined, false]);
    const cut = await client.listEntries({ node: 'a', maxValueLength: 2 }, showing(UI_TOKEN));
    assert.is(cut.entries[0].value, 'on');
  }));

test('puts with a TTL, says who has the write, and deletes', () =>
  withPair({ token: UI_TOKEN, putRefusal: null }, async ({ client, view, nodes }) => {
    const call = (method, more) =>
      client[method]({ node: 'b', key: 'k', ...more }, showing(UI_TOKEN));
    await Promise.all(nodes.map(({ controller }) => controller.waitToRead()));
    await call('putEntry', { value: 'v', ttl: '1h' });
    await view(({ spread }) => spread?.isOver);
    const { entry, same, behind } = await call('getEntry');
    assert.equal(
      [entry.value, Math.ceil(Number.parseFloat(entry.ttl) / 600), same, behind],
      ['v', 6, ['a', 'b'], []],
    );
    await call('deleteEntry');
    assert.is((await call('getEntry')).entry, undefined);
    assert.is(nodes[1].controller.entries.get('k'), undefined);
  }));

test('a write that a node has but cannot save may still spread, and the next is refused', () => {
  let isBroken = false;
  function save() {
    if (isBroken) throw new Error('the disk is gone');
  }
  const b = { storage: { load: () => null, save } };
  return withPair({ token: UI_TOKEN, putRefusal: null, b }, async ({ client, view, nodes }) => {
    const put = (value) => client.putEntry({ node: 'b', key: 'k', value }, showing(UI_TOKEN));
    await put('saved');
    isBroken = true;
    assert.match(
      (await errorOf(put('unsaved'))).rawMessage,
      /^not saved, but it may still spread: the node could not save/,
    );
    await view(({ nodes }) => nodes[1]?.clock.saveProblem);
    const { code, rawMessage } = await errorOf(put('refused'));
    assert.equal(
      [code, rawMessage],
      [Code.FailedPrecondition, 'the node could not save its state: see its log'],
    );
    assert.is(nodes[1].controller.entries.get('k').value, 'unsaved');
    isBroken = false;
  });
});

test('only a server with a token shows the tags of members', async () => {
  for (const token of [UI_TOKEN, undefined]) {
    await withPair(
      { b: { tags: { role: 'db' } }, ...(token && { token }) },
      async ({ view, nodes }) => {
        await Promise.all(nodes.map(({ controller }) => controller.waitToRead()));
        const { members } = await view(
          ({ nodes, members }) =>
            members.length === 2 && nodes.every(({ clock }) => !clock.readinessProblem),
        );
        assert.equal({ ...members[1].tags }, token ? { role: 'db' } : {});
      },
    );
  }
});

test.run();
