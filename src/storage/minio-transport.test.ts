import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { timedTest } from '../server/within.fixture.ts';
import { getRetryDelay, type ServerError } from './minio-errors.ts';
import { minioTransport } from './minio-transport.ts';

/** Returns the response text of a server with this listener. */
async function answerOf(listener: RequestListener, silence: number): Promise<string> {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = minioTransport(false, silence).request({ port, host: '127.0.0.1' }, resolve);
      request.on('error', reject);
      request.end();
    });
    let text = '';
    for await (const chunk of response) text += chunk;
    return text;
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

const failure = (promise: Promise<string>) =>
  promise.then(
    (text) => assert.unreachable(text) as never,
    (error) => error as ServerError,
  );

test('passes successful responses through', async () => {
  assert.is(await answerOf((_, response) => response.end('said'), 10_000), 'said');
});

test("a refusal is a permanent error with the server's own words, as one short and safe line", async () => {
  const cases: [number, string, string][] = [
    [404, '', 'status 404'],
    [507, 'no\r\nroom\x1b[2J', 'status 507: no room\\u001b[2J'],
    [401, '<html><head><title>Log in</title></head><p>Hello</p>', 'status 401: Log in'],
    [401, '<p>Who are <b>you</b>', 'status 401: Who are you'],
    [400, '{"error":"no"}', 'status 400: {"error":"no"}'],
    [400, 'x'.repeat(1e6), `status 400: ${'x'.repeat(400)}…`],
    [400, '<Error><Code>A</Code><Message><![CDATA[b]]></Message></Error>', 'status 400 A: b'],
    [
      501,
      '<Error>\n<Code>NotImplemented</Code><Message>&apos;a&#39; &lt;\n b</Message><Token-0>secret</Token-0></Error>',
      "status 501 NotImplemented: 'a' < b",
    ],
  ];
  for (const [status, body, said] of cases) {
    const error = await failure(
      answerOf((_, response) => response.writeHead(status).end(body), 10_000),
    );
    assert.equal([error.message, getRetryDelay(error)], [said, null]);
  }
});

test('a response of a busy server is an error with its Retry-After time', async () => {
  const waits: [string | undefined, number][] = [
    [undefined, 0],
    ['60', 60_000],
    ['Mon, 23 Nov 2026 00:00:00 GMT', 0],
    ['-1', 0],
    ['9'.repeat(30), 0],
  ];
  for (const status of [408, 429, 500, 502, 503, 504]) {
    for (const [wait, milliseconds] of waits) {
      const headers = wait === undefined ? {} : { 'retry-after': wait };
      const busy: RequestListener = (_, response) => response.writeHead(status, headers).end('no');
      const error = await failure(answerOf(busy, 10_000));
      assert.is(error.message, `status ${status}: no`);
      assert.is(getRetryDelay(error), milliseconds);
    }
  }
});

timedTest('a request without a response, or with a partial one, can be retried', async () => {
  const silent = await failure(answerOf(() => {}, 50));
  assert.equal([silent.code, getRetryDelay(silent)], ['ETIMEDOUT', 0]);
  const stalled: RequestListener = (_, response) => {
    response.writeHead(200, { 'content-length': 100 });
    response.write('half');
  };
  assert.is(getRetryDelay(await failure(answerOf(stalled, 50))), 0);
});

test.run();
