import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withNode } from '../../node/served-node.fixture.ts';
import { fetchHandler } from './connect/fetch.ts';
import { nodeHandler } from './connect/node-handler.ts';
import { createGate } from './gate/gate.ts';
import { catchingErrors, type HttpHandler } from './handler.ts';
import { serveOnePort } from './one-port.ts';
import type { Site } from './pages.ts';
import { servePages } from './serve-pages.ts';

async function logged(action: () => Promise<void>): Promise<Record<string, string>[]> {
  const { error } = console;
  const lines: string[] = [];
  console.error = (line: string) => void lines.push(line);
  try {
    await action();
  } finally {
    console.error = error;
  }
  return lines.map((line) => JSON.parse(line));
}

let kinds = 0;

/** Returns a site whose metrics fail with a unique error. */
function failing(): Site {
  const kind = `broken in the way ${kinds++}`;
  const metrics = () => Promise.reject(new TypeError(kind));
  return { routes: () => {}, pages: { isServing: () => true, metrics }, allowOrigins: [] };
}

async function onePort(handler: HttpHandler, load = async () => handler) {
  const server = await serveOnePort(load, { host: '127.0.0.1', port: 0 }, '--port');
  return { port: server.port, close: () => server.close(1000) };
}

/** All kinds of servers, each with a failing page /metrics. */
const SERVERS = {
  'pages of a runner or an operator': () =>
    servePages({ '/metrics': failing().pages.metrics as never }, { host: '127.0.0.1', port: 0 }),
  'a site on one port': () =>
    onePort(createGate({ judge: () => 'unauthenticated' }, nodeHandler(failing()))),
  'a handler that throws at once': () =>
    onePort(() => {
      throw new Error('thrown at once');
    }),
  'a handler that cannot be loaded': () =>
    onePort(
      () => {},
      () => Promise.reject(new Error('not finished loading')),
    ),
  'a handler that rejects later': () => {
    const { metrics } = failing().pages;
    return onePort(async () => void (await metrics()));
  },
};

for (const [what, serve] of Object.entries(SERVERS)) {
  test(`${what}: answers a failure with status 500 and a message, and logs it once`, async () => {
    const { port, close } = await serve();
    try {
      const lines = await logged(async () => {
        for (let scrape = 0; scrape < 3; scrape++) {
          const response = await fetch(`http://127.0.0.1:${port}/metrics?scrape=${scrape}`);
          assert.is(response.status, 500);
          assert.match(await response.text(), /^the request failed; see the log /);
        }
      });
      assert.is(lines.length, 1, JSON.stringify(lines));
      assert.is(lines[0].path, '/metrics');
      assert.match(lines[0].problem, /Error: (broken|thrown|not finished loading).*\n +at /);
    } finally {
      await close();
    }
  });
}

test('the fetch handler answers a failure with status 500 too', async () => {
  const handler = fetchHandler(failing());
  const lines = await logged(async () => {
    const response = await handler(new Request('http://127.0.0.1/metrics'));
    assert.is(response.status, 500);
  });
  assert.is(lines.length, 1);
});

test('a failure after the start of a response ends the connection, not the process', async () => {
  const handler = catchingErrors((_, response) => {
    response.writeHead(200);
    response.write('half ');
    throw new Error(`late ${kinds++}`);
  });
  const { port, close } = await onePort(handler);
  try {
    await logged(async () => {
      const answer = await fetch(`http://127.0.0.1:${port}/`)
        .then((response) => response.text())
        .catch((error) => error);
      assert.instance(answer, Error);
    });
  } finally {
    await close();
  }
});

test('a request without a valid Host header, as in HTTP/1.0, is answered', async () => {
  await withNode({}, {}, async ({ port }, url) => {
    await logged(async () => {
      for (const head of ['HTTP/1.0', 'HTTP/1.1\r\nHost: a b', 'HTTP/1.1\r\nHost: [']) {
        const socket = connect(port, '127.0.0.1');
        await once(socket, 'connect');
        const more = 'Content-Type: application/json\r\nContent-Length: 2\r\nConnection: close';
        socket.write(`POST /gossip.Gossip/CurrentValue ${head}\r\n${more}\r\n\r\n{}`);
        assert.match(await text(socket), /^HTTP\/1\.1 200 .*\{"value":50\}$/s, head);
      }
    });
    assert.is((await fetch(`${url}/healthz`)).status, 200);
  });
});

test.run();
