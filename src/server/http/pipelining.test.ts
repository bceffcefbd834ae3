import { once } from 'node:events';
import { createServer, IncomingMessage } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../listening.ts';
import { until } from '../within.fixture.ts';
import { type AdmittedHandler, createGate } from './gate/gate.ts';
import { serveOnePort } from './one-port.ts';
import { textPage } from './pages.ts';
import { limitPipelining } from './pipelining.ts';
import { servePages } from './serve-pages.ts';

const ADDRESS = { host: '127.0.0.1', port: 0 };

const get = (path: string) => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
const post = (body: string) =>
  `POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${body.length}\r\n\r\n${body}`;

/** Opens a connection, and sends all requests at once. */
function send(port: number, requests: string): Socket {
  const socket = connect(port, ADDRESS.host);
  socket.on('error', () => {});
  socket.write(requests);
  return socket;
}

const waitForClose = (socket: Socket) =>
  new Promise((resolve) => socket.resume().on('close', resolve));

async function withGate(answer: AdmittedHandler, use: (port: number) => Promise<void>) {
  const gate = createGate({ judge: () => 'unauthenticated' }, answer);
  const server = await serveOnePort(async () => gate, ADDRESS, '--port');
  await use(server.port).finally(() => server.close(0));
}

test('answers the requests of a connection one at a time, in order, with their bodies', async () => {
  const bodies = Array.from({ length: 32 }, (_, index) => `<${index}>`.padEnd(index * 1000));
  const events: string[] = [];
  const echo: AdmittedHandler = async (_, response, message) => {
    events.push('begin');
    await nextTurn();
    events.push('end');
    response.end(message!);
  };
  await withGate(echo, async (port) => {
    let received = '';
    send(port, bodies.map(post).join('')).on('data', (text) => (received += text));
    await until(() => received.includes(bodies.at(-1)!));
    assert.equal(received.match(/<\d+>/g), bodies.join('').match(/<\d+>/g));
    assert.is(events.join(' '), bodies.map(() => 'begin end').join(' '));
  });
});

for (const [name, requests] of Object.entries({
  calls: post('{}').repeat(590),
  pages: get('/metrics').repeat(1500),
})) {
  test(`closes a connection that pipelines hundreds of ${name}, and begins at most one`, async () => {
    let begun = 0;
    await withGate(
      () => begun++,
      async (port) => void (await waitForClose(send(port, requests))),
    );
    assert.ok(begun <= 1, `${begun} began`);
  });
}

test('a server of pages does the same', async () => {
  let rendered = 0;
  const server = await servePages({ '/metrics': () => textPage(`${rendered++}`) }, ADDRESS);
  await waitForClose(send(server.port, get('/metrics').repeat(1500))).finally(server.close);
  assert.is(rendered, 1);
});

test('parses only the first of many requests, even of those that the runtime itself rejects', async () => {
  let parsed = 0;
  class CountedRequest extends IncomingMessage {
    readonly number = ++parsed;
  }
  const server = createServer({ IncomingMessage: CountedRequest });
  server.on('connection', limitPipelining);
  const port = await listenOn(server, ADDRESS, '--port');
  await waitForClose(send(port, 'GET / HTTP/1.1\r\n\r\n'.repeat(3000)));
  server.close();
  assert.is(parsed, 33);
});

test('a connection carries any number of requests in turn, and of responses that end at once', async () => {
  const server = await serveOnePort(async () => (_, response) => response.end(), ADDRESS, '--port');
  const socket = send(server.port, '');
  let received = '';
  socket.on('data', (text) => (received += text));
  try {
    for (let sent = 20; sent <= 100; sent += 20) {
      socket.write((get('/') + post('unread')).repeat(10));
      await until(() => received.match(/200 OK/g)?.length === sent);
    }
  } finally {
    await server.close(0);
  }
});

test('drops the waiting requests of a client that has left', async () => {
  const closed: Promise<unknown>[] = [];
  await withGate(
    (_, response) => closed.push(once(response, 'close')),
    async (port) => {
      const socket = send(port, get('/').repeat(10));
      await until(() => closed.length > 0);
      socket.destroy();
      await closed[0];
      await nextTurn();
      assert.is(closed.length, 1);
    },
  );
});

for (const [name, sendCalls] of Object.entries({
  'pipelined on many connections'(port: number) {
    for (let count = 0; count < 30; count++) send(port, post('{}').repeat(32)).resume();
  },
  'of HTTP/2'(port: number) {
    const session = connectHttp2(`http://127.0.0.1:${port}`, { peerMaxConcurrentStreams: 32 });
    session.on('error', () => {});
    for (let count = 0; count < 30 * 32; count++) session.request().resume();
  },
})) {
  test(`other work gets a turn after a few calls ${name}`, async () => {
    let begun = 0;
    const answer: AdmittedHandler = (_, response) => {
      begun++;
      response.end();
    };
    await withGate(answer, async (port) => {
      sendCalls(port);
      while (begun < 30 * 32) {
        const before = begun;
        await nextTurn();
        assert.ok(begun - before <= 8, `${begun - before} calls began at once`);
      }
    });
  });
}

test.run();
