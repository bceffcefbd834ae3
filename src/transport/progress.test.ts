/** Which exchanges may outlast their deadline. */
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../server/listening.ts';
import { timedTest } from '../server/within.fixture.ts';
import { createHttpTransport } from './http.ts';
import { createTcpClient } from './tcp/client.ts';
import { PROGRESS } from './tcp/messages.ts';
import { createTcpTransport } from './tcp/tcp.ts';

const SMALL = { name: 'a', sealed: 'AAAA' };
const LARGE = { name: 'a', sealed: 'A'.repeat(100_000) };
const DEADLINE = 1000;

for (const [size, message, kind] of [
  ['large', LARGE, 'reply'],
  ['small', SMALL, 'lost'],
] as const) {
  timedTest(`TCP: a ${size} request whose receiver reports progress ends as ${kind}`, async () => {
    const server = createServer(async (socket) => {
      socket.on('error', () => {}).resume();
      for (let step = 0; step < 50; step++) await sleep(50).then(() => socket.write(PROGRESS));
      socket.end('a:\t~AAAA\r\n');
    });
    const address = { host: '127.0.0.1', port: 0 };
    address.port = await listenOn(server, address, 'port');
    const outcome = await createTcpClient(DEADLINE).exchange(address, message);
    await new Promise((resolve) => server.close(resolve));
    assert.is(outcome.kind, kind);
  });

  timedTest(`HTTP: a ${size} request with a late answer ends as ${kind}`, async () => {
    const post = (_, { signal }) => sleep(500, Response.json(SMALL), { signal });
    const transport = createHttpTransport({ neighbors: [], nameOption: String }, post, null, 50);
    const outcome = await transport.exchange('b', message, undefined, { url: 'http://127.0.0.1' });
    assert.is(outcome.kind, kind);
  });
}

timedTest('TCP: a request that is cut short is not blamed on the token', async () => {
  const logged = Promise.withResolvers();
  const settings = { neighbors: [], seeds: [], period: 1000, nameOption: String };
  const own = { peerHost: '127.0.0.1', peerPort: 0, log: logged.resolve };
  const { port, close } = await createTcpTransport({ ...settings, ...own }).listen('a', () => null);
  connect(port, '127.0.0.1').end('b:\t~AAAA');
  assert.is(await logged.promise.finally(close), 'refused a message that was cut short');
});

test.run();
