import { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { findFreePorts } from '../server/free-port.fixture.ts';
import { listenOn } from '../server/listening.ts';
import { timedTest } from '../server/within.fixture.ts';
import { createSocketBudget } from '../transport/tcp/budget.ts';
import { createTcpClient } from '../transport/tcp/client.ts';
import { createTcpServer } from '../transport/tcp/server.ts';
import { serveNodes } from './serve-nodes.ts';

/** Returns the options of two neighbors, and their common log. */
async function describePair() {
  const ports = await findFreePorts(4);
  const lines = [];
  const options = ['a', 'b'].map((name, index) => ({
    name,
    neighbors: [`${'ba'[index]}=127.0.0.1:${ports[3 - index]}`],
    port: ports[index],
    peerPort: ports[2 + index],
    value: 7 + index,
    log: (message, { node }) => lines.push(`${node}: ${message}`),
  }));
  return { options, lines };
}

async function call({ port }, method) {
  const headers = { 'content-type': 'application/json' };
  const url = `http://127.0.0.1:${port}/gossip.Gossip/${method}`;
  return (await fetch(url, { method: 'POST', headers, body: '{}' })).json();
}

timedTest('StopApplication stops one node, and the last one ends them all', async () => {
  const { options, lines } = await describePair();
  const [a, b] = options;
  const nodes = await serveNodes(options);
  let hasEnded = false;
  void nodes.stopped.then(() => (hasEnded = true));
  try {
    assert.equal(lines, ['b: listening', 'a: listening'], 'the first node starts last');
    await call(b, 'Gossip');
    await call(a, 'StopApplication');
    while (!lines.includes('a: stopped')) await setImmediate();
    await call(b, 'Gossip');
    assert.is(lines.at(-1), 'b: a neighbor is unreachable');
    assert.equal([await call(b, 'CurrentValue'), hasEnded], [{ value: 7 }, false]);
    await call(b, 'StopApplication');
    await nodes.stopped;
  } finally {
    await nodes.stop();
  }
});

timedTest(
  'nodes keep only the connections that their budget allows, and lose no exchange',
  async () => {
    const budget = createSocketBudget(3);
    const sockets = new Map();
    const mayKeep = (socket) => sockets.set(socket, budget(socket)).get(socket);
    const client = createTcpClient(undefined, mayKeep);
    const servers = [0, 1, 2].map(() => createTcpServer((message) => message, mayKeep));
    const host = '127.0.0.1';
    const ports = await Promise.all(
      servers.map(({ server }) => listenOn(server, { host, port: 0 }, '')),
    );
    for (const [value, port] of [...ports, ...ports].entries()) {
      const message = { name: 'a', value };
      assert.equal(await client.exchange({ host, port }, message), { kind: 'reply', message });
    }
    assert.equal([...sockets.values()].slice(0, 4), [true, true, true, false]);
    while ([...sockets.keys()].filter(({ closed }) => !closed).length > 2) await setImmediate();
    // The one end that was kept alone has closed too, which makes room.
    while (!budget(new Socket())) await setImmediate();
    client.close();
    await Promise.all(servers.map(({ close }) => close()));
  },
);

timedTest('a node that cannot start leaves no other behind', async () => {
  const { options, lines } = await describePair();
  options[0].port = options[1].port;
  assert.match(await serveNodes(options).catch(String), 'the port is in use');
  assert.equal(lines, ['b: listening', 'b: stopped']);
});

timedTest('a signal ends the start', async () => {
  const { options } = await describePair();
  const abort = new AbortController();
  options[1].log = () => abort.abort('SIGTERM');
  assert.is(await serveNodes(options, undefined, undefined, abort.signal).catch(String), 'SIGTERM');
});

test.run();
