import { connect, createServer } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createNodePlatform } from '../node/node-platform.ts';
import { withNode } from '../node/served-node.fixture.ts';
import { resolveOptions } from '../node/settings.ts';
import { listenOn } from '../server/listening.ts';
import { timedTest } from '../server/within.fixture.ts';
import { createHttpTransport, postWithFetch } from './http.ts';
import { createMemoryTransport } from './memory.ts';
import { createTcpTransport } from './tcp/tcp.ts';
import { MAX_VALUE, MIN_VALUE } from './transport.ts';

const settingsFor = (address) => resolveOptions({ name: 'a', neighbors: [`b=${address}`] });
const overHttp = (post) => (port) =>
  createHttpTransport(settingsFor(`http://127.0.0.1:${port}`), post, null);
const memory = createMemoryTransport();

/** `open` returns the transport of the node a, which reaches b at the port that `portName` names. */
const TRANSPORTS = {
  memory: { options: { transport: memory }, open: () => memory },
  TCP: {
    portName: 'peerPort',
    open: (port) => createTcpTransport(settingsFor(`127.0.0.1:${port}`)),
  },
  HTTP: { portName: 'port', open: overHttp(createNodePlatform().postExchange) },
  'HTTP with fetch': { portName: 'port', open: overHttp(postWithFetch), refused: 'lost' },
};

for (const [name, implementation] of Object.entries(TRANSPORTS)) {
  const { options = {}, portName, open, refused = 'unreachable' } = implementation;
  const variables = { HOSTNAME: 'b', NEIGHBORS: 'a', NODE_VALUE: `${MAX_VALUE}` };
  const testWithPartner = (what, use) =>
    timedTest(`${name}: ${what}`, () =>
      withNode(variables, options, (b) => use(open(b[portName]), b)),
    );
  const send = (transport, value) => transport.exchange('b', { name: 'a', value });

  testWithPartner('carries any int32 both ways, once', async (transport, { controller }) => {
    const values = [MAX_VALUE, 1, 0, -1, MIN_VALUE];
    for (const value of values)
      assert.equal(await send(transport, value), { kind: 'reply', message: { name: 'b', value } });
    assert.is((await send(transport, 5)).message.value, MIN_VALUE);
    assert.equal(controller.node.history(), [MAX_VALUE, ...values, MIN_VALUE]);
  });

  testWithPartner('answers each of overlapping exchanges', async (transport, { controller }) => {
    const replies = await Promise.all(Array.from({ length: 20 }, (_, i) => send(transport, -i)));
    assert.ok(replies.every(({ message }, i) => message.value <= -i));
    assert.is(controller.counters.answered, 20);
  });

  testWithPartner('an invalid message changes nothing', async (transport, { controller }) => {
    for (const value of [0.5, MIN_VALUE - 1, undefined])
      assert.is.not((await send(transport, value)).kind, 'reply');
    assert.equal(controller.node.history(), [MAX_VALUE]);
  });

  testWithPartner('a closed listener answers no more', async (transport, b) => {
    await b.stop();
    assert.is((await send(transport, 1)).kind, refused);
    assert.equal(b.controller.node.history(), [MAX_VALUE]);
  });

  if (portName === undefined) continue;
  testWithPartner('an exchange whose reply is cut off is lost, and not repeated', async (_, b) => {
    let isCutting = false;
    const proxy = createServer((caller) => {
      const partner = connect(b[portName], '127.0.0.1').on('error', () => {});
      caller.on('error', () => {}).pipe(partner);
      partner.on('data', (bytes) => (isCutting ? caller.end() : caller.write(bytes)));
      partner.on('close', () => caller.end());
    }).unref();
    const transport = open(await listenOn(proxy, { host: '127.0.0.1', port: 0 }, ''));
    // HTTP clients tend to retry on a connection that they have used before.
    assert.is((await send(transport, 3)).kind, 'reply');
    isCutting = true;
    for (const value of [2, 1]) assert.is((await send(transport, value)).kind, 'lost');
    assert.equal(b.controller.node.history(), [MAX_VALUE, 3, 2, 1]);
    proxy.close();
  });
}

test.run();
