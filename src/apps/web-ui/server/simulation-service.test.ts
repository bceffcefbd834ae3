import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { Code, ConnectError, createClient, type Transport } from '@connectrpc/connect';
import {
  createConnectTransport,
  createGrpcTransport,
  createGrpcWebTransport,
} from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { nodeHandler } from '../../../server/http/connect/node-handler.ts';
import { createGate } from '../../../server/http/gate/gate.ts';
import { serveOnePort } from '../../../server/http/one-port.ts';
import { within } from '../../../server/within.fixture.ts';
import { createAccess } from './access.ts';
import { type Handlers, simulationService } from './simulation-service.ts';

const TOKEN = '0123456789abcdef';

/** Serves these handlers, and returns clients of all three protocols. */
function withService(
  handlers: Handlers,
  settings: { host: string; token: string | null },
  use: (client: Client, protocol: string, url: string) => Promise<void>,
): Promise<void> {
  const answer = nodeHandler({
    routes: (router) => simulationService(router, handlers, {}),
    pages: { isServing: () => true, metrics: async () => '' },
  });
  const serve = async () => {
    const access = createAccess({
      ...settings,
      port: () => web.port,
      publicUrls: [],
      allowStart: settings.token !== null,
    });
    const gate = createGate(access, answer);
    const web = await serveOnePort(async () => gate, { host: '127.0.0.1', port: 0 }, '--port');
    const baseUrl = `http://127.0.0.1:${web.port}`;
    const transports: Record<string, Transport> = {
      gRPC: createGrpcTransport({ baseUrl }),
      'gRPC-web': createGrpcWebTransport({ baseUrl, httpVersion: '1.1' }),
      Connect: createConnectTransport({ baseUrl, httpVersion: '1.1', useBinaryFormat: false }),
    };
    try {
      for (const [protocol, transport] of Object.entries(transports)) {
        await use(createClient(SimulationService, transport), protocol, baseUrl);
      }
    } finally {
      await web.close(1000);
    }
  };
  return within('calls by three protocols', serve());
}

type Client = ReturnType<typeof createClient<typeof SimulationService>>;

/** Returns the result of a call: `ok` or the error's code. */
function codeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'ok',
    (error) => Code[ConnectError.from(error).code],
  );
}

/** Returns a request of this size, in bytes. */
const files = (bytes: number) => ({ files: [{ name: 'a', content: new Uint8Array(bytes) }] });

test('accepts large requests only for starting simulations', () => {
  const received: number[] = [];
  const handlers: Handlers = {
    startSimulations({ files: [{ content }] }) {
      received.push(content.length);
      return {};
    },
    getSimulation: () => ({}),
  };
  return withService(handlers, { host: '127.0.0.1', token: null }, async (client, protocol) => {
    assert.is(await codeOf(client.startSimulations(files(2e5))), 'ok', protocol);
    assert.is(received.pop(), 2e5);
    assert.is(await codeOf(client.getSimulation({ folder: 'a' })), 'ok');
    const folder = 'a'.repeat(100_000);
    assert.is(await codeOf(client.getSimulation({ folder })), 'ResourceExhausted', protocol);
  });
});

for (const [settings, expected] of [
  [{ host: '0.0.0.0', token: null }, 'PermissionDenied'],
  [{ host: '0.0.0.0', token: TOKEN }, 'Unauthenticated'],
  [{ host: '127.0.0.1', token: TOKEN }, 'Unauthenticated'],
] as const) {
  const where = `${settings.host}, ${settings.token === null ? 'no' : 'a'} token`;
  test(`${where}: rejects starting, but allows reading with the token`, () => {
    const never = () => {
      throw new ConnectError('it was called', Code.DataLoss);
    };
    const handlers: Handlers = {
      startSimulations: never,
      cancelSimulation: never,
      getSimulation: () => ({ manifest: '{}' }),
    };
    return withService(handlers, settings, async (client, protocol) => {
      const headers = { 'gossip-token': 'f'.repeat(16) };
      for (const options of [{}, { headers }]) {
        const said = [
          await codeOf(client.startSimulations(files(2e5), options)),
          await codeOf(client.startSimulations({}, options)),
          await codeOf(client.cancelSimulation({ id: 'a' }, options)),
        ];
        assert.equal(said, [expected, expected, expected], protocol);
      }
      assert.is(
        (await client.getSimulation({}, { headers: { 'gossip-token': TOKEN } })).manifest,
        '{}',
      );
    });
  });
}

test('rejects starting before the request is read', () =>
  withService({}, { host: '0.0.0.0', token: TOKEN }, async (_, protocol, url) => {
    const types = { gRPC: 'grpc', 'gRPC-web': 'grpc-web', Connect: 'json' };
    const call = request(`${url}/gossip.v1.SimulationService/StartSimulations`, {
      method: 'POST',
      headers: {
        'Content-Type': `application/${types[protocol as keyof typeof types]}`,
        'Content-Length': 1e6,
      },
    });
    // The server responds before it receives the body.
    call.flushHeaders();
    const [response]: IncomingMessage[] = await once(call, 'response');
    assert.is(response.statusCode, protocol === 'Connect' ? 401 : 200, protocol);
    call.on('error', () => {});
    call.destroy();
  }));

test('allows starting and canceling with the token', () => {
  const handlers: Handlers = { startSimulations: () => ({}), cancelSimulation: () => ({}) };
  return withService(handlers, { host: '0.0.0.0', token: TOKEN }, async (client, protocol) => {
    const headers = { 'Gossip-Token': TOKEN };
    assert.is(await codeOf(client.startSimulations({}, { headers })), 'ok', protocol);
    assert.is(await codeOf(client.cancelSimulation({}, { headers })), 'ok');
  });
});

test.run();
