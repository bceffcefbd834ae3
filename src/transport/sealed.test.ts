/** Nodes that have a period, on each transport. */
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, LARGEST, PEER_TOKEN, testCluster } from '../node/cluster.fixture.ts';
import { createNodePlatform } from '../node/node-platform.ts';
import { resolveOptions } from '../node/settings.ts';
import { listenOn } from '../server/listening.ts';
import { until } from '../server/within.fixture.ts';
import { createHttpTransport } from './http.ts';
import { createMemoryTransport } from './memory.ts';

const ADVICE = 'give both nodes a period, the same peerToken and a current release';
const OWNER = { 'gossip-token': 'secret' };
const servers = [];

function listen(server) {
  servers.push(server);
  return listenOn(server, { host: '127.0.0.1', port: 0 }, '');
}

test.after.each(() => {
  for (const server of servers.splice(0)) server.close();
});

function serveHandler({ fetch }) {
  const server = createServer(async (request, response) => {
    const init = { method: 'POST', headers: request.headers, body: await buffer(request) };
    const answer = await fetch(new Request(`http://b${request.url}`, init));
    response.writeHead(answer.status, { connection: 'close' }).end(await answer.text());
  });
  return listen(server);
}

/** A transport as a user might write it. */
function createJsonTransport() {
  const nodes = new Map();
  const copy = (message) => JSON.parse(JSON.stringify(message));
  return {
    async listen(name, answer) {
      nodes.set(name, answer);
      return { async close() {} };
    },
    async exchange(name, message) {
      const reply = nodes.get(name)?.(copy(message));
      return reply ? { kind: 'reply', message: copy(reply) } : { kind: 'lost', reason: 'no reply' };
    },
  };
}

const through = (address) => ({ transport: undefined, peerPort: 0, neighbors: [`b=${address}`] });
const sharing = (createTransport) => async (cluster, options) => {
  const transport = createTransport();
  return [await cluster.embed('b', { ...options, neighbors: ['c'], transport }), { transport }];
};

/** Each starts b, which cannot call a, and returns it with the options by which a reaches it. */
const TRANSPORTS = {
  async TCP({ serve }, options) {
    const b = await serve('b', options);
    return [b, through(`127.0.0.1:${b.peerPort}`)];
  },
  async HTTP({ serve }, options) {
    const b = await serve('b', options);
    return [b, through(`http://127.0.0.1:${b.port}`)];
  },
  async 'HTTP to a fetch handler'({ embed }, options) {
    const b = await embed('b', { ...options, neighbors: ['c'] });
    return [b, through(`http://127.0.0.1:${await serveHandler(b)}`)];
  },
  memory: sharing(createMemoryTransport),
  JSON: sharing(createJsonTransport),
};

for (const [name, start] of Object.entries(TRANSPORTS)) {
  testCluster(`${name}: carries any text, and many pages, both ways`, async (cluster) => {
    const [b, options] = await start(cluster, { token: 'secret' });
    const a = await cluster.embed('a', options);
    const call = (method, message) => callJson(b, `v1.EntryService/${method}`, message, OWNER);
    const large = ['\x01'.repeat(LARGEST.length), ...Array(8).fill(LARGEST)];
    const values = ['', '\uFEFF', '🙂\0\r\n:\t~', ...large];
    const keyOf = (writer, index) => `\uFEFF${writer}${index}`.padEnd(1022, '\x02');
    for (const [index, value] of values.entries())
      await call('Put', { key: keyOf('b', index), value });
    await Promise.all(values.map((value, index) => a.put(keyOf('a', index), value)));
    await until(() => a.gossip().then(() => a.entries().size === 2 * values.length));
    // Closing waits until b has all writes.
    await a.close();
    for (const [index, value] of values.entries()) {
      assert.ok(a.get(keyOf('b', index)) === value, `${index} from b`);
      assert.ok((await call('Get', { key: keyOf('a', index) })).value === value, `${index} from a`);
    }
  });

  for (const plain of ['a', 'b']) {
    testCluster(`${name}: says why ${plain} needs a period`, async (cluster) => {
      const optionsOf = (node) => (node === plain ? { period: undefined } : {});
      const [b, options] = await start(cluster, { ...optionsOf('b'), value: 1 });
      const a = await cluster.embed('a', { ...options, ...optionsOf('a'), value: 2 });
      await a.gossip().catch(() => {});
      assert.is(a.value(), 2);
      assert.is((await callJson(b, 'v1.NodeService/InspectNode')).node.participations, undefined);
      assert.match(cluster.logOf('a') + cluster.logOf('b'), ADVICE);
    });
  }
}

/** Sends b a message that no token opens, as a node with these options. */
function sendUnopenable(options) {
  const own = { name: 'a', period: '1h', peerToken: PEER_TOKEN, neighbors: ['b'] };
  const settings = resolveOptions({ ...own, ...options });
  const { createTransport, postExchange } = createNodePlatform();
  const others = settings.transport ?? createTransport(settings);
  const transport = createHttpTransport(settings, postExchange, others);
  return transport.exchange('b', { name: 'a', sealed: 'A'.repeat(100) });
}

for (const name of ['TCP', 'HTTP', 'HTTP to a fetch handler', 'memory']) {
  for (const peerToken of [PEER_TOKEN, undefined]) {
    const title = `${name}: a node with ${peerToken ? 'another' : 'no'} token refuses`;
    testCluster(title, async (cluster) => {
      const [, options] = await TRANSPORTS[name](cluster, { peerToken });
      const { kind, isRefused, reason } = await sendUnopenable(options);
      assert.equal([kind, isRefused], ['unreachable', true]);
      if (name !== 'memory') assert.match(reason, 'the same peerToken');
    });
  }
}

test('a connection that only closes is no refusal', async () => {
  const proxy = createTcpServer((socket) => socket.once('data', () => socket.end()));
  const { kind, isRefused } = await sendUnopenable(through(`127.0.0.1:${await listen(proxy)}`));
  assert.equal([kind, isRefused], ['lost', undefined]);
});

for (const [scheme, portName] of [
  ['', 'peerPort'],
  ['http://', 'port'],
]) {
  testCluster(`neither the token nor an entry is readable on the ${portName}`, async (cluster) => {
    const b = await cluster.serve('b');
    let wire = '';
    const proxy = createTcpServer((caller) => {
      const callee = connect(b[portName], '127.0.0.1');
      for (const socket of [caller, callee])
        socket.on('data', (bytes) => (wire += bytes)).on('error', () => {});
      caller.pipe(callee).pipe(caller);
    });
    const a = await cluster.embed('a', through(`${scheme}127.0.0.1:${await listen(proxy)}`));
    await a.put('private key', 'private value');
    await a.close();
    assert.is(b.controller.entries.find('private key').write.value, 'private value');
    const decoded = wire.replace(/[\w+/]{24,}/g, (text) => `${Buffer.from(text, 'base64')}`);
    for (const secret of [PEER_TOKEN, 'private']) assert.not.match(wire + decoded, secret);
  });
}

test.run();
