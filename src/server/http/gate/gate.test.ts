import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { request as requestEncrypted } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { Code, ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createHostClient } from '../../../hosts/client/host-client.ts';
import { clientOf, PROTOCOLS, withHosts } from '../../../hosts/server/host.fixture.ts';
import type { Credentials } from '../../tls/credentials.ts';
import { makeCertificates } from '../../tls/make-certificates.ts';
import { timedTest } from '../../within.fixture.ts';
import { FRAME, frame } from '../http2-frames.fixture.ts';
import { serveOnePort } from '../one-port.ts';
import { openSilentCalls } from '../silent-calls.fixture.ts';
import { createGate } from './gate.ts';

const TOKEN = '0123456789abcdef';
const CONFIGURE = '/gossip.v1.HostService/Configure';
const protocols = Object.keys(PROTOCOLS) as (keyof typeof PROTOCOLS)[];

/** Returns how a call ends: ok, or its error code. */
function codeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'ok',
    (error) => Code[ConnectError.from(error).code],
  );
}

/** Starts a POST request over HTTP/1.1, and returns the status, which may arrive before the end of the request. */
async function post(port: number, path: string, headers: object, ...pieces: Uint8Array[]) {
  const call = request({ port, host: '127.0.0.1', path, method: 'POST', headers: { ...headers } });
  call.on('error', () => {});
  call.flushHeaders();
  for (const piece of pieces) call.write(piece);
  const [response]: IncomingMessage[] = await once(call, 'response');
  call.destroy();
  return response;
}

timedTest('a host decodes nothing from unauthenticated callers', () =>
  withHosts(
    1,
    async ([host]) => {
      // Each decompresses to 256 MiB.
      const part = gzipSync(Buffer.alloc(2 ** 24));
      const packed = Buffer.concat(Array<Buffer>(16).fill(part));
      const head = Buffer.from([1, 0, 0, 0, 0]);
      head.writeUInt32BE(packed.length, 1);
      const before = process.memoryUsage().rss;
      let most = before;
      const timer = setInterval(() => {
        most = Math.max(most, process.memoryUsage().rss);
      }, 5);
      const headers = { 'Content-Type': 'application/grpc-web+proto', 'grpc-encoding': 'gzip' };
      const calls = [1, 2, 3, 4].map(() => post(host.port, CONFIGURE, headers, head, packed));
      for (const { headers } of await Promise.all(calls)) {
        assert.is(headers['grpc-status'], `${Code.Unauthenticated}`);
      }
      assert.is((await clientOf(host, TOKEN).describe({})).nodeCount, 0);
      clearInterval(timer);
      assert.ok(most - before < 2 ** 27, `${(most - before) / 2 ** 20} MiB more`);
    },
    { token: TOKEN },
  ),
);

for (const token of ['', TOKEN]) {
  timedTest(
    `serves others despite thousands of calls without a message${token && ', also with a token'}`,
    () =>
      withHosts(
        1,
        async ([host]) => {
          const sockets = openSilentCalls(host.port, CONFIGURE, 5000);
          try {
            // Without a token, the calls wait until they are evicted. With one, they are refused and reset.
            const reset = frame(FRAME.reset, 0, 1, Buffer.alloc(4));
            const ended = new Set();
            for (const socket of sockets) {
              socket.on('close', () => ended.add(socket));
              socket.on('data', (data) => data.includes(reset) && ended.add(socket));
            }
            while (ended.size < sockets.length / 2) {
              assert.is((await clientOf(host, token).describe({})).nodeCount, 0);
              await sleep(10);
            }
          } finally {
            for (const socket of sockets) socket.destroy();
          }
        },
        { token },
      ),
  );
}

for (const protocol of protocols) {
  timedTest(`${protocol}: sends refusals in the format of the protocol`, () =>
    withHosts(
      1,
      async ([host]) => {
        const stranger = clientOf(host, 'another', protocol);
        assert.is(await codeOf(stranger.describe({})), 'Unauthenticated');
        assert.is(
          await codeOf(stranger.watch({})[Symbol.asyncIterator]().next()),
          'Unauthenticated',
        );
        const owner = clientOf(host, TOKEN, protocol);
        const start = Array<number>(2 ** 14).fill(1.5);
        assert.is(await codeOf(owner.play({ start })), 'ResourceExhausted');
        // The size is valid, but the content is not.
        assert.is(await codeOf(owner.reset({ start })), 'InvalidArgument');
      },
      { token: TOKEN },
    ),
  );
}

timedTest('reports an invalid message as an invalid argument', () =>
  withHosts(1, async ([{ port }]) => {
    const wrong = Buffer.from([0x38, 0xff]);
    const framed = Buffer.concat([Buffer.from([0, 0, 0, 0, wrong.length]), wrong]);
    for (const [type, body] of [
      ['application/proto', wrong],
      ['application/json', wrong],
      ['application/grpc-web+proto', framed],
    ] as const) {
      const headers = { 'Content-Type': type, 'Content-Length': body.length };
      const response = await post(port, '/gossip.v1.HostService/Describe', headers, body);
      const status = response.headers['grpc-status'] ?? response.statusCode;
      assert.is(`${status}`, type.includes('grpc') ? `${Code.InvalidArgument}` : '400', type);
    }
  }),
);

timedTest('a page of another website cannot stop a host on this machine', () =>
  withHosts(1, async ([host]) => {
    const stop = '/gossip.v1.HostService/Stop';
    const type = { 'Content-Type': 'application/json', 'Content-Length': 2 };
    const own = `localhost:${host.port}`;
    for (const [names, status] of [
      [{ Host: own, Origin: 'http://evil.example' }, 403],
      [{ Host: `evil.example:${host.port}` }, 403],
      [{ Host: `evil.example:${host.port}`, Origin: `http://evil.example:${host.port}` }, 403],
      [{ Host: own }, 200],
    ] as const) {
      const response = await post(host.port, stop, { ...type, ...names }, Buffer.from('{}'));
      assert.is(response.statusCode, status, JSON.stringify(names));
    }
    await host.stopped;
  }),
);

timedTest('closes calls whose message is missing or incomplete', async () => {
  const answered: (string | undefined)[] = [];
  const methods = { '/large': 'large message', '/stream': 'stream' } as const;
  const gate = createGate(
    { judge: () => 'unauthenticated', methods, largest: 1 << 20 },
    ({ url }, response) => {
      answered.push(url);
      response.end();
    },
    { unauthenticated: 10, patience: 50 },
  );
  const web = await serveOnePort(async () => gate, { host: '127.0.0.1', port: 0 }, '--port');
  try {
    const headers = { 'Content-Type': 'application/json' };
    const half = Buffer.alloc(10);
    for (const path of ['/small', '/large', '/stream']) {
      assert.is((await post(web.port, path, headers)).statusCode, 504, path);
      if (path === '/stream') continue;
      assert.is((await post(web.port, path, headers, half)).statusCode, 504, path);
    }
    assert.equal(answered, []);
    assert.is((await post(web.port, '/stream', headers, half)).statusCode, 200);
  } finally {
    await web.close(100);
  }
});

timedTest(
  "the wait for a message ends at the caller's deadline, and counts toward it",
  async () => {
    const methods = { '/large': 'large message', '/stream': 'stream' } as const;
    const gate = createGate(
      { judge: () => 'unauthenticated', methods },
      ({ headers }, response) => response.writeHead(200, { left: headers['grpc-timeout'] }).end(),
      { unauthenticated: 10, patience: 3_600_000 },
    );
    const { port, close } = await serveOnePort(
      async () => gate,
      { host: '127.0.0.1', port: 0 },
      '--port',
    );
    try {
      for (const path of ['/small', ...Object.keys(methods)]) {
        const headers = { 'Content-Type': 'application/json', 'connect-timeout-ms': '20' };
        assert.is((await post(port, path, headers)).statusCode, 504, path);
      }
      const headers = { 'Content-Type': 'application/grpc-web', 'grpc-timeout': '1H' };
      const call = request({
        port,
        host: '127.0.0.1',
        path: '/stream',
        method: 'POST',
        headers: { ...headers, Expect: '100-continue' },
      });
      await once(call, 'continue');
      await sleep(50);
      const [response] = await once(call.end('a'), 'response');
      assert.match(response.resume().headers.left, /^3[45]\d{5}m$/);
    } finally {
      await close(100);
    }
  },
);

timedTest('a caller without a certificate is a guest, also for health checks', async () => {
  const { host: credentials } = await makeCertificates(new Date(Date.now() + 3_600_000));
  const gate = createGate({ certified: true, judge: () => 'authenticated' }, () => {}, {
    unauthenticated: 1,
    patience: 120_000,
  });
  const address = { host: '127.0.0.1', port: 0 };
  const { port, close } = await serveOnePort(async () => gate, address, '--port', credentials);
  /** Returns how a silent call ends. */
  const endOfSilent = () =>
    new Promise((resolve) => {
      const options = { host: '127.0.0.1', port, path: '/healthz', method: 'POST', agent: false };
      requestEncrypted({ ...options, rejectUnauthorized: false })
        .on('error', () => resolve('given up'))
        .on('response', ({ statusCode }) => resolve(statusCode))
        .flushHeaders();
    });
  try {
    assert.is(await Promise.race([endOfSilent(), endOfSilent()]), 'given up');
  } finally {
    await close(100);
  }
});

timedTest('with TLS, only runners control a host, and anyone can check its health', async () => {
  const { host: credentials, runner } = await makeCertificates(new Date(Date.now() + 3_600_000));
  await withHosts(
    1,
    async ([host]) => {
      const ask = async (shown: Required<Credentials>) => {
        const client = createHostClient(
          `127.0.0.1:${host.port}`,
          { token: '', credentials: shown },
          120_000,
        );
        try {
          return await client.describe({}).then(
            () => 'ok',
            (error: Error) => error.message,
          );
        } finally {
          client.close();
        }
      };
      assert.is(await ask(runner), 'ok');
      assert.match(await ask(credentials), 'requires the certificate of a runner');
    },
    { credentials },
  );
});

timedTest('a host refuses repeated decompression bombs from its owner too', () =>
  withHosts(
    1,
    async ([host]) => {
      const send = () =>
        fetch(`http://127.0.0.1:${host.port}${CONFIGURE}`, {
          method: 'POST',
          headers: {
            'Content-Type': 'application/proto',
            'Content-Encoding': 'gzip',
            'gossip-token': TOKEN,
          },
          body: gzipSync(Buffer.alloc(2 ** 25)),
        });
      await (await send()).json();
      const response = await send();
      assert.is((await response.json()).code, 'resource_exhausted');
    },
    { token: TOKEN },
  ),
);

test.run();
