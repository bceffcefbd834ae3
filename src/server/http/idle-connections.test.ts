import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../listening.ts';
import { type IdleConnections, keepIdleConnections } from './idle-connections.ts';
import { serveOnePort } from './one-port.ts';
import { servePages } from './serve-pages.ts';

const ADDRESS = { host: '127.0.0.1', port: 0 };

/** Sends a request for each path at once, and returns the first bytes that come back. */
async function get(socket: Socket, ...paths: string[]): Promise<string> {
  assert.not(socket.destroyed, 'the connection is open');
  socket.write(paths.map((path) => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`).join(''));
  return `${await once(socket, 'data')}`;
}

async function waitForClose(socket: Socket): Promise<void> {
  if (!socket.destroyed) await once(socket, 'close');
}

/** Runs a server that keeps two idle connections, and never answers /busy. */
async function withServer(
  graceMs: number,
  use: (open: (...paths: string[]) => Promise<Socket>, idle: IdleConnections) => Promise<void>,
): Promise<void> {
  const server = createServer();
  const idle = keepIdleConnections(server, { maxConnections: 2, graceMs, intervalMs: 1 });
  // Only the limit may close connections.
  server.keepAliveTimeout = 0;
  server.on('request', ({ url }, response) => url === '/busy' || response.end());
  const port = await listenOn(server, ADDRESS, '--port');
  const sockets: Socket[] = [];
  try {
    await use(async (...paths) => {
      const socket = connect(port, ADDRESS.host);
      sockets.push(socket);
      await get(socket, ...paths);
      return socket;
    }, idle);
  } finally {
    for (const socket of sockets) socket.destroy();
    server.close();
  }
}

for (const [name, start] of Object.entries({
  serveOnePort: () => serveOnePort(async () => (_, response) => response.end(), ADDRESS, '--port'),
  servePages: () => servePages({}, ADDRESS),
})) {
  test(`${name} keeps an idle connection for 75 s, or until it stops`, async () => {
    const server = await start();
    const socket = connect(server.port, ADDRESS.host);
    const response = await get(socket, '/');
    await server.close(3_600_000);
    await waitForClose(socket);
    assert.match(response, /^Keep-Alive: timeout=75\b/im);
  });
}

test('closes the connection that has been idle longest, and none that is busy', () =>
  withServer(0, async (open) => {
    const busy = await open('/', '/busy');
    const reused = await open('/');
    const oldest = await open('/');
    await get(reused, '/');
    const newest = await open('/');
    await waitForClose(oldest);
    for (const socket of [reused, newest]) assert.match(await get(socket, '/'), '200 OK');
    assert.not(busy.destroyed);
  }));

test('keeps any number of connections during the grace period', () =>
  withServer(3_600_000, async (open) => {
    const sockets = await Promise.all(Array.from({ length: 5 }, () => open('/')));
    await sleep(20);
    for (const socket of sockets) assert.match(await get(socket, '/'), '200 OK');
  }));

test('draining also closes connections that become idle later', () =>
  withServer(0, async (open, idle) => {
    const socket = await open('/');
    idle.drain();
    await waitForClose(socket);
    await waitForClose(await open('/'));
  }));

test.run();
