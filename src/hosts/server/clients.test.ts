import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ServerReflection } from '../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { clientOf, driverOf, PROTOCOLS, settings, withHosts } from './host.fixture.ts';

const ORIGIN = 'http://localhost:8080';
const OTHER = 'http://localhost:8081';
const TOKEN = 'a secret';
const ALLOWING = { token: TOKEN, allowOrigins: [ORIGIN] };

function send(port: number, method: string, init: RequestInit): Promise<Response> {
  return fetch(`http://127.0.0.1:${port}/gossip.v1.HostService/${method}`, init);
}

function corsOf({ headers }: Response): Record<string, string> {
  return Object.fromEntries([...headers].filter(([name]) => name.startsWith('access-control-')));
}

timedTest('a preflight needs no token, does nothing, and is the same for all paths', () =>
  withHosts(
    1,
    async ([host]) => {
      const ask = (method: string, headers: Record<string, string>) =>
        send(host.port, method, { method: 'OPTIONS', headers });
      const allowed = await ask('Stop', { Origin: ORIGIN });
      assert.equal([allowed.status, await allowed.text()], [204, '']);
      const headers = corsOf(allowed);
      assert.is(headers['access-control-allow-origin'], ORIGIN);
      for (const name of ['gossip-token', 'traceparent', 'tracestate', 'baggage', 'Grpc-Timeout']) {
        assert.ok(headers['access-control-allow-headers'].split(', ').includes(name), name);
      }
      assert.equal(corsOf(await ask('Nothing', { Origin: ORIGIN })), headers);
      assert.is((await clientOf(host, TOKEN).describe({})).version, '1.2.3');

      const local = { 'Access-Control-Request-Private-Network': 'true' };
      assert.not('access-control-allow-private-network' in headers);
      assert.equal(corsOf(await ask('Values', { Origin: ORIGIN, ...local })), {
        ...headers,
        'access-control-allow-private-network': 'true',
      });
      const other = await ask('Values', { Origin: OTHER, ...local });
      assert.equal([other.status, corsOf(other)], [403, {}]);
      assert.match(await other.text(), '--allow-origin adds an origin');
      const program = await ask('Values', {});
      assert.equal([program.status, corsOf(program)], [401, {}]);
      await program.text();
    },
    ALLOWING,
  ),
);

timedTest('only pages of allowed origins can read refusals', () =>
  withHosts(
    1,
    async ([{ port }]) => {
      const cases = [
        [ORIGIN, '', '{}', 401, 'unauthenticated'],
        [ORIGIN, 'wrong', '{}', 401, 'unauthenticated'],
        [ORIGIN, TOKEN, ' '.repeat(70_000), 429, 'resource_exhausted'],
        [OTHER, TOKEN, '{}', 403, 'permission_denied'],
      ] as const;
      for (const [Origin, token, body, status, code] of cases) {
        const headers = { Origin, 'gossip-token': token, 'Content-Type': 'application/json' };
        const response = await send(port, 'Values', { method: 'POST', headers, body });
        assert.equal([response.status, (await response.json()).code], [status, code]);
        assert.is(response.headers.get('Vary'), 'Origin');
        const reader = response.headers.get('Access-Control-Allow-Origin');
        assert.is(reader, Origin === ORIGIN ? ORIGIN : null);
      }
    },
    ALLOWING,
  ),
);

timedTest('reflection answers as v1alpha too, while its stream is open, without the token', () =>
  withHosts(
    1,
    async ([{ port }]) => {
      const parent = { ...ServerReflection, typeName: 'grpc.reflection.v1alpha.ServerReflection' };
      const methods = parent.methods.map((method) => ({ ...method, parent }));
      const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` });
      const client = createClient({ ...parent, methods } as typeof ServerReflection, transport);
      const answered = Promise.withResolvers<void>();
      async function* requests() {
        yield { messageRequest: { case: 'listServices' as const, value: '' } };
        await answered.promise;
      }
      const names = [];
      for await (const { messageResponse } of client.serverReflectionInfo(requests())) {
        answered.resolve();
        if (messageResponse.case === 'listServicesResponse') {
          names.push(messageResponse.value.service[0].name);
        }
      }
      assert.equal(names, ['gossip.v1.HostService']);
    },
    ALLOWING,
  ),
);

const LONG_DEADLINES = {
  gRPC: ['2147484S', '27000H', '99999999H'].map((value) => ({ 'grpc-timeout': value })),
  'gRPC-web': [{ 'grpc-timeout': '2147484S' }],
  'Connect JSON': [2 ** 31, 9_999_999_999].map((value) => ({ 'connect-timeout-ms': `${value}` })),
};

for (const protocol of Object.keys(PROTOCOLS) as (keyof typeof PROTOCOLS)[]) {
  timedTest(
    `${protocol}: a deadline of over 24.8 days lets a call go on, a short one ends it`,
    () =>
      withHosts(1, async (hosts) => {
        const driver = driverOf(hosts, settings());
        await driver.configure();
        await driver.reset(1);
        await driver.runRounds(1);
        const client = clientOf(hosts[0], '', protocol);
        for (const headers of LONG_DEADLINES[protocol]) {
          const done = new AbortController();
          const rounds = client.watch({}, { headers, signal: done.signal })[Symbol.asyncIterator]();
          const { round } = (await rounds.next()).value;
          // This call begins later, so a timer that overflowed has fired when it ends.
          const short = { 'grpc-timeout': '20m', 'connect-timeout-ms': '20' };
          const ended = await Array.fromAsync(client.watch({}, { headers: short })).then(
            () => null,
            (error) => ConnectError.from(error).code,
          );
          assert.is(ended, Code.DeadlineExceeded);
          await driver.runRounds(1);
          assert.is((await rounds.next()).value?.round, round + 1);
          done.abort();
        }
      }),
  );
}

timedTest('Stop with the longest deadline waits for a pending request', () =>
  withHosts(1, async ([host]) => {
    const socket = connect(host.port, '127.0.0.1').on('error', () => {});
    socket.write(
      'POST /gossip.v1.HostService/Describe HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n' +
        'Content-Type: application/json\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n',
    );
    let response = '';
    socket.on('data', (piece) => (response += piece));
    const closed = new Promise((resolve) => socket.on('close', resolve));
    await once(socket, 'data');
    await clientOf(host).stop({ deadlineMilliseconds: 2 ** 32 - 1 });
    await sleep(100);
    socket.write('{}');
    await closed;
    assert.match(response, '"version":"1.2.3"');
  }),
);

test.run();
