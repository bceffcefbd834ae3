import { Code, createClient } from '@connectrpc/connect';
import { createGrpcTransport, createGrpcWebTransport } from '@connectrpc/connect-node';
import { createConnectTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EntryService } from '../../base/gen/gossip/v1/entries_pb.ts';
import {
  Health,
  HealthCheckResponse_ServingStatus as Status,
} from '../../base/gen/grpc/health/v1/health_pb.ts';
import { withNetwork } from '../../member/network.fixture.ts';
import { freePort } from '../../server/free-port.fixture.ts';
import { callJson, errorOf, LARGEST, testCluster } from '../cluster.fixture.ts';

const OWNER = { 'gossip-token': 'secret' };
const urlOf = ({ port }) => `http://127.0.0.1:${port}`;
const overGrpc = (node) =>
  createClient(EntryService, createGrpcTransport({ baseUrl: urlOf(node) }));
const overGrpcWeb = (node) =>
  createClient(EntryService, createGrpcWebTransport({ baseUrl: urlOf(node), httpVersion: '1.1' }));
const call = (node, method, ...rest) => callJson(node, `v1.EntryService/${method}`, ...rest);

function overHandler(node) {
  const fetch = (url, init) => node.fetch(new Request(url, init));
  const authorize = (next) => (request) => {
    request.header.set('gossip-token', 'secret');
    return next(request);
  };
  const options = { baseUrl: 'http://127.0.0.1', fetch, interceptors: [authorize] };
  return createClient(EntryService, createConnectTransport(options));
}

/** Returns a function that reads the next message of Watch. */
function watch(client, prefix = '') {
  const messages = client.watch({ prefix })[Symbol.asyncIterator]();
  return async () => {
    const { key, value, synced } = (await messages.next()).value;
    return synced ? 'synced' : [key, value];
  };
}

const ENTRANCES = {
  gRPC: ['serve', {}, overGrpc],
  'gRPC-web': ['serve', {}, overGrpcWeb],
  'a fetch handler': ['embed', { token: 'secret' }, overHandler],
};

for (const [entrance, [start, options, connect]] of Object.entries(ENTRANCES)) {
  testCluster(`${entrance}: puts, gets, lists and deletes any text`, async (cluster) => {
    await cluster.embed('b');
    const client = connect(await cluster[start]('a', options));
    for (const value of ['', '\uFEFFa', '🙂', '\0\r\n', '\x01'.repeat(LARGEST.length)]) {
      const key = '\uFEFF🙂\n';
      await client.put({ key, value });
      assert.ok((await client.get({ key })).value === value);
      const [listed] = (await client.list({})).entries;
      assert.ok(listed.key === key && listed.value === value);
      await client.delete({ key });
      assert.is((await errorOf(client.get({ key }))).code, Code.NotFound);
    }
    const tooLong = await errorOf(client.put({ key: 'k', value: `${LARGEST}x` }));
    assert.is(tooLong.code, Code.InvalidArgument);
  });

  testCluster(`${entrance}: Watch has the entries, the changes and the stop`, async (cluster) => {
    await cluster.embed('b');
    const node = await cluster[start]('a', options);
    const client = connect(node);
    for (const key of ['p/2', 'p/1', 'q', 'p/0']) await client.put({ key, value: 'old' });
    await client.delete({ key: 'p/0' });
    const next = watch(client, 'p/');
    for (const message of [['p/1', 'old'], ['p/2', 'old'], 'synced'])
      assert.equal(await next(), message);
    for (const key of ['q', 'p/1']) await client.put({ key, value: '' });
    await client.delete({ key: 'p/2' });
    assert.equal(await next(), ['p/1', '']);
    assert.equal(await next(), ['p/2', undefined]);
    const [error] = await Promise.all([errorOf(next()), node.stop?.(1000) ?? node.close()]);
    assert.is(error.code, Code.Unavailable);
  });
}

testCluster('answers plain JSON, and says what is wrong with it', async ({ serve }) => {
  const node = await serve('a');
  const entry = { key: 'k', value: '' };
  assert.equal(await call(node, 'Put', entry), {});
  assert.equal(await call(node, 'Get', { key: 'k' }), entry);
  assert.equal(await call(node, 'List'), { entries: [entry] });
  assert.equal(await call(node, 'Delete', { key: 'k' }), {});
  assert.is((await call(node, 'Get', { key: 'k' })).code, 'not_found');
  for (const [request, problem] of [
    [{ key: 'k' }, 'value is missing'],
    [{ value: 'v' }, 'key is missing'],
    [{ key: '\0b', value: 'v' }, 'U+0000'],
    [{ key: 'k', value: '\uD800' }, 'value'],
  ]) {
    const { code, message } = await call(node, 'Put', request);
    assert.is(code, 'invalid_argument');
    assert.match(message, problem);
  }
  assert.equal(await call(node, 'List'), {});
});

testCluster('JSON has lifetimes, batches and prefixes', async ({ serve }) => {
  const node = await serve('a', { neighbors: undefined, join: ['127.0.0.1:1'] });
  const puts = [
    { key: 'p/ttl', value: 'v', ttl: '5m' },
    { key: 'q', value: 'v', ephemeral: true },
    ...Array.from({ length: 60 }, (_, index) => ({ key: `r/${index}`, value: LARGEST })),
  ];
  assert.equal(await call(node, 'Write', { puts }), {});
  assert.equal(await call(node, 'Delete', { prefix: 'r/' }), {});
  const [timed, ...rest] = (await call(node, 'List')).entries;
  for (const { ttl } of [timed, await call(node, 'Get', { key: 'p/ttl' })])
    assert.match(ttl, /^(300|2\d\d(\.\d{1,3})?)s$/);
  assert.equal(rest, [{ key: 'q', value: 'v', owner: 'a' }]);
  for (const [method, request, code] of [
    ['Put', { key: 'k', value: 'v', ttl: '' }, 'invalid_argument'],
    ['Put', { key: 'k', value: 'v', ttl: 30 }, 'invalid_argument'],
    ['Delete', { prefix: '' }, 'invalid_argument'],
    ['Write', { puts: [{ key: 'k' }] }, 'invalid_argument'],
    ['Write', { puts: [...puts, ...puts] }, 'resource_exhausted'],
  ])
    assert.is((await call(node, method, request)).code, code);
  assert.equal(await call(node, 'Delete', { all: true }), {});
  assert.equal(await call(node, 'List'), {});
});

const JSON_ENTRANCES = {
  'Connect over HTTP/1.1': ['serve', createConnectTransport],
  'gRPC over HTTP/2': ['serve', createGrpcTransport],
  'gRPC-web': ['serve', (options) => createGrpcWebTransport({ ...options, httpVersion: '1.1' })],
  'a fetch handler': ['embed', createConnectTransport],
};

for (const [entrance, [start, createTransport]] of Object.entries(JSON_ENTRANCES)) {
  testCluster(`${entrance}: every method refuses an unknown JSON field`, async (cluster) => {
    const node = await cluster[start]('a', { token: 'secret' });
    const send = node.fetch ?? fetch;
    const transport = createTransport({
      baseUrl: urlOf({ port: node.port ?? 1 }),
      useBinaryFormat: false,
      fetch: (url, init) => send(new Request(url, init)),
    });
    for (const method of EntryService.methods) {
      // The request of another method has a field that this one lacks.
      const isList = method.name === 'List';
      const { input } = EntryService.method[isList ? 'get' : 'list'];
      const client = createClient({ ...EntryService, methods: [{ ...method, input }] }, transport);
      const answer = client[method.localName]({ key: 'k', pageSize: 1 }, { headers: OWNER });
      const error = await errorOf(answer[Symbol.asyncIterator]?.().next() ?? answer);
      assert.is(error.code, Code.InvalidArgument, method.name);
      assert.match(error.message, `"${isList ? 'key' : 'pageSize'}" is unknown`);
    }
  });
}

testCluster('List has each key once, in pages that a gRPC client accepts', async ({ serve }) => {
  const node = await serve('a');
  const { entries } = node.controller;
  for (let index = 0; index < 1001; index++) entries.put(`small/${index}`, '');
  for (let index = 0; index < 20; index++) entries.put(`large/${index}`, LARGEST);
  const client = overGrpc(node);
  for (const [prefix, pageSize, sizes] of [
    ['small/', 0, [1000, 1]],
    ['small/', 5000, [1000, 1]],
    ['small/99', 11, [11]],
    ['small/99', 4, [4, 4, 3]],
    ['large/', 0, [16, 4]],
  ]) {
    const pages = [];
    let pageToken = '';
    do {
      const page = await client.list({ prefix, pageSize, pageToken });
      pages.push(page.entries.map(({ key }) => key));
      pageToken = page.nextPageToken;
    } while (pageToken !== '');
    assert.equal(
      pages.map(({ length }) => length),
      sizes,
    );
    assert.equal(pages.flat(), [...new Set(pages.flat())].sort());
  }
});

testCluster('Watch gives a slow reader only the latest value', async ({ serve }) => {
  const node = await serve('a');
  const { entries } = node.controller;
  const next = watch(overGrpc(node));
  assert.is(await next(), 'synced');
  for (let index = 0; index < 300; index++) entries.put('k', LARGEST);
  entries.put('k', 'last');
  assert.equal(await next(), ['k', 'last']);
});

testCluster('Watch does not keep the first entries for a slow reader', async ({ embed }) => {
  await embed('b');
  const node = await embed('a', { token: 'secret' });
  const keys = Array.from({ length: 100 }, (_, index) => `${index}`);
  const putAll = (value) => node.write({ puts: keys.map((key) => ({ key, value })) });
  await putAll('old');
  const next = watch(overHandler(node));
  const listed = [await next()];
  await putAll('new');
  while (listed.at(-1) !== 'synced') listed.push(await next());
  assert.is(listed.length, 101);
  assert.ok(listed.filter(([, value]) => value === 'old').length < 50);
});

testCluster('entries and the stop need a token, except on loopback', async ({ serve, embed }) => {
  const methods = ['Put', 'Get', 'Delete', 'Write', 'List'].map(
    (name) => `v1.EntryService/${name}`,
  );
  const proxied = { 'x-forwarded-for': '203.0.113.9' };
  for (const [node, headers, code] of [
    [await serve('a', {}, '0.0.0.0'), OWNER, 'permission_denied'],
    [await serve('a'), proxied, 'permission_denied'],
    [await embed('a'), OWNER, 'permission_denied'],
    [await serve('a', { token: 'secret' }), { 'gossip-token': 'guess' }, 'unauthenticated'],
  ]) {
    for (const method of [...methods, 'Gossip/StopApplication'])
      assert.is((await callJson(node, method, { key: 'k', value: 'v' }, headers)).code, code);
  }
  const open = overGrpc(await serve('a', {}, '0.0.0.0'));
  assert.is((await errorOf(watch(open)())).code, Code.PermissionDenied);
  const guarded = await serve('a', { token: 'secret' }, '0.0.0.0');
  assert.is((await errorOf(watch(overGrpc(guarded))())).code, Code.Unauthenticated);
  assert.equal(await call(guarded, 'List', {}, OWNER), {});
  assert.equal(await callJson(guarded, 'Gossip/StopApplication', {}, OWNER), {});
  await guarded.stopped;
});

testCluster('metrics and InspectNode have counts, and no keys or values', async ({ serve }) => {
  const node = await serve('a');
  await call(node, 'Put', { key: 'private', value: 'private' });
  await call(node, 'Delete', { key: 'private2' });
  const metrics = await (await fetch(`${urlOf(node)}/metrics`)).text();
  for (const [name, count] of Object.entries({ entries: 1, tombstones: 1, entry_bytes: 54 }))
    assert.match(metrics, `gossip_${name}{node="a"} ${count}\n`);
  const state = (await callJson(node, 'v1.NodeService/InspectNode')).node;
  assert.equal([state.clock.entries, state.clock.tombstones], [1, 1]);
  assert.not.match(metrics + JSON.stringify(state), 'private');
});

testCluster('a node without a period says that it has no entries', async ({ serve }) => {
  const node = await serve('a', { period: undefined });
  const { code, message } = await call(node, 'Put', { key: 'k', value: 'v' });
  assert.is(code, 'failed_precondition');
  assert.match(message, 'start a with period');
  assert.is((await errorOf(watch(overGrpc(node))())).code, Code.FailedPrecondition);
});

testCluster('calls wait until an empty node has caught up', async ({ serve }) => {
  const peerPort = await freePort();
  const a = await serve('a', { neighbors: [`b=127.0.0.1:${peerPort}`], isNew: true });
  const health = createClient(Health, createGrpcTransport({ baseUrl: urlOf(a) }));
  const service = EntryService.typeName;
  const statuses = health.watch({ service })[Symbol.asyncIterator]();
  assert.is((await statuses.next()).value.status, Status.NOT_SERVING);
  assert.is((await health.check({ service })).status, Status.NOT_SERVING);
  assert.is((await health.check({})).status, Status.SERVING);
  const next = watch(overGrpc(a));
  const answers = Promise.all([call(a, 'Get', { key: 'k' }), call(a, 'List'), next()]);
  const abandoned = overGrpc(a).put({ key: 'late', value: 'v' }, { timeoutMs: 100 });
  assert.is((await errorOf(abandoned)).code, Code.DeadlineExceeded);

  const options = { join: [`127.0.0.1:${peerPort}`], neighbors: undefined, period: '10ms' };
  const b = await serve('b', { ...options, peerPort, isNew: true });
  b.controller.entries.put('k', 'v');
  b.controller.start();
  const entry = { key: 'k', value: 'v' };
  assert.equal(await answers, [entry, { entries: [entry] }, ['k', 'v']]);
  assert.is(await next(), 'synced');
  assert.is((await statuses.next()).value.status, Status.SERVING);
  assert.is((await call(a, 'Get', { key: 'late' })).code, 'not_found');
  await a.stop(0);
});

test('or else they fail with the reason', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { join: ['typo'], token: 'secret' });
    const client = overHandler(a);
    const key = 'k';
    const errors = Promise.all(
      [
        client.put({ key, value: 'v' }),
        client.delete({ key }),
        client.write({}),
        client.get({ key }),
        client.list({}),
        client.inspectEntry({ key }),
        watch(client)(),
      ].map(errorOf),
    );
    for (let second = 0; second < 9; second++) await network.pass(1000);
    for (const { code, rawMessage } of await errors) {
      assert.is(code, Code.Unavailable);
      assert.match(rawMessage, 'the node is not ready: no seed in join answers: typo:50052');
    }
  }));

test.run();
