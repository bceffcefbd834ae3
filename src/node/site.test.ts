import { get, request } from 'node:http';
import { connect, constants } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { fromBinary } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import {
  createConnectTransport,
  createGrpcTransport,
  createGrpcWebTransport,
} from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Gossip } from '../base/gen/gossip/gossip_pb.ts';
import { NeighborService, NodeService, StepService } from '../base/gen/gossip/v1/node_pb.ts';
import {
  Health,
  HealthCheckResponse_ServingStatus as Status,
} from '../base/gen/grpc/health/v1/health_pb.ts';
import { ServerReflection } from '../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { fetchHandler } from '../server/http/connect/fetch.ts';
import { createMemoryTransport } from '../transport/memory.ts';
import { readNodeOptions } from './environment.ts';
import { createNodePlatform } from './node-platform.ts';
import { NODE, runnerOf, sendRaw, testInTime, withNode } from './served-node.fixture.ts';
import { createService } from './service.ts';

const ORIGIN = 'http://localhost:8080';

/** Runs the same test with a server on one port, and with the fetch handler. */
function onBoth(
  what: string,
  use: (call: (path: string, init?: RequestInit) => Promise<Response>) => Promise<void>,
  variables = {},
): void {
  const all = { ...NODE, ALLOW_ORIGINS: `https://example.org, ${ORIGIN}`, ...variables };
  testInTime(`one port: ${what}`, () =>
    withNode(all, {}, (_, url) => use((path, init) => fetch(url + path, init))),
  );
  testInTime(`fetch handler: ${what}`, async () => {
    const options = { ...readNodeOptions(all), transport: createMemoryTransport() };
    const { fetch } = await createService(options, createNodePlatform());
    await use((path, init) => fetch(new Request(`http://127.0.0.1${path}`, init)));
  });
}

const VALUE = '/gossip.Gossip/CurrentValue';
const ASKED = {
  method: 'POST',
  headers: { 'Content-Type': 'application/json' },
  body: '{}',
} as const;

onBoth('Connect JSON', async (call) => {
  assert.equal(await (await call(VALUE, ASKED)).json(), { value: 50 });
});

onBoth('gRPC-web, to the byte', async (call) => {
  const response = await call(VALUE, {
    method: 'POST',
    headers: { 'Content-Type': 'application/grpc-web+proto' },
    body: Uint8Array.of(0, 0, 0, 0, 0),
  });
  const bytes = new Uint8Array(await response.arrayBuffer());
  // A message of 2 bytes, field 1 of value 50; then the trailers.
  assert.equal([...bytes.subarray(0, 8)], [0, 0, 0, 0, 2, 8, 50, 0x80]);
  assert.match(new TextDecoder().decode(bytes.subarray(12)), /grpc-status: 0/);
});

onBoth('/healthz, /metrics, and nothing else', async (call) => {
  const health = await call('/healthz?verbose');
  assert.is(health.status, 200);
  assert.is(await health.text(), 'serving\n');
  const metrics = await call('/metrics');
  assert.match(metrics.headers.get('Content-Type') ?? '', /^text\/plain; version=0\.0\.4/);
  const text = await metrics.text();
  assert.match(text, /^gossip_value\{node="sim-g0-n5"\} 50$/m);
  assert.match(text, /^process_resident_memory_bytes\{.*\} \d+$/m);
  assert.match(text, /^gossip_exchanges_total\{outcome="initiated",node="sim-g0-n5"\} 0$/m);
  for (const [path, init] of [
    ['/', {}],
    ['/healthz/', {}],
    ['/healthz', { method: 'POST' }],
  ] as const) {
    const nothing = await call(path, init);
    assert.is(nothing.status, 404, path);
    await nothing.text();
  }
});

onBoth('CORS for the origins listed only', async (call) => {
  const asked = (origin: string) =>
    call(VALUE, {
      method: 'OPTIONS',
      headers: { Origin: origin, 'Access-Control-Request-Method': 'POST' },
    });
  const allowed = await asked(ORIGIN);
  assert.is(allowed.status, 204);
  assert.is(allowed.headers.get('Access-Control-Allow-Origin'), ORIGIN);
  assert.match(allowed.headers.get('Access-Control-Allow-Methods') ?? '', /POST/);
  assert.match(allowed.headers.get('Access-Control-Allow-Headers') ?? '', /X-Grpc-Web/);
  assert.match(allowed.headers.get('Access-Control-Allow-Headers') ?? '', /traceparent/);
  for (const origin of ['http://localhost:8081', `${ORIGIN}.evil`, 'null']) {
    const refused = await asked(origin);
    assert.is(refused.headers.get('Access-Control-Allow-Origin'), null);
    assert.is(refused.headers.get('Access-Control-Allow-Methods'), null);
    assert.is(refused.headers.get('Vary'), 'Origin');
  }
  const answer = await call(VALUE, { ...ASKED, headers: { ...ASKED.headers, Origin: ORIGIN } });
  assert.is(answer.headers.get('Access-Control-Allow-Origin'), ORIGIN);
  assert.match(answer.headers.get('Access-Control-Expose-Headers') ?? '', /Grpc-Status/);
  assert.equal(await answer.json(), { value: 50 });
});

onBoth('a deadline of over 24.8 days does not end a stream', async (call) => {
  for (const [type, headers] of [
    ['grpc-web+json', { 'grpc-timeout': '27000H' }],
    ['connect+json', { 'connect-timeout-ms': `${2 ** 31}` }],
  ] as const) {
    const response = await call('/grpc.health.v1.Health/Watch', {
      method: 'POST',
      headers: { ...headers, 'Content-Type': `application/${type}` },
      body: Uint8Array.of(0, 0, 0, 0, 2, ...Buffer.from('{}')),
    });
    const reader = response.body!.getReader();
    assert.match(
      Buffer.from((await reader.read()).value!).toString(),
      /^.{5}\{"status":"SERVING"\}$/s,
    );
    assert.is(await Promise.race([reader.read(), sleep(100, 'open')]), 'open');
    void reader.cancel();
  }
});

onBoth(
  'a required token guards both services, but not health checks',
  async (call) => {
    const ask = async (path, token) => {
      const headers = { ...ASKED.headers, Origin: ORIGIN, ...(token && { 'gossip-token': token }) };
      const response = await call(path, { ...ASKED, headers });
      assert.is(response.headers.get('Access-Control-Allow-Origin'), ORIGIN);
      return (await response.json()).code ?? 'ok';
    };
    for (const { parent, name } of [...Gossip.methods, ...NodeService.methods]) {
      for (const token of [undefined, 'secreT', 'secret2'])
        assert.is(await ask(`/${parent.typeName}/${name}`, token), 'unauthenticated', name);
    }
    assert.is(await ask(VALUE, 'secret'), 'ok');
    assert.is(await ask('/grpc.health.v1.Health/Check'), 'ok');
    assert.is(await (await call('/healthz')).text(), 'serving\n');
  },
  { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 'secret' },
);

onBoth('ConfigureNode rejects what no node could be started with', async (call) => {
  for (const [body, message] of [
    [{ repetitions: 0 }, /^repetitions is 0/],
    [{ seed: `${2n ** 63n}` }, /^seed is /],
    [{ graphHash: 'abc' }, /^graphHash is "abc"/],
  ]) {
    const response = await call('/gossip.v1.NodeService/ConfigureNode', {
      ...ASKED,
      body: JSON.stringify(body),
    });
    assert.match((await response.json()).message, message);
  }
});

testInTime('fetch handler: tells a gRPC client at once which protocols it has', async () => {
  const options = { name: 'a', neighbors: ['b'], transport: createMemoryTransport() };
  const { fetch } = await createService(options, createNodePlatform());
  const headers = { 'Content-Type': 'application/grpc+proto' };
  const asked = { method: 'POST', headers, body: new ReadableStream(), duplex: 'half' };
  const response = await fetch(new Request(`http://127.0.0.1${VALUE}`, asked));
  assert.match(response.headers.get('grpc-message'), 'use gRPC-web or Connect');
});

testInTime('fetch handler: closes a call without a message', async () => {
  const routes = (router) => router.service(Gossip, {});
  const handler = fetchHandler({ routes, pages: { isServing: () => true }, allowOrigins: [] }, 50);
  const body = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from('{')) });
  const asked = { ...ASKED, body, duplex: 'half' } as RequestInit;
  assert.is((await handler(new Request(`http://127.0.0.1${VALUE}`, asked))).status, 503);
});

testInTime('one port: allows no origin by default', () =>
  withNode({}, {}, async (_, url) => {
    const answer = await fetch(url + VALUE, {
      ...ASKED,
      headers: { ...ASKED.headers, Origin: url },
    });
    assert.is(answer.headers.get('Access-Control-Allow-Origin'), null);
    await answer.text();
  }),
);

testInTime('one port: serves HTTP/1.1 and HTTP/2 at once, and survives other protocols', () =>
  withNode({}, {}, async ({ port }, url) => {
    const session = connect(url);
    const stream = session.request({ [constants.HTTP2_HEADER_PATH]: '/healthz' });
    const second = await new Promise((resolve, reject) => {
      let text = '';
      stream.on('data', (bytes) => (text += bytes));
      stream.on('end', () => resolve(text));
      stream.on('error', reject);
    });
    assert.is(second, 'serving\n');
    const first = await new Promise((resolve, reject) => {
      get(`${url}/healthz`, (response) => {
        response.resume();
        resolve(response.statusCode);
      }).on('error', reject);
    });
    assert.is(first, 200);
    session.close();
    assert.match(await sendRaw(port, 'nonsense\r\n\r\n'), /^HTTP\/1.1 400/);
    await sendRaw(port, 'PRI * HTTP/2.0\r\n\r\nnonsense');
    assert.is((await fetch(`${url}/healthz`)).status, 200, 'still up');
  }),
);

testInTime('one port: reads a body that arrives in pieces', () =>
  withNode({}, {}, async (_, url) => {
    const text = await new Promise((resolve, reject) => {
      const call = request(url + VALUE, { method: 'POST', headers: ASKED.headers }, (response) => {
        let body = '';
        response.on('data', (bytes) => (body += bytes));
        response.on('end', () => resolve(body));
      });
      call.on('error', reject);
      call.write('{');
      setTimeout(() => call.end('}'), 30);
    });
    assert.is(text, '{"value":50}');
  }),
);

testInTime('health: Check and Watch report SERVING until the node stops', () =>
  withNode({}, {}, async (node, url) => {
    const health = createClient(Health, createGrpcTransport({ baseUrl: url }));
    const services = [Gossip, NodeService, NeighborService, StepService, Health, ServerReflection];
    for (const service of ['', ...services.map(({ typeName }) => typeName)]) {
      assert.is((await health.check({ service })).status, Status.SERVING, service);
    }
    const error = await health.check({ service: 'gossip.Nothing' }).catch(ConnectError.from);
    assert.is((error as ConnectError).code, Code.NotFound);
    const abort = new AbortController();
    for await (const { status } of health.watch(
      { service: 'gossip.Nothing' },
      { signal: abort.signal },
    )) {
      assert.is(status, Status.SERVICE_UNKNOWN);
      break;
    }
    abort.abort();
    const seen: Status[] = [];
    for await (const { status } of health.watch({ service: '' })) {
      seen.push(status);
      if (seen.length === 1) void node.stop();
    }
    assert.equal(seen, [Status.SERVING, Status.NOT_SERVING]);
  }),
);

testInTime('health and reflection leave out the StepService that a node with storage lacks', () =>
  withNode(
    {},
    { storage: { load: async () => undefined, save: async () => {} } },
    async (_, baseUrl) => {
      const transport = createGrpcTransport({ baseUrl });
      const checked = createClient(Health, transport).check({ service: StepService.typeName });
      assert.is(await checked.catch(({ code }) => code), Code.NotFound);
      const [{ messageResponse }] = await Array.fromAsync(
        createClient(ServerReflection, transport).serverReflectionInfo(
          createAsyncIterable([{ messageRequest: { case: 'listServices', value: '' } }]),
        ),
      );
      const names = messageResponse.value.service.map(({ name }) => name);
      assert.equal(
        [NodeService, StepService].map(({ typeName }) => names.includes(typeName)),
        [true, false],
      );
    },
  ),
);

testInTime('one port: responds with gzip to a client that lists deflate first', () =>
  withNode({}, {}, async (_, url) => {
    const { headers } = await fetch(url + VALUE, {
      method: 'POST',
      headers: { 'Content-Type': 'application/grpc-web', 'grpc-accept-encoding': 'deflate,gzip' },
      body: new Uint8Array(5),
    });
    assert.is(headers.get('grpc-encoding'), 'gzip');
  }),
);

testInTime('reflection: returns services and files, and reports unknown names', () =>
  withNode({}, {}, async (_, url) => {
    const reflection = createClient(ServerReflection, createGrpcTransport({ baseUrl: url }));
    const symbols = [
      'gossip.Gossip',
      'gossip.Gossip.History',
      'gossip.ValueEntry',
      'gossip.ValueEntry.value',
      'grpc.health.v1.HealthCheckResponse.ServingStatus',
    ];
    async function* questions() {
      yield { host: 'h', messageRequest: { case: 'listServices' as const, value: '' } };
      for (const value of symbols) {
        yield { messageRequest: { case: 'fileContainingSymbol' as const, value } };
      }
      yield { messageRequest: { case: 'fileByFilename' as const, value: 'gossip/gossip.proto' } };
      const value = 'gossip.Nothing';
      yield { messageRequest: { case: 'fileContainingSymbol' as const, value } };
      yield { messageRequest: { case: 'fileByFilename' as const, value } };
      yield { messageRequest: { case: 'allExtensionNumbersOfType' as const, value } };
      const extension = { containingType: 'gossip.ValueEntry', extensionNumber: 100 };
      yield { messageRequest: { case: 'fileContainingExtension' as const, value: extension } };
      yield { messageRequest: { case: undefined } };
    }
    const answers: string[] = [];
    for await (const answer of reflection.serverReflectionInfo(questions())) {
      const { case: kind, value } = answer.messageResponse;
      if (kind === 'listServicesResponse') {
        assert.is(answer.validHost, 'h');
        answers.push(value.service.map(({ name }) => name).join());
      } else if (kind === 'fileDescriptorResponse') {
        const [bytes] = value.fileDescriptorProto;
        answers.push(fromBinary(FileDescriptorProtoSchema, bytes).name);
      } else answers.push(kind === 'errorResponse' ? `error ${value.errorCode}` : String(kind));
    }
    assert.equal(answers, [
      'gossip.Gossip,gossip.v1.NodeService,gossip.v1.NewsService,gossip.v1.NeighborService,gossip.v1.StepService,gossip.v1.EntryService,gossip.v1.MemberService,grpc.health.v1.Health,grpc.reflection.v1.ServerReflection',
      ...new Array(4).fill('gossip/gossip.proto'),
      'grpc/health/v1/health.proto',
      'gossip/gossip.proto',
      ...new Array(5).fill('error 5'),
    ]);
  }),
);

const TRANSPORTS = {
  gRPC: (baseUrl: string) => createGrpcTransport({ baseUrl }),
  'gRPC-web over HTTP/1.1': (baseUrl: string) =>
    createGrpcWebTransport({ baseUrl, httpVersion: '1.1' }),
  'gRPC-web over HTTP/2': (baseUrl: string) =>
    createGrpcWebTransport({ baseUrl, httpVersion: '2' }),
  'Connect over HTTP/1.1': (baseUrl: string) =>
    createConnectTransport({ baseUrl, httpVersion: '1.1' }),
  'Connect over HTTP/2': (baseUrl: string) => createConnectTransport({ baseUrl, httpVersion: '2' }),
};

for (const [name, transport] of Object.entries(TRANSPORTS)) {
  testInTime(`gossip.Gossip with ${name}: answers all five calls on one port`, () =>
    withNode({ NODE_VALUE: '-8' }, {}, async (node, url) => {
      const neighbor = { HOSTNAME: 'sim-g0-n2', NEIGHBORS: 'sim-g0-n5', NODE_VALUE: '-9' };
      const toFirst = () => ({ host: '127.0.0.1', port: node.peerPort });
      await withNode(neighbor, { addressOf: toFirst }, async (other, otherUrl) => {
        const first = createClient(Gossip, transport(url));
        const second = createClient(Gossip, transport(otherUrl));
        assert.is((await first.currentValue({})).value, -8);
        await second.gossip({});
        assert.is((await first.currentValue({})).value, -9);
        const entries = async () =>
          (await first.history({})).valueEntries.map((entry) => [
            entry.participations,
            entry.value,
          ]);
        assert.equal(await entries(), [
          [0, -8],
          [1, -9],
        ]);
        await first.reset({});
        assert.is((await first.currentValue({})).value, -8);
        assert.equal(await entries(), [[0, -8]]);
        await second.stopApplication({});
        await other.stopped;
        assert.is((await first.currentValue({})).value, -8, 'the other stays');
      });
    }),
  );
}

testInTime('gossip.Gossip with fetch and JSON: uses one connection for many calls', () =>
  withNode({}, {}, async (_, url) => {
    for (let call = 0; call < 3; call++) {
      const response = await fetch(`${url}/gossip.Gossip/CurrentValue`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: '{}',
      });
      assert.is(response.status, 200);
      assert.equal(await response.json(), { value: 50 });
    }
  }),
);

testInTime('Reset forgets contacts and keeps a random first value', () =>
  withNode({ RANDOM_INITIALIZATION: 'True', SEED: '5' }, {}, async ({ peerPort }, url) => {
    const runner = runnerOf(url);
    const { value } = await runner.currentValue({});
    assert.ok(value >= 0 && value <= 100);
    await sendRaw(peerPort, 'sim-g0-n2:-1');
    assert.is((await runner.currentValue({})).value, -1);
    await runner.reset({});
    assert.is((await runner.currentValue({})).value, value);
  }),
);

testInTime(
  'refuses a request that is too large, and reports an unknown call as unimplemented',
  () =>
    withNode({}, {}, async (_, url) => {
      const post = (path: string, body: string) =>
        fetch(`${url}${path}`, {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body,
        });
      const large = await post('/gossip.Gossip/Reset', JSON.stringify({ x: 'x'.repeat(100_000) }));
      assert.is((await large.json()).code, 'resource_exhausted');
      const unknown = await post('/gossip.Gossip/Nothing', '{}');
      assert.is(unknown.status, 404);
      await unknown.text();
    }),
);

const FOREIGN = { host: 'evil.example:8101', origin: 'http://evil.example:8101' };
for (const [what, headers, status, variables = {}] of [
  ['a page with a foreign Host', FOREIGN, 403],
  ['a sandboxed page with a foreign Host', { ...FOREIGN, origin: 'null' }, 403],
  ['an allowed page behind a proxy', FOREIGN, 200, { ALLOW_ORIGINS: FOREIGN.origin }],
  [
    'a page with the token',
    { ...FOREIGN, 'gossip-token': 't' },
    403,
    { REQUIRE_TOKEN: 'True', GOSSIP_TOKEN: 't' },
  ],
  ['a page behind a local proxy', { host: 'localhost:5173', origin: 'http://localhost:5173' }, 200],
  ['a program with a foreign Host', { host: FOREIGN.host }, 200],
]) {
  testInTime(`on loopback, a Reset from ${what} gets ${status}`, () =>
    withNode(variables, {}, async ({ controller }, url) => {
      const options = {
        method: 'POST',
        headers: { ...headers, 'content-type': 'application/json' },
      };
      const response = await new Promise((resolve) =>
        request(`${url}/gossip.Gossip/Reset`, options, resolve).end('{}'),
      );
      assert.is(response.resume().statusCode, status);
      assert.is(controller.node.position().repetition, status === 200 ? 2 : 1);
    }),
  );
}

test.run();
