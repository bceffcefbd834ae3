/** The same calls, good and bad, must get the same answers with Connect's adapter and without it. */
import { once } from 'node:events';
import { request as requestHttp1 } from 'node:http';
import { connect } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { create, toBinary } from '@bufbuild/protobuf';
import { Code, ConnectError, createContextKey } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  EntryService,
  GetRequestSchema,
  NotWrittenSchema,
} from '../../../base/gen/gossip/v1/entries_pb.ts';
import { timedTest } from '../../within.fixture.ts';
import { nodeHandler } from '../connect/index.ts';
import { createGate } from '../gate/gate.ts';
import { toFrame } from '../native-grpc.ts';
import { serveOnePort } from '../one-port.ts';

const PATH = '/gossip.v1.EntryService/Get';
const CALLER = createContextKey('nobody');
/** They describe the connection or the moment, and not the answer. */
const IGNORED_HEADERS = ['date', 'connection', 'keep-alive', 'transfer-encoding', ':status'];

/** What the handler does for each key. */
const BEHAVIORS = {
  plain: () => ({ value: 'é\n' }),
  large: () => ({ value: 'x'.repeat(5000) }),
  context: ({ protocolName, requestMethod, method, url, requestHeader, values, timeoutMs }) => ({
    value: [
      protocolName,
      requestMethod,
      method.name,
      url.split('?')[0],
      [...requestHeader.keys()],
      values.get(CALLER),
      timeoutMs() > 0,
    ].join(),
  }),
  metadata({ responseHeader, responseTrailer }) {
    responseHeader.set('first', '1');
    responseTrailer.set('last', '2');
    return {};
  },
  missing: () => Promise.reject(new ConnectError('100 % "gone" é', Code.NotFound)),
  detailed: () =>
    Promise.reject(
      new ConnectError('no', Code.Unavailable, { hint: 'later' }, [
        { desc: NotWrittenSchema, value: {} },
      ]),
    ),
  intercepted: () => ({}),
  async late({ signal, timeoutMs }) {
    if (timeoutMs() < 1000) await once(signal, 'abort');
    signal.throwIfAborted();
    return {};
  },
};

const OPTIONS = {
  readMaxBytes: 200,
  jsonOptions: { ignoreUnknownFields: false },
  requestGate({ requestHeader }) {
    if (requestHeader.get('Stranger')) throw new ConnectError('go away', Code.Unauthenticated);
  },
  interceptors: [
    (next) => async (request) => {
      request.contextValues.set(CALLER, 'somebody');
      if (request.message.key !== 'intercepted') return next(request);
      const response = await next({ ...request, message: { ...request.message, key: 'plain' } });
      response.header.set('intercepted', 'yes');
      return { ...response };
    },
  ],
};

const toBytes = (key) => toBinary(GetRequestSchema, create(GetRequestSchema, { key }));
const ENCODERS = {
  'application/grpc': (key) => toFrame(toBytes(key)),
  'application/grpc-web+proto': (key) => toFrame(toBytes(key)),
  'application/json': (key) => Buffer.from(JSON.stringify({ key })),
  'application/proto': toBytes,
};

async function send(port: number, path: string, headers, body: Uint8Array) {
  if (headers['content-type'] !== 'application/grpc') {
    const call = requestHttp1({
      host: '127.0.0.1',
      port,
      path,
      method: 'POST',
      headers,
      agent: false,
    });
    const [response] = await once(call.end(body), 'response');
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  }
  const session = connect(`http://127.0.0.1:${port}`);
  const stream = session.request({ ':method': 'POST', ':path': path, ...headers }).end(body);
  const answer = { trailers: {} };
  stream.on('response', (headers) =>
    Object.assign(answer, { status: headers[':status'], headers }),
  );
  stream.on(
    'trailers',
    (trailers) => (answer.trailers = Object.fromEntries(Object.entries(trailers))),
  );
  return Object.assign(
    answer,
    { body: await buffer(stream).finally(() => session.close()) },
    { ...answer },
  );
}

function describe({ status, headers, trailers, body }) {
  const kept = Object.entries(headers).filter(([name]) => !IGNORED_HEADERS.includes(name));
  const text = (headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body).toString(
    'latin1',
  );
  return { status, headers: Object.fromEntries(kept), trailers, text };
}

for (const [type, encode] of Object.entries(ENCODERS)) {
  timedTest(`${type}: both paths give the same status, headers, message and trailers`, async () => {
    const direct: boolean[] = [];
    const get = ({ key }, context) => direct.push('added' in context) && BEHAVIORS[key](context);
    const routes = (router) => router.rpc(EntryService.method.get, get, OPTIONS);
    const gate = createGate({ judge: () => 'authenticated' }, nodeHandler({ routes, pages: {} }));
    const { port, close } = await serveOnePort(
      async () => gate,
      { host: '127.0.0.1', port: 0 },
      'port',
    );

    /** Returns for each path that has reached the handler whether it is the direct one. */
    async function compare(body: Uint8Array, more = {}): Promise<boolean[]> {
      const headers = { 'content-type': type, ...more };
      const first = describe(await send(port, PATH, headers, body));
      // A query sends a call to the adapter.
      assert.equal(first, describe(await send(port, `${PATH}?`, headers, body)));
      return direct.splice(0);
    }

    try {
      const compressed = {
        'accept-encoding': 'deflate, gzip',
        'grpc-accept-encoding': 'deflate,gzip',
      };
      const timed = { 'grpc-timeout': '1H', 'connect-timeout-ms': '3600000' };
      for (const key of Object.keys(BEHAVIORS))
        for (const more of [{}, compressed, timed])
          assert.equal(await compare(encode(key), more), [true, false], key);
      await compare(encode('late'), { 'grpc-timeout': '300m', 'connect-timeout-ms': '300' });
      const good = encode('plain');
      for (const [body, more] of [
        [good, { stranger: 'yes' }],
        [good, { 'grpc-timeout': 'soon', 'connect-timeout-ms': 'soon' }],
        [encode('x'.repeat(300))],
        [good.subarray(0, -1)],
        [Buffer.from('{"kye":"plain"}')],
      ])
        assert.equal(await compare(body, more), []);
    } finally {
      await close(0);
    }
  });
}

test.run();
