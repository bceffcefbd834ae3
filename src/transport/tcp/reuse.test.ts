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
  assert.is(await countConnections(sealed, readSealed, 220_000), 2);
  assert.is(await countConnections({ name: 'a', value: 1 }, readPlain, 5000), 2);
});

const MESSAGE = { name: 'a', sealed: 'AAAA' };

/** Starts a server, and leaves the client with an idle connection to it. */
async function connect(client) {
  const { server, close } = createTcpServer((request) => request, undefined, readSealed);
  const sockets = [];
  server.on('connection', (socket) => sockets.push(socket));
  const address = { host: '127.0.0.1', port: 0 };
  address.port = await listenOn(server, address, 'port');
  await client.exchange(address, MESSAGE);
  return { address, sockets, close };
}

for (const [title, isOtherCalled, connections] of [
  ['a reused connection that falls silent takes the idle ones with it', false, 2],
  ['unless another one has answered meanwhile', true, 1],
]) {
  timedTest(title, async () => {
    const client = createTcpClient(2000);
    const [silent, other] = await Promise.all([connect(client), connect(client)]);
    silent.sockets[0].removeAllListeners('data');
    const lost = client.exchange(silent.address, MESSAGE);
    if (isOtherCalled) await client.exchange(other.address, MESSAGE);
    assert.is((await lost).kind, 'lost');
    assert.is((await client.exchange(other.address, MESSAGE)).kind, 'reply');
    client.close();
    await Promise.all([silent.close(0), other.close(0)]);
    assert.is(other.sockets.length, connections);
  });
}

timedTest('of two connections, the one that has carried more is kept', async () => {
  const client = createTcpClient();
  const { address, sockets, close } = await connect(client);
  const [warm] = sockets;
  warm.pause();
  const page = client.exchange(address, { name: 'a', sealed: 'AAAA'.repeat(1000) });
  await client.exchange(address, MESSAGE);
  warm.resume();
  await page;
  const before = warm.bytesRead;
  await client.exchange(address, MESSAGE);
  const after = warm.bytesRead;
  client.close();
  await close(0);
  assert.ok(after > before);
});

timedTest('a partner that ends is reported, and its port is then known to be closed', async () => {
  const closed = Promise.withResolvers();
  const client = createTcpClient(undefined, undefined, { onClose: closed.resolve });
  const { address, close } = await connect(client);
  await close(0);
  assert.is(await closed.promise, `127.0.0.1:${address.port}`);
  assert.ok((await client.exchange(address, MESSAGE)).isClosed);
});

test.run();
