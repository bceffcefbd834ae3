import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listenOn } from '../../server/listening.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { createTcpClient } from './client.ts';
import { readPlain, readSealed } from './messages.ts';
import { createTcpServer } from './server.ts';

/** Returns the number of connections for two exchanges that the client takes to be some milliseconds apart. */
async function countConnections(message, startMessage, pause) {
  const { server, close } = createTcpServer((request) => request, undefined, startMessage);
  const address = { host: '127.0.0.1', port: 0 };
  address.port = await listenOn(server, address, 'port');
  const client = createTcpClient();
  const now = performance.now.bind(performance);
  let count = 0;
  server.on('connection', () => count++);
  try {
    await client.exchange(address, message);
    performance.now = () => now() + pause;
    assert.equal(await client.exchange(address, message), { kind: 'reply', message });
    return count;
  } finally {
    performance.now = now;
    client.close();
    await close(0);
  }
}

timedTest('a connection for sealed messages is reused for minutes', async () => {
  const sealed = { name: 'a', sealed: 'AAAA' };
  assert.is(await countConnections(sealed, readSealed, 120_000), 1);
  assert.is(await countConnections(sealed, readSealed, 180_000), 2);
  assert.is(await countConnections({ name: 'a', value: 1 }, readPlain, 5000), 2);
});

timedTest('a reused connection that fails takes the idle ones with it', async () => {
  const message = { name: 'a', sealed: 'AAAA' };
  const client = createTcpClient();
  const [broken, other] = await Promise.all(
    Array.from({ length: 2 }, async () => {
      const { server, close } = createTcpServer((request) => request, undefined, readSealed);
      const sockets = [];
      server.on('connection', (socket) => sockets.push(socket));
      const address = { host: '127.0.0.1', port: 0 };
      address.port = await listenOn(server, address, 'port');
      await client.exchange(address, message);
      return { address, sockets, close };
    }),
  );
  broken.sockets[0].removeAllListeners('data').on('data', () => broken.sockets[0].end());
  assert.is((await client.exchange(broken.address, message)).kind, 'lost');
  assert.is((await client.exchange(other.address, message)).kind, 'reply');
  client.close();
  await Promise.all([broken.close(0), other.close(0)]);
  assert.is(other.sockets.length, 2);
});

test.run();
