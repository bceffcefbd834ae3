import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  Code,
  ConnectError,
  type ConnectRouter,
  createClient,
  createRouterTransport,
} from '@connectrpc/connect';
import { connectNodeAdapter, createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError, inputError } from '../../../base/errors/errors.ts';
import { SimulationService } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { serveOnePort } from '../../../server/http/one-port.ts';
import { within } from '../../../server/within.fixture.ts';
import { type CallCounter, createCalls } from './calls.ts';
import type { Handlers } from './simulation-service.ts';
import { collectAll } from './stored/rows.ts';

/** Creates a client of these handlers with createCalls, and collects the log. */
function served(handlers: Handlers) {
  const logged: unknown[] = [];
  const calls: CallCounter = createCalls((_, fields) => logged.push(fields?.problem));
  const transport = createRouterTransport((router) =>
    router.service(SimulationService, handlers, { interceptors: [calls.interceptor] }),
  );
  return { client: createClient(SimulationService, transport), calls, logged };
}

async function reported(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'ok';
  } catch (error) {
    const { code, rawMessage } = ConnectError.from(error);
    return `${Code[code]}: ${rawMessage}`;
  }
}

test('reports invalid requests in detail, but hides internal errors', async () => {
  const inside = 'cannot read /etc/secret';
  for (const [thrown, expected] of [
    [new ConnectError('no such folder', Code.NotFound), 'NotFound: no such folder'],
    [inputError('line 3: not a number'), 'InvalidArgument: line 3: not a number'],
    [new GossipError('failed', inside), 'Internal: internal error: see the log of this server'],
    [new Error(inside), 'Internal: internal error: see the log of this server'],
    [inside, 'Internal: internal error: see the log of this server'],
  ] as const) {
    const { client, logged } = served({
      getSimulation() {
        throw thrown;
      },
      // biome-ignore lint/correctness/useYield: it fails before
      async *readHistory() {
        throw thrown;
      },
    });
    assert.is(await reported(client.getSimulation({})), expected);
    assert.is(await reported(collectAll(client.readHistory({}))), expected);
    const problems = expected.startsWith('Internal') ? 1 : 0;
    assert.is(logged.length, problems, 'at most one line a second');
    if (problems > 0) assert.match(`${logged[0]}`, inside);
  }
});

test('counts calls by code, and open streams', () => {
  const calls = createCalls(() => {});
  const handlers: Handlers = {
    getServer: () => ({}),
    getSimulation() {
      throw new ConnectError('', Code.FailedPrecondition);
    },
    async *watchServer(_, { signal }) {
      yield {};
      if (!signal.aborted) await once(signal, 'abort');
    },
    async *readHistory() {
      yield {};
    },
  };
  const routes = (router: ConnectRouter) =>
    router.service(SimulationService, handlers, { interceptors: [calls.interceptor] });
  const handler = connectNodeAdapter({ routes });
  const serve = async () => {
    const web = await serveOnePort(async () => handler, { host: '127.0.0.1', port: 0 }, '--port');
    const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${web.port}` });
    const client = createClient(SimulationService, transport);
    await client.getServer({});
    await client.getServer({});
    await reported(client.getSimulation({}));
    await collectAll(client.readHistory({}));
    const leaving = [new AbortController(), new AbortController()];
    const streams = leaving.map(({ signal }) =>
      reported(collectAll(client.watchServer({}, { signal }))),
    );
    while (calls.streams < 2) await sleep(1);
    for (const left of [1, 0]) {
      leaving[left].abort();
      await streams[left];
      while (calls.streams > left) await sleep(1);
    }
    assert.is(calls.ended.get('GetServer ok'), 2);
    assert.is(calls.ended.get('GetSimulation failed_precondition'), 1);
    assert.is(calls.ended.get('ReadHistory ok'), 1);
    await web.close(1000);
  };
  return within('streams that end', serve());
});

test.run();
