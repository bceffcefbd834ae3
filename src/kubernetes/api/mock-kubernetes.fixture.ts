import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import https from 'node:https';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Duplex, Writable } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { stringify } from 'yaml';
import { makeCertificates } from '../../server/tls/make-certificates.ts';
import { json, status } from './api-server.fixture.ts';
import { connectKubernetes } from './connection.ts';
import { execute } from './exec.ts';
import { CONFIG_MAP } from './kinds.ts';
import { openCluster } from './open-client.ts';

const tomorrow = new Date(Date.now() + 86_400_000);
/** The mock has the certificate of `host`, and its users that of `runner`. */
export const { host: SERVER, runner: CLIENT } = await makeCertificates(tomorrow, [
  '127.0.0.1',
  'api.test',
]);

/** What kubectl reads before it runs a command in a pod. */
const OBJECTS: Record<string, object> = {
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/apis': { kind: 'APIGroupList', groups: [] },
  '/api/v1': { groupVersion: 'v1', resources: [{ name: 'pods', namespaced: true, kind: 'Pod' }] },
  '/api/v1/namespaces/default/pods/p': {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'default' },
    spec: { containers: [{ name: 'c' }] },
  },
};

export type MockCluster = Awaited<ReturnType<typeof startMockCluster>>;
/** Files by their path. Objects are written as YAML. */
export type MockFiles = Record<string, string | Uint8Array | object>;

/**
 * Starts an API server, with and without TLS, and proxies that lead to it whatever host they are asked for. All listen on
 * 127.0.0.1. It answers the token `busy` once with 429 and the token `stale` with 401, and then writes `fresh` to the file
 * `home/token`. It forbids to impersonate `root`, and its HTTP proxy refuses the user `nobody`.
 */
export async function startMockCluster() {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-kubeconfig-'));
  /** Each request in words: who sent it, and how. */
  const seen: { readonly words: string; readonly isExec: boolean }[] = [];
  const sockets = new Set<Duplex>();
  /** How each connection from a proxy came about, by its port. */
  const tunnels = new Map<number | undefined, string>();

  /** Records a request. Returns the Status that refuses it, if any. */
  function admit(request: IncomingMessage, via = tunnels.get(request.socket.remotePort)) {
    const { rawHeaders, headers, url = '' } = request;
    const socket = request.socket as TLSSocket;
    const impersonated = rawHeaders.flatMap((name, at) => {
      const value = Buffer.from(rawHeaders[at + 1] ?? '', 'latin1');
      return at % 2 === 0 && /^impersonate-/i.test(name)
        ? [`${name.slice(12).toLowerCase()}=${value}`]
        : [];
    });
    const words = [
      headers.authorization,
      socket.getPeerCertificate?.()?.subject && 'certificate',
      ...impersonated.sort(),
      /^(\/.+?)\/(api|version)/.exec(url)?.[1],
      via,
    ].filter(Boolean);
    const isFirst = seen.length === 0;
    seen.push({ words: words.join(', ') || 'anonymous', isExec: url.includes('/exec?') });
    if (headers['impersonate-user'] === 'root')
      return {
        code: 403,
        message: 'users "root" is forbidden: User "ann" cannot impersonate resource "users"',
      };
    const isBusy = headers.authorization === 'Bearer busy' && isFirst;
    if (!isBusy && headers.authorization !== 'Bearer stale') return null;
    writeFileSync(join(folder, 'home/token'), 'fresh');
    return { code: isBusy ? 429 : 401, message: 'not now' };
  }

  function answer(request: IncomingMessage, response: ServerResponse, via?: string): void {
    const path = new URL(request.url!, 'http://mock').pathname;
    const absent = path.includes('/simulations/') ? { code: 404, message: 'not found' } : null;
    const refused = admit(request, via) ?? absent;
    const reply = refused
      ? status(refused.code, '', refused.message)
      : json(OBJECTS[path] ?? { gitVersion: 'v1.35.0', items: [] });
    response.setHeader('Retry-After', '0');
    reply(response, null as never);
  }

  /** Answers pods/exec: the command prints `hello`, and succeeds. */
  function upgrade(request: IncomingMessage, socket: Duplex): void {
    const refused = admit(request);
    if (refused) {
      const body = JSON.stringify(refused);
      socket.end(`HTTP/1.1 ${refused.code} No\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
      return;
    }
    const key = `${request.headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
    const accept = createHash('sha1').update(key).digest('base64');
    socket.write(
      `HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\nSec-WebSocket-Protocol: v5.channel.k8s.io\r\n\r\n`,
    );
    for (const frame of ['\x01hello', '\x03{"status":"Success"}'])
      socket.write(Buffer.from([0x82, frame.length, ...Buffer.from(frame)]));
    socket.resume().end(Buffer.from([0x88, 2, 3, 232]));
  }

  function tunnel(socket: Duplex, port: number, via: string, opened: string | Buffer): void {
    if (port !== secure && port !== plain) return void socket.destroy();
    const onward: Socket = connect(port, '127.0.0.1', () => {
      tunnels.set(onward.localPort, via);
      socket.write(opened);
      socket.pipe(onward).pipe(socket);
    });
    track(onward);
  }

  const track = (socket: Duplex) => sockets.add(socket.on('error', () => {}));
  const servers: Server[] = [];
  async function listen(server: Server): Promise<number> {
    servers.push(server.on('connection', track));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  const tls = { ...SERVER, requestCert: true, rejectUnauthorized: false };
  const secure = await listen(https.createServer(tls, answer).on('upgrade', upgrade));
  const plain = await listen(http.createServer(answer).on('upgrade', upgrade));
  const proxy = await listen(
    http
      .createServer((request, response) => answer(request, response, 'proxy'))
      .on('connect', ({ url, headers }, socket) => {
        const user = atob(headers['proxy-authorization']?.slice(6) ?? '');
        if (user.startsWith('nobody')) socket.end('HTTP/1.1 407 Log in\r\n\r\n');
        else
          tunnel(
            socket,
            Number(url!.split(':')[1]),
            `proxy ${user}`.trim(),
            'HTTP/1.1 200 OK\r\n\r\n',
          );
      }),
  );
  const socks = await listen(
    createServer((socket) =>
      socket.once('data', () => {
        socket.write(Buffer.from([5, 0]));
        socket.once('data', (asked: Buffer) => {
          const opened = Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]);
          tunnel(socket, asked.readUInt16BE(asked.length - 2), 'SOCKS', opened);
        });
      }),
    ),
  );

  return {
    folder,
    seen,
    server: `https://127.0.0.1:${secure}`,
    plainServer: `http://127.0.0.1:${plain}`,
    proxy: `127.0.0.1:${proxy}`,
    socks: `127.0.0.1:${socks}`,
    /** Replaces the files of the folder, and forgets all requests. */
    reset(files: MockFiles): void {
      seen.length = 0;
      rmSync(folder, { recursive: true });
      for (const [name, content] of Object.entries(files)) {
        const isRaw = typeof content === 'string' || content instanceof Uint8Array;
        mkdirSync(dirname(join(folder, name)), { recursive: true });
        writeFileSync(join(folder, name), isRaw ? content : stringify(content), { mode: 0o700 });
      }
    },
    /** Returns the lines of a file that a plugin has written. */
    lines(name: string): string[] {
      const path = join(folder, name);
      return existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n') : [];
    },
    stop(): void {
      for (const socket of sockets) socket.destroy();
      for (const server of servers) server.close();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Sends one request, or runs one command in a pod, with the kubeconfig of an environment. */
export async function useCluster(environment: Record<string, string>, isExec: boolean) {
  const connection = await connectKubernetes(environment);
  try {
    if (!isExec) {
      const cluster = openCluster(connection, { fieldManager: 'test', patience: 1000 });
      return void (await cluster.list(CONFIG_MAP, 'default'));
    }
    let output = '';
    const stdout = new Writable({
      write(chunk, _, done) {
        output += chunk;
        done();
      },
    });
    const container = { namespace: 'default', pod: 'p', container: 'c' };
    await execute(connection, container, ['true'], stdout, new AbortController().signal);
    if (output !== 'hello') throw new Error(`the command printed "${output}"`);
  } finally {
    connection.close();
  }
}
