import { connect, constants } from 'node:http2';
import { connect as connectSocket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import {
  createConnectTransport,
  createGrpcTransport,
  createGrpcWebTransport,
} from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { BestService } from '../../../base/gen/gossip/v1/best_pb.ts';
import { ClusterService } from '../../../base/gen/gossip/v1/cluster_pb.ts';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  Health,
  HealthCheckResponse_ServingStatus as Status,
} from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { ServerReflection } from '../../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { requestStatus } from '../../../server/http/status.fixture.ts';
import { ask } from './page.fixture.ts';
import { withServer } from './server.fixture.ts';
import { HEADERS } from './server.ts';
import { collectAll } from './stored/rows.ts';

const CALL = '/gossip.v1.SimulationService/GetServer';
const JSON_TYPE = { 'Content-Type': 'application/json' };

/** Returns the status of a request over HTTP/2 with this authority. */
async function statusOfSecond(url: string, headers: Record<string, string>): Promise<number> {
  const session = connect(url);
  try {
    return await new Promise((resolve, reject) => {
      const stream = session.request({ ':path': '/', ...headers });
      stream.on('response', (answer) => resolve(Number(answer[constants.HTTP2_HEADER_STATUS])));
      stream.on('error', reject);
      stream.resume();
    });
  } finally {
    session.close();
  }
}

test('serves gRPC, gRPC-web and Connect on the port of the page', () =>
  withServer({}, async (url) => {
    const transports = [
      createGrpcTransport({ baseUrl: url }),
      createGrpcWebTransport({ baseUrl: url, httpVersion: '1.1' }),
      createConnectTransport({ baseUrl: url, httpVersion: '2' }),
      createConnectTransport({ baseUrl: url, httpVersion: '1.1', useBinaryFormat: false }),
    ];
    const [page, json, ...servers] = await Promise.all([
      ask(url, '/'),
      ask(url, CALL, { method: 'POST', headers: JSON_TYPE, body: '{}' }),
      ...transports.map((transport) => createClient(SimulationService, transport).getServer({})),
    ]);
    assert.is(page.status, 200);
    assert.is(JSON.parse(`${json.body}`).mayStart, true);
    for (const { version, mayStart, needsToken, limits } of servers) {
      assert.equal(
        [version, mayStart, needsToken, limits?.atOnce],
        [VERSION.gossip, true, false, 1],
      );
    }
  }));

test('serves health and reflection for grpcurl', () =>
  withServer({}, async (url) => {
    const transport = createGrpcTransport({ baseUrl: url });
    const service = 'gossip.v1.SimulationService';
    const health = await createClient(Health, transport).check({ service });
    assert.is(health.status, Status.SERVING);
    async function* questions() {
      yield { messageRequest: { case: 'listServices' as const, value: '' } };
      yield { messageRequest: { case: 'fileContainingSymbol' as const, value: service } };
    }
    const answers = [];
    const reflection = createClient(ServerReflection, transport);
    for await (const { messageResponse } of reflection.serverReflectionInfo(questions())) {
      answers.push(messageResponse.case);
      if (messageResponse.case !== 'listServicesResponse') continue;
      const names = messageResponse.value.service.map(({ name }) => name);
      assert.ok(names.includes(service), `${names}`);
    }
    assert.equal(answers, ['listServicesResponse', 'fileDescriptorResponse']);
  }));

test('sends security headers with every response', () =>
  withServer({}, async (url) => {
    const answers = await Promise.all([
      ask(url, '/'),
      ask(url, '/nothing'),
      ask(url, '/healthz'),
      ask(url, '/', { headers: { Host: 'evil.example' } }),
      ask(url, CALL, { method: 'POST', headers: JSON_TYPE, body: '{}' }),
      ask(url, CALL, { method: 'POST', headers: JSON_TYPE, body: '{' }),
    ]);
    assert.equal(
      answers.map(({ status }) => status),
      [200, 404, 200, 403, 200, 400],
    );
    for (const { headers } of answers) {
      for (const [name, value] of Object.entries(HEADERS)) {
        assert.is(headers[name.toLowerCase()], value, name);
      }
      assert.is(headers['access-control-allow-origin'], undefined);
    }
    const policy = HEADERS['Content-Security-Policy'];
    assert.match(policy, /^default-src 'none'; script-src 'self'; style-src 'self'; /);
    assert.not.match(policy, /unsafe|https?:|\*/);
  }));

test('rejects other hosts and origins, even for reading', () =>
  withServer({}, async (url, { port }) => {
    const post = { method: 'POST', body: '{}' };
    for (const [path, asked] of [
      ['/', {}],
      ['/metrics', {}],
      ['/nothing', {}],
      [CALL, { ...post, headers: JSON_TYPE }],
      [CALL, { method: 'OPTIONS' }],
    ] as const) {
      for (const headers of [{ Host: `evil.example:${port}` }, { Origin: 'http://evil.example' }]) {
        const all = { ...('headers' in asked ? asked.headers : {}), ...headers };
        const { status, body } = await ask(url, path, { ...asked, headers: all });
        assert.is(status, 403, path);
        assert.match(
          `${body}`,
          /(this server is not|a page from) \\?"(http:\/\/)?evil\.example(:\d+)?\\?"/,
        );
      }
      const headers = {
        ...JSON_TYPE,
        Host: `localhost:${port}`,
        Origin: `http://localhost:${port}`,
      };
      assert.is.not((await ask(url, path, { ...asked, headers })).status, 403);
    }
    assert.is(await statusOfSecond(url, {}), 200);
    assert.is(await statusOfSecond(url, { ':authority': `evil.example:${port}` }), 403);
    assert.is(await statusOfSecond(url, { host: 'evil.example' }), 403);
    assert.is(await statusOfSecond(url, { origin: 'http://evil.example' }), 403);
  }));

test('rejects forms and preflight requests of other sites', () =>
  withServer({}, async (url) => {
    for (const type of [
      'text/plain',
      'application/x-www-form-urlencoded',
      'multipart/form-data; boundary=x',
      'text/plain; application/json',
      'application/grpc-web-text',
      '',
    ]) {
      const headers = type === '' ? {} : { 'Content-Type': type };
      const { status } = await ask(url, CALL, { method: 'POST', headers, body: '{}' });
      assert.is(status, 415, type);
    }
    assert.is(
      (await ask(url, `${CALL}?encoding=json&message=%7B%7D`)).status,
      405,
      'nor is a link',
    );
    const preflight = await ask(url, CALL, { method: 'OPTIONS', headers: { Origin: url } });
    assert.equal(
      Object.keys(preflight.headers).filter((name) => /^access-control/.test(name)),
      [],
    );
  }));

test('/healthz and /metrics: report calls, streams and jobs without names of simulations', () =>
  withServer({}, async (url, { port }) => {
    const client = createClient(SimulationService, createGrpcTransport({ baseUrl: url }));
    await client.getServer({});
    await client.getServer({});
    const health = await ask(url, '/healthz');
    assert.equal([health.status, `${health.body}`], [200, 'serving\n']);
    const text = `${(await ask(url, '/metrics', { headers: { Host: `localhost:${port}` } })).body}`;
    assert.match(text, /^gossip_server_calls_total\{method="GetServer",code="ok"\} 2$/m);
    assert.match(text, /^gossip_server_streams 0$/m);
    assert.match(text, /^process_resident_memory_bytes \d+$/m);
    const labels = [...text.matchAll(/^gossip_\w+\{(.*?)\}/gm)].flatMap(([, found]) =>
      found.split(',').map((label) => label.split('=')[0]),
    );
    for (const label of labels) assert.ok(['method', 'code', 'state'].includes(label), label);
  }));

test('starts a simulation, follows it, and reads its stored results', () =>
  withServer({}, async (url) => {
    const client = createClient(SimulationService, createGrpcTransport({ baseUrl: url }));
    const { examples } = await client.getServer({});
    const [{ name, simulations }] = examples;
    const { jobs } = await client.startSimulations({
      files: simulations.slice(0, 1),
      examples: [name],
    });
    let runs = 0;
    for await (const news of client.followSimulation({ id: jobs[0].id })) runs += news.runs.length;
    assert.is(runs, jobs[0].runs);
    const { simulations: stored } = await client.listSimulations({});
    const [{ folder, finished }] = stored;
    assert.equal([stored.length, folder, finished], [1, jobs[0].folder, runs]);
    const place = { folder, graph: name, run: 1 };
    const parts = await collectAll(client.readHistory({ place }));
    const { lastRound } = parts[0].part!.beginning!;
    assert.is(parts.flatMap(({ part }) => part!.rounds).at(-1)!.round, lastRound);
    const { values } = await client.getValues({ place, round: lastRound });
    assert.is(new Set(values).size, 1);
    const metrics = `${(await ask(url, '/metrics')).body}`;
    assert.match(metrics, /^gossip_server_jobs\{state="finished"\} 1$/m);
    assert.not.match(metrics, jobs[0].name);
  }));

test('drops watchers whose process was killed', () =>
  withServer({}, async (url, server) => {
    const streams = async () => {
      const text = `${(await ask(url, '/metrics')).body}`;
      return Number(/^gossip_server_streams (\d+)$/m.exec(text)![1]);
    };
    const watch = { ':path': '/gossip.v1.SimulationService/WatchServer', ':method': 'POST' };
    const empty = Buffer.alloc(5);
    const sockets = [1, 2, 3, 4].map(() => connectSocket(server.port, '127.0.0.1'));
    const [first, ...others] = sockets;
    for (const socket of others) {
      socket.write(
        `POST ${watch[':path']} HTTP/1.1\r\nHost: 127.0.0.1:${server.port}\r\n` +
          'Content-Type: application/grpc-web+proto\r\nContent-Length: 5\r\n\r\n',
      );
      socket.write(empty);
    }
    const session = connect(url, { createConnection: () => first });
    session.on('error', () => {});
    const stream = session.request({ ...watch, 'content-type': 'application/grpc' });
    stream.on('error', () => {});
    stream.end(empty);
    while ((await streams()) < sockets.length) await sleep(10);
    // Like a killed process: connections close without closing their streams.
    for (const socket of sockets) socket.destroy();
    while ((await streams()) > 0) await sleep(10);
  }));

test('stopping closes streams, completes other calls, and frees the port', () =>
  withServer({}, async (url, server) => {
    const client = createClient(Health, createGrpcTransport({ baseUrl: url }));
    const seen: Status[] = [];
    const watched = (async () => {
      for await (const { status } of client.watch({})) {
        seen.push(status);
        if (seen.length === 1) void server.stop(2000);
      }
    })();
    await watched;
    assert.equal(seen, [Status.SERVING, Status.NOT_SERVING]);
    await server.stop(2000);
    const open = await new Promise((resolve) => {
      const socket = connectSocket(server.port, '127.0.0.1', () => resolve(true));
      socket.on('error', () => resolve(false));
    });
    assert.is(open, false);
  }));

test('a request through a proxy is not a local user', () =>
  withServer({}, async (url) => {
    const service = `${url}/gossip.v1.SimulationService`;
    const body = '{"examples":["karate"],"settings":"{\\"repetitions\\":2,\\"seed\\":1}"}';
    for (const proxy of [{ 'X-Forwarded-For': '203.0.113.9' }, { Forwarded: 'for=203.0.113.9' }]) {
      const init = { method: 'POST', headers: { ...proxy, 'Content-Type': 'application/json' } };
      const started = await fetch(`${service}/StartSimulations`, { ...init, body });
      assert.match(await started.text(), /permission_denied.*--allow-start/);
      const server = await fetch(`${service}/GetServer`, { ...init, body: '{}' });
      assert.not((await server.json()).mayStart);
      const news = await fetch(`${url}/gossip.v1.ClusterService/SendNews`, { ...init, body: '{}' });
      assert.match(await news.text(), /permission_denied.*behind a proxy.*GOSSIP_TOKEN/);
    }
  }));

test('with a token, every method needs it, but not the files, health checks or metrics', () =>
  withServer({ token: '0123456789abcdef' }, async (url) => {
    for (const { typeName, methods } of [SimulationService, BestService, ClusterService]) {
      for (const { name } of methods)
        assert.is(await requestStatus(`${url}/${typeName}/${name}`, { body: '{}' }), 401, name);
    }
    for (const path of ['/', '/healthz', '/metrics'])
      assert.is(await requestStatus(url + path), 200, path);
    assert.is(await requestStatus(`${url}/grpc.health.v1.Health/Check`, { body: '{}' }), 200);
  }));

test.run();
