import http from 'node:http';
import type { Http2Server, ServerHttp2Session } from 'node:http2';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Credentials } from '../tls/credentials.ts';
import { catchingErrors, type HttpHandler } from './handler.ts';
import { type Listening, listenOn } from './listen.ts';
import { silentConnections } from './silent-connections.ts';

/** A server for HTTP/1.1 and HTTP/2 on one port. */
export interface OnePort {
  readonly port: number;
  /** Waits for current requests, for at most `deadline` milliseconds, and closes all connections. */
  close(deadline: number): Promise<void>;
}

/** How long a new connection may be silent, in milliseconds. */
const SILENCE = 10_000;
/**
 * Pause between the last response and the end of a session, in milliseconds. Without it, Deno clients can lose the response.
 */
const GOODBYE = 100;
/** Idle time after which TCP checks whether the other end still exists, in milliseconds. */
const KEEP_ALIVE = 60_000;
/** The protocols that are offered over TLS, best first. */
const SPOKEN = ['h2', 'http/1.1'];
/**
 * Maximum number of simultaneous calls per connection. More could arrive in one piece, and would block other connections.
 */
const MOST_STREAMS = 32;
/** Maximum number of calls that a connection may cancel at once, and then per second. Above this, it is closed. */
const RESETS = { streamResetBurst: 256, streamResetRate: 128 };

/**
 * Serves HTTP/1.1 and HTTP/2 on one port, on Node and on Deno. An HTTP/1.1 server listens, and checks the first bytes of
 * each connection. If they are "PRI", it passes the connection to an HTTP/2 server.
 *
 * @param load loads the handler when the first connection sends something, so that an unused port costs little
 * @param setting the flag or variable that sets the port, for messages
 * @param credentials credentials for TLS; without them, connections are not encrypted
 * @throws GossipError `input` if it cannot listen on the address
 */
export async function serveOnePort(
  load: () => Promise<HttpHandler>,
  address: Listening,
  setting: string,
  credentials?: Credentials,
): Promise<OnePort> {
  const sockets = new Set<Socket>();
  const sessions = new Set<ServerHttp2Session>();
  const answers = new Set<Promise<void>>();

  const first = http.createServer();
  const serveFirst = first.listeners('connection') as ((socket: Socket) => void)[];

  /** Loads the handler, and returns a function that serves a connection after its first bytes. */
  async function open(): Promise<(socket: Socket, head: Buffer) => void> {
    const loaded = load();
    // The handler reports this error to callers, so it must not count as unhandled.
    loaded.catch(() => {});
    const handler = catchingErrors(async (...call) => (await loaded)(...call));
    const counted: HttpHandler = (request, response) => {
      const { promise: closed, resolve } = Promise.withResolvers<void>();
      answers.add(closed);
      response.on('close', () => {
        answers.delete(closed);
        resolve();
        // Node drops data for a closed connection without a `drain` event. A writer that waits for it would wait forever.
        response.emit('drain');
      });
      // A caller that gets an early response may continue to send. Deno would not read this, and the caller would hang.
      if (request.httpVersionMajor === 1) response.on('finish', () => request.resume());
      handler(request, response);
    };
    first.on('request', counted);
    let second: Http2Server | null = null;
    return (socket, head) => {
      if (socket.destroyed) return;
      socket.unshift(head);
      if (head.toString('latin1', 0, 3) === 'PRI') {
        second ??= createHttp2(counted);
        // An HTTP/1.1 client may close its side and still read the response. In HTTP/2, this means that the client is gone.
        socket.allowHalfOpen = false;
        second.emit('connection', socket);
      } else for (const serve of serveFirst) serve.call(first, socket);
    };
  }

  function createHttp2(answer: HttpHandler): Http2Server {
    // Loaded lazily, because it takes long and the kubelet's HTTPS probes do not need it.
    const { createServer } = process.getBuiltinModule('node:http2');
    const server = createServer({
      settings: { maxConcurrentStreams: MOST_STREAMS },
      ...RESETS,
    });
    server.on('request', (request, response) => {
      // Delayed, so that calls that were canceled at once are skipped.
      setImmediate(() => response.stream?.closed || answer(request, response));
    });
    server.on('session', (session) => {
      sessions.add(session);
      session.on('close', () => sessions.delete(session));
      session.on('error', () => session.destroy());
    });
    return server;
  }

  let opened: ReturnType<typeof open> | null = null;
  const enqueue = createFairQueue();
  const silent = silentConnections(SILENCE, async (socket, head) => {
    opened ??= open();
    const serve = await opened;
    enqueue(socket.remoteAddress ?? '', () => serve(socket, head));
  });
  const incoming =
    credentials === undefined
      ? silent
      : (await import('../tls/handshakes.ts')).createHandshakes(credentials, SPOKEN, silent.add);
  first.removeAllListeners('connection');
  first.on('connection', (socket: Socket) => {
    sockets.add(socket);
    socket.setKeepAlive(true, KEEP_ALIVE);
    socket.on('close', () => sockets.delete(socket));
    incoming.add(socket);
  });
  const port = await listenOn(first, address, setting);

  return {
    port,
    async close(deadline) {
      const late = new Promise((resolve) => {
        setTimeout(resolve, deadline).unref();
      });
      const closed = new Promise((resolve) => first.close(resolve));
      incoming.close();
      silent.close();
      await Promise.race([Promise.all(answers), late]);
      if (sessions.size > 0) await Promise.race([sleep(GOODBYE), late]);
      for (const session of sessions) session.close();
      first.closeIdleConnections();
      await Promise.race([closed, late]);
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

/** Schedules work for an address. */
export type FairQueue = (address: string, work: () => void) => void;

/**
 * Creates a scheduler that does one task at a time, and handles other events in between. The address with the fewest tasks
 * is next, with its newest task. So an address with many tasks cannot delay others, which wait for at most one task of each
 * address.
 */
export function createFairQueue(): FairQueue {
  const waiting = new Map<string, (() => void)[]>();

  function next(): void {
    let [address, least] = waiting.entries().next().value!;
    for (const [other, works] of waiting) {
      if (works.length < least.length) [address, least] = [other, works];
    }
    const work = least.pop()!;
    if (least.length === 0) waiting.delete(address);
    if (waiting.size > 0) setImmediate(next);
    work();
  }

  return (address, work) => {
    const works = waiting.get(address) ?? [];
    works.push(work);
    waiting.set(address, works);
    if (waiting.size === 1 && works.length === 1) setImmediate(next);
  };
}
