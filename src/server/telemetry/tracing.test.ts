import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { makeCertificates } from '../tls/make-certificates.ts';
import { withCollector } from './collector.fixture.ts';
import { PROTOCOLS, type ReceiverOptions, startReceiver } from './receiver.fixture.ts';
import { openTracing, type Tracing, tracingEnvironment } from './tracing.ts';

const UID = '0f8fad5b-d9cb-469f-a165-70867728950e';
const TRACE = UID.replaceAll('-', '');

test('several processes record spans in one trace per Simulation', async () => {
  const spans = await withCollector(async () => {
    const runner = await openTracing('gossip-runner', assert.unreachable);
    runner!.record({ uid: UID, name: 'playing', begin: 2000, end: 3000 });
    await runner!.close();
    const operator = await openTracing('gossip-operator', assert.unreachable);
    const whole = { uid: UID, name: 'Simulation', begin: 1000, end: 4000, isWhole: true };
    operator!.record({ ...whole, error: 'no room' });
    await operator!.close();
  });
  assert.equal(
    spans.map(({ service, name, traceId }) => [service, name, traceId]),
    [
      ['gossip-runner', 'playing', TRACE],
      ['gossip-operator', 'Simulation', TRACE],
    ],
  );
  const [part, whole] = spans;
  assert.is(part.parentSpanId, whole.spanId);
  assert.not(whole.parentSpanId);
  assert.equal([part.startTimeUnixNano, part.endTimeUnixNano], ['2000000000', '3000000000']);
  assert.equal([part.status.code ?? 0, whole.status], [0, { code: 2, message: 'no room' }]);
});

test('reports an unreachable collector once, and does not fail', async () => {
  process.env.OTEL_EXPORTER_OTLP_ENDPOINT = 'http://127.0.0.1:9';
  const said: string[] = [];
  const tracing = await openTracing('gossip-runner', (text) => said.push(text));
  delete process.env.OTEL_EXPORTER_OTLP_ENDPOINT;
  tracing!.record({ uid: UID, name: 'playing', begin: 2000, end: 3000 });
  await tracing!.close();
  assert.is(said.length, 1, said.join('\n'));
  assert.match(said[0], /^cannot send traces: /);
});

type Variables = Record<string, string>;

async function withVariables<T>(variables: Variables, action: () => T | Promise<T>): Promise<T> {
  const all = { no_grpc_proxy: '127.0.0.1,localhost', ...variables };
  Object.assign(process.env, all);
  try {
    return await action();
  } finally {
    for (const name of Object.keys(all)) delete process.env[name];
  }
}

function recordOne(tracing: Tracing): void {
  tracing.record({ uid: UID, name: 'playing', begin: 2000, end: 3000 });
}

/** Traces with these variables, in which PORT stands for that of a receiver. Returns what it received, and the notices. */
async function traced(
  variables: Variables,
  options: ReceiverOptions = {},
  record: (tracing: Tracing, received: readonly unknown[]) => unknown = recordOne,
) {
  const { port, received, close } = await startReceiver(options);
  const all = Object.entries({
    OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:PORT',
    OTEL_EXPORTER_OTLP_PROTOCOL: options.protocol ?? '',
    OTEL_EXPORTER_OTLP_TIMEOUT: '60000',
    ...variables,
  }).map(([name, value]) => [name, value.replace('PORT', `${port}`)]);
  const said: string[] = [];
  try {
    await withVariables(Object.fromEntries(all), async () => {
      const tracing = await openTracing('gossip-runner', (text) => said.push(text));
      if (tracing) await record(tracing, received);
      await tracing?.close();
    });
  } finally {
    close();
  }
  return { received, said, spans: received.flatMap(({ spans }) => spans) };
}

test('sends JSON to /v1/traces unless a protocol is set', async () => {
  const [{ path, headers, resource }] = (await traced({})).received;
  assert.equal([path, headers['content-type']], ['/v1/traces', 'application/json']);
  assert.is(resource['service.name'], 'gossip-runner');
});

for (const protocol of PROTOCOLS) {
  const isGrpc = protocol === 'grpc';

  test(`${protocol}: sends spans with headers and compression`, async () => {
    const { received, spans, said } = await traced(
      {
        OTEL_EXPORTER_OTLP_PROTOCOL: isGrpc ? 'http/json' : 'grpc',
        OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: protocol.toUpperCase(),
        OTEL_EXPORTER_OTLP_HEADERS: 'authorization=Bearer%20abcdef,team=a',
        OTEL_EXPORTER_OTLP_TRACES_HEADERS: 'team=b',
        OTEL_EXPORTER_OTLP_COMPRESSION: 'gzip',
      },
      { protocol },
    );
    assert.equal([said, spans], [[], [{ traceId: TRACE, name: 'playing' }]]);
    const [{ headers, resource }] = received;
    assert.equal([headers.authorization, headers.team], ['Bearer abcdef', 'b']);
    assert.is(resource['service.name'], 'gossip-runner');
    // The server of grpc-js does not show the encoding.
    if (!isGrpc) assert.is(headers['content-encoding'], 'gzip');
  });

  test(`${protocol}: trusts the given authority and shows the client's certificate`, async () => {
    const { host, runner } = await makeCertificates(new Date(Date.now() + 3.6e6), ['localhost']);
    const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
    const files = {
      CERTIFICATE: runner.ca,
      CLIENT_CERTIFICATE: runner.cert,
      CLIENT_KEY: runner.key,
    };
    const endpoint = { OTEL_EXPORTER_OTLP_ENDPOINT: 'https://localhost:PORT' };
    const variables: Variables = { ...endpoint };
    for (const [option, text] of Object.entries(files)) {
      variables[`OTEL_EXPORTER_OTLP_${option}`] = join(folder, option);
      writeFileSync(join(folder, option), text);
    }
    const trusting = await traced(variables, { protocol, tls: host });
    rmSync(folder, { recursive: true });
    assert.equal([trusting.said, trusting.spans.length], [[], 1]);
    const { said, spans } = await traced(endpoint, { protocol, tls: host });
    assert.equal([said.length, spans], [1, []]);
    assert.match(said[0], /^cannot send traces: /);
  });

  test(`${protocol}: reports a refusal once, with its code and message but no secret`, async () => {
    const long = 'é'.repeat(100);
    const refusals = isGrpc
      ? { 16: '16 UNAUTHENTICATED' }
      : { 401: '401 Unauthorized', 429: '429 Too Many Requests' };
    for (const [code, shown] of Object.entries(refusals)) {
      const { said, received } = await traced(
        { OTEL_EXPORTER_OTLP_HEADERS: 'key=Bearer%20abcdef', OTEL_BSP_MAX_EXPORT_BATCH_SIZE: '1' },
        { protocol, refusal: { code: +code, message: `abcdef is \u001b[1mwrong\n${long}` } },
        (tracing) => [recordOne(tracing), recordOne(tracing)],
      );
      assert.ok(received.length > 0);
      assert.equal(said, [`cannot send traces: ${shown}: *** is \\u001b[1mwrong\\n${long}`]);
    }
  });

  test(`${protocol}: reports spans that the collector rejects while it accepts the request`, async () => {
    const { said } = await traced({}, { protocol, rejection: 'too old' });
    assert.is(said.length, 1);
    assert.match(said[0], /^cannot send traces: .*too old/);
  });

  test(`${protocol}: gives up on a silent collector after the timeout`, async () => {
    const { said } = await traced(
      { OTEL_EXPORTER_OTLP_TRACES_TIMEOUT: '50' },
      { protocol, isSilent: true },
    );
    assert.is(said.length, 1);
    assert.match(said[0], isGrpc ? /4 DEADLINE_EXCEEDED/ : /Request timed out/);
  });
}

test('the endpoint for traces takes precedence and is used as it is', async () => {
  const path = async (variables: Variables) => (await traced(variables)).received[0].path;
  const general = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:PORT/a' };
  const own = (value: string) => ({ ...general, OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: value });
  assert.is(await path(own('http://127.0.0.1:PORT/b')), '/b');
  assert.is(await path(own(' ')), '/a/v1/traces');
});

test('gRPC takes an endpoint without a scheme', async () => {
  const { spans, said } = await traced(
    { OTEL_EXPORTER_OTLP_ENDPOINT: '127.0.0.1:PORT', OTEL_EXPORTER_OTLP_INSECURE: 'true' },
    { protocol: 'grpc' },
  );
  assert.equal([spans.length, said], [1, []]);
});

test('is off without an endpoint, or if a variable says so', async () => {
  assert.is(await openTracing('gossip-runner', assert.unreachable), null);
  for (const variables of [
    { OTEL_SDK_DISABLED: 'TRUE', OTEL_EXPORTER_OTLP_PROTOCOL: 'wrong' },
    { OTEL_TRACES_EXPORTER: 'none' },
    { OTEL_EXPORTER_OTLP_ENDPOINT: ' ' },
    { OTEL_TRACES_SAMPLER: 'always_off' },
    { OTEL_TRACES_SAMPLER: 'parentbased_always_off' },
  ]) {
    const { received, said } = await traced(variables);
    assert.equal([received, said], [[], []], JSON.stringify(variables));
  }
});

test('OTEL_SERVICE_NAME takes precedence over the attributes, and they over the defaults', async () => {
  const OTEL_RESOURCE_ATTRIBUTES = 'service.name=listed, team=a%2Cb,service.version=7';
  for (const [OTEL_SERVICE_NAME, name] of [
    ['named', 'named'],
    ['', 'listed'],
  ]) {
    const [{ resource }] = (await traced({ OTEL_RESOURCE_ATTRIBUTES, OTEL_SERVICE_NAME })).received;
    assert.equal(
      [resource['service.name'], resource.team, resource['service.version']],
      [name, 'a,b', '7'],
    );
  }
});

test('a ratio keeps or drops a Simulation as a whole', async () => {
  // The sampler reads an ID that begins with 00 to 3f, and is almost 0 otherwise, as less than a quarter.
  const uids = ['10', '30', '50', 'f0'].map((first) => `${first}${'1'.padStart(30, '0')}`);
  for (const OTEL_TRACES_SAMPLER of ['traceidratio', 'parentbased_traceidratio']) {
    const variables = { OTEL_TRACES_SAMPLER, OTEL_TRACES_SAMPLER_ARG: '0.25' };
    const { spans } = await traced(variables, {}, (tracing) => {
      for (const isWhole of [false, true])
        for (const uid of uids) tracing.record({ uid, name: 'a', begin: 1, end: 2, isWhole });
    });
    assert.equal(
      spans.map(({ traceId }) => uids.indexOf(traceId)),
      [0, 1, 0, 1],
    );
  }
});

test('sends batches of the given size after the given delay', async () => {
  const variables = { OTEL_BSP_MAX_EXPORT_BATCH_SIZE: '2', OTEL_BSP_SCHEDULE_DELAY: '0' };
  const { received } = await traced(variables, {}, async (tracing, received) => {
    for (let count = 0; count < 3; count++) recordOne(tracing);
    while (received.flatMap(({ spans }) => spans).length < 3) await setTimeout(5);
  });
  assert.equal(
    received.map(({ spans }) => spans.length),
    [2, 1],
  );
});

test('warns once about an invalid value, and traces without it', async () => {
  for (const [name, value] of Object.entries({
    OTEL_SDK_DISABLED: '1',
    OTEL_TRACES_EXPORTER: 'zipkin',
    OTEL_RESOURCE_ATTRIBUTES: 'a=b,c',
    OTEL_EXPORTER_OTLP_PROTOCOL: 'http',
    OTEL_EXPORTER_OTLP_TRACES_TIMEOUT: '10s',
    OTEL_EXPORTER_OTLP_COMPRESSION: 'zstd',
    OTEL_EXPORTER_OTLP_HEADERS: 'Bearer secret',
    OTEL_EXPORTER_OTLP_CLIENT_KEY: 'secret',
    OTEL_TRACES_SAMPLER: 'xray',
    OTEL_TRACES_SAMPLER_ARG: '50',
    OTEL_BSP_SCHEDULE_DELAY: '-1',
    OTEL_BSP_EXPORT_TIMEOUT: '9999999999',
    OTEL_BSP_MAX_QUEUE_SIZE: '1.5',
    OTEL_BSP_MAX_EXPORT_BATCH_SIZE: '0',
  })) {
    const { spans, said } = await traced({ OTEL_TRACES_SAMPLER: 'traceidratio', [name]: value });
    assert.equal([spans.length, said.length], [1, 1], name);
    assert.match(said[0], name);
    assert.not.match(said[0], 'secret');
    const empty = await traced({ [name]: '' });
    assert.equal([empty.spans.length, empty.said], [1, []], name);
  }
});

test('warns once and sends nothing if the endpoint or a header cannot be used', async () => {
  for (const variables of [
    { OTEL_EXPORTER_OTLP_ENDPOINT: 'collector' },
    { OTEL_EXPORTER_OTLP_ENDPOINT: 'collector:4317' },
    { OTEL_EXPORTER_OTLP_ENDPOINT: 'grpc://collector:4317' },
    { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'user:secret@collector' },
    { OTEL_EXPORTER_OTLP_HEADERS: 'key=secret%0Amore' },
    { OTEL_EXPORTER_OTLP_HEADERS: 'key=secret%C3%A9', OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc' },
    { OTEL_TRACES_EXPORTER: 'otlp', OTEL_EXPORTER_OTLP_ENDPOINT: '' },
  ]) {
    const { received, said } = await traced(variables);
    assert.equal([received, said.length], [[], 1]);
    assert.match(said[0], `no traces are sent: ${Object.keys(variables)[0]}`);
    assert.not.match(said[0], 'secret');
  }
});

test("pods get the settings, but neither credentials nor the operator's identity", async () => {
  const shared = {
    OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector:4317',
    OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: 'grpc',
    OTEL_SDK_DISABLED: 'true',
    OTEL_TRACES_SAMPLER_ARG: '0.5',
  };
  const own = {
    OTEL_EXPORTER_OTLP_HEADERS: 'key=secret',
    OTEL_EXPORTER_OTLP_TRACES_HEADERS: 'key=secret',
    OTEL_EXPORTER_OTLP_CLIENT_KEY: '/key.pem',
    OTEL_EXPORTER_OTLP_COMPRESSION: '',
    OTEL_SERVICE_NAME: 'operator',
    OTEL_RESOURCE_ATTRIBUTES: 'team=a, k8s.pod.name=b,service.name=c,k8s.cluster.name=d',
  };
  assert.equal(await withVariables({ ...shared, ...own }, tracingEnvironment), {
    ...shared,
    OTEL_RESOURCE_ATTRIBUTES: 'team=a,k8s.cluster.name=d',
  });
});

test.run();
