import { once } from 'node:events';
import { connect, createServer, type ListenOptions, type Server } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../base/needs.fixture.ts';
import { freePort } from './free-port.fixture.ts';
import { ANY_ADDRESS, listenOn } from './listening.ts';

/** Returns a server that fails on IPv6 addresses as it does if the kernel has no IPv6. */
function createServerWithoutIPv6(): Server {
  const server = createServer();
  const listen = server.listen.bind(server);
  server.listen = ((options: ListenOptions) => {
    if (!options.host?.includes(':')) return listen(options);
    const error = Object.assign(new Error('listen EAFNOSUPPORT'), { code: 'EAFNOSUPPORT' });
    queueMicrotask(() => server.emit('error', error));
    return server;
  }) as Server['listen'];
  return server;
}

/** Listens on all addresses, and connects to these. */
async function reach(server: Server, hosts: readonly string[]): Promise<string[]> {
  const port = await listenOn(server, { host: ANY_ADDRESS, port: 0 }, '');
  const reached = hosts.map(async (host) => {
    const socket = connect({ host, port });
    await once(socket, 'connect');
    const { remoteAddress } = socket;
    socket.destroy();
    return remoteAddress!;
  });
  return Promise.all(reached).finally(() => server.close());
}

needs(test, 'IPv6')('a server on all addresses accepts IPv4 and IPv6', async () => {
  assert.equal(await reach(createServer(), ['127.0.0.1', '::1']), ['127.0.0.1', '::1']);
});

test('port 0 never selects the reserved port', async () => {
  const reservedPort = await freePort();
  const server = createServer();
  const listen = server.listen.bind(server);
  // The system's first choice.
  const choices = [reservedPort];
  server.listen = (options) => listen({ ...options, port: choices.pop() ?? 0 });
  const port = await listenOn(server, { host: '127.0.0.1', port: 0, reservedPort }, '');
  const bound = server.address().port;
  server.close();
  assert.equal([choices, port === reservedPort, port], [[], false, bound]);
});

test('an IPv6 address may have brackets', async () => {
  const server = createServerWithoutIPv6();
  await listenOn(server, { host: '[::]', port: 0 }, '').finally(() => server.close());
});

test('a server on all addresses accepts IPv4 if the kernel has no IPv6', async () => {
  assert.equal(await reach(createServerWithoutIPv6(), ['127.0.0.1']), ['127.0.0.1']);
});

test('a server on one IPv6 address does not fall back to all of IPv4', async () => {
  const server = createServerWithoutIPv6();
  const code = await listenOn(server, { host: '::1', port: 0 }, '').catch(
    ({ cause }) => cause.code,
  );
  assert.equal([code, server.listening], ['EAFNOSUPPORT', false]);
});

async function refusal(host: string | undefined, port: number, server = createServer()) {
  try {
    await listenOn(server, { host, port }, '--port');
  } catch (error) {
    return (error as Error).message;
  }
  server.close();
  return 'listens';
}

test('says whether this process or another one uses a port', async () => {
  const server = createServer();
  const host = '127.0.0.1';
  const port = await listenOn(server, { host, port: await freePort() }, '--peer-port');
  const own = await refusal(host, port);
  await once(server.close(), 'close');
  // A server that did not come through `listenOn` stands for another process.
  const stranger = createServer().listen(port, host);
  await once(stranger, 'listening');
  const foreign = await refusal(host, port);
  stranger.close();
  assert.match(own, /in use by this process, for --peer-port; choose another port \(--port\)$/);
  assert.match(
    foreign,
    /^cannot listen on 127\.0\.0\.1, port \d+: the port is in use; stop the other .* \(--port\)$/,
  );
});

test('reports an address of another machine', async () => {
  assert.match(await refusal('192.0.2.1', 0), /does not belong to this machine; .* \("host"\)$/);
});

const DENIALS = [
  ['linux', 90, /ports below 1024 need a privilege/],
  ['linux', 50051, /a security policy of this machine denies the port/],
  ['win32', 90, /Windows has reserved the port/],
  ['win32', 50051, /Windows has reserved the port.*excludedportrange/],
];

for (const [value, port, cause] of DENIALS) {
  test(`names the cause and the flag if ${value} denies port ${port}`, async () => {
    const server = createServer();
    const platform = Object.getOwnPropertyDescriptor(process, 'platform');
    server.listen = () => {
      queueMicrotask(() => server.emit('error', Object.assign(new Error(), { code: 'EACCES' })));
      return server;
    };
    Object.defineProperty(process, 'platform', { value, configurable: true });
    const message = await refusal(undefined, port, server).finally(() =>
      Object.defineProperty(process, 'platform', platform),
    );
    assert.match(message, cause);
    assert.match(message, /\(--port\)$/);
  });
}

test.run();
