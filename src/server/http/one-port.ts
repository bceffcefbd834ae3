import http from 'node:http';
import type { Http2Server, ServerHttp2Session } from 'node:http2';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Message } from '../../base/errors/index.ts';
import { type Listening, listenOn } from '../listening.ts';
import type { Credentials } from '../tls/credentials.ts';
import { patchDenoHttp2 } from './deno-http2.ts';
import { endRequestWithResponse } from './early-response.ts';
import { MAX_STREAMS_PER_CONNECTION } from './gate/limits.ts';
import { catchingErrors, type HttpHandler } from './handler.ts';
import { keepIdleConnections } from './idle-connections.ts';
import { answerInOrder, limitPipelining } from './pipelining.ts';
import { answerUnlessReset } from './reset-streams.ts';
import { silentConnections } from './silent-connections.ts';

/** A server for HTTP/1.1 and HTTP/2 on one port. */
export interface OnePort {
  readonly port: number;
  /** Waits up to `deadline` milliseconds for the requests in progress, and then closes all connections. */
  close(deadline: number): Promise<void>;
}

/** How long a new connection may stay open without sending anything, in milliseconds. */
const SILENCE_TIMEOUT_MS = 10_000;
/**
 * The pause between the last response and closing an HTTP/2 session, in milliseconds. Without it, Deno clients can lose
 * the response.
 */
const CLOSE_DELAY_MS = 100;
/** The idle time after which TCP sends keepalive probes, in milliseconds. */
const KEEP_ALIVE_MS = 60_000;
/** The ALPN protocols offered over TLS, in order of preference. */
const ALPN_PROTOCOLS = ['h2', 'http/1.1'];
/**
 * The maximum number of concurrent calls per HTTP/2 connection. Clients hold further calls back, so it leaves room beside
 * the most streams. With a much higher limit, the calls of a single socket read would block other connections.
 */
const MAX_CALLS = MAX_STREAMS_PER_CONNECTION + 64;
/** What a connection may buffer before it refuses calls, in MB. Each stalled stream holds a message of up to 64 KiB. */
const MAX_SESSION_MB = 32;
/**
 * The rate limit for canceled calls (stream resets) per connection: a burst size and a rate per second. A connection
 * that exceeds it is closed.
 */
const RESET_LIMITS = { streamResetBurst: MAX_CALLS, streamResetRate: 128 };
/** The time between pings, in milliseconds. Proxies commonly close a connection after 60 s of silence. */
const PING_INTERVAL_MS = 20_000;

/**
 * Serves HTTP/1.1 and HTTP/2 on one port, on Node and on Deno. An HTTP/1.1 server listens on the port and checks the
 * first bytes of each connection. If the bytes are "PRI" (the HTTP/2 preface), the connection is passed to an HTTP/2
 * server.
 *
 * @param load loads the handler. It is called when a connection first sends data, so that an unused port costs little
 * @param setting the flag or variable that sets the port, for messages
 * @param credentials credentials for TLS; without them, connections are not encrypted
 * @throws GossipError `input` if the server cannot listen on the address
 */
export async function serveOnePort(
  load: () => Promise<HttpHandler>,
  address: Listening,
  setting: Message,
  credentials?: Credentials,
): Promise<OnePort> {
  const sockets = new Set<Socket>();
  const sessions = new Set<ServerHttp2Session>();
  const answers = new Set<Promise<void>>();

  const http1Server = http.createServer();
  const idle = keepIdleConnections(http1Server);
  http1Server.on('connection', limitPipelining);
  const http1Listeners = http1Server.listeners('connection') as ((socket: Socket) => void)[];

  /** Loads the handler, and returns a function that serves a connection whose first bytes have been read. */
  async function open(): Promise<(socket: Socket, head: Buffer) => void> {
    const loaded = load();
    // If loading fails, `handler` reports the error to callers. Prevent it from also being reported as an unhandled
    // rejection.
    loaded.catch(() => {});
    const handler = catchingErrors(async (...call) => (await loaded)(...call));
    const counted: HttpHandler = (request, response) => {
      const { promise: closed, resolve } = Promise.withResolvers<void>();
      answers.add(closed);
      response.on('close', () => {
        answers.delete(closed);
        resolve();
        // Emit `drain` manually. When a connection closes, Node drops the buffered data without emitting `drain`, so a
        // writer that is waiting for that event would hang forever.
        response.emit('drain');
      });
      endRequestWithResponse(request, response);
      handler(request, response);
    };
    answerInOrder(http1Server, counted);
    let http2Server: Http2Server | null = null;
    return (socket, head) => {
      if (socket.destroyed) return;
      socket.unshift(head);
      if (head.toString('latin1', 0, 3) === 'PRI') {
        http2Server ??= createHttp2(counted);
        // An HTTP/1.1 client may half-close the connection and still read the response. In HTTP/2, a half-close means
        // that the client is gone.
        socket.allowHalfOpen = false;
        http2Server.emit('connection', socket);
      } else for (const serve of http1Listeners) serve.call(http1Server, socket);
    };
  }

  function createHttp2(answer: HttpHandler): Http2Server {
    // Load node:http2 lazily, because loading it is slow and the kubelet's HTTPS probes do not need it.
    const { createServer } = process.getBuiltinModule('node:http2');
    patchDenoHttp2();
    const server = createServer({
      settings: { maxConcurrentStreams: MAX_CALLS },
      maxSessionMemory: MAX_SESSION_MB,
      ...RESET_LIMITS,
    });
    answerUnlessReset(server, answer);
    server.on('session', (session) => {
      sessions.add(session);
      const ping = () => session.destroyed || session.ping(() => {});
      const pings = setInterval(ping, PING_INTERVAL_MS).unref();
      session.on('close', () => {
        clearInterval(pings);
        sessions.delete(session);
      });
      session.on('error', () => session.destroy());
    });
    return server;
  }

  let opened: ReturnType<typeof open> | null = null;
  const enqueue = createFairQueue();
  const silent = silentConnections(SILENCE_TIMEOUT_MS, async (socket, head) => {
    opened ??= open();
    const serve = await opened;
    enqueue(socket.remoteAddress ?? '', () => serve(socket, head));
  });
  const incoming =
    credentials === undefined
      ? silent
      : (await import('../tls/handshakes.ts')).createHandshakes(
          credentials,
          ALPN_PROTOCOLS,
          silent.add,
        );
  http1Server.removeAllListeners('connection');
  http1Server.on('connection', (socket: Socket) => {
    sockets.add(socket);
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.on('close', () => sockets.delete(socket));
    incoming.add(socket);
  });
  const port = await listenOn(http1Server, address, setting);

  return {
    port,
    async close(deadline) {
      const timedOut = new Promise((resolve) => {
        setTimeout(resolve, deadline).unref();
      });
      const closed = new Promise((resolve) => http1Server.close(resolve));
      incoming.close();
      silent.close();
      idle.drain();
      await Promise.race([Promise.all(answers), timedOut]);
      if (sessions.size > 0) await Promise.race([sleep(CLOSE_DELAY_MS), timedOut]);
      for (const session of sessions) session.close();
      http1Server.closeIdleConnections();
      await Promise.race([closed, timedOut]);
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

/** Schedules a task on behalf of a remote address. */
export type FairQueue = (address: string, work: () => void) => void;

/**
 * Creates a scheduler that runs one task per turn of the event loop, and shares the turns fairly among remote
 * addresses. Each turn picks the address with the fewest queued tasks, and runs that address's newest task.
 *
 * An address with many tasks therefore cannot starve the other addresses. An address with a single task waits for at
 * most one task from each other address.
 */
export function createFairQueue(): FairQueue {
  const waiting = new Map<string, (() => void)[]>();

  function next(): void {
    let [address, shortest] = waiting.entries().next().value!;
    for (const [other, tasks] of waiting) {
      if (tasks.length < shortest.length) [address, shortest] = [other, tasks];
    }
    const work = shortest.pop()!;
    if (shortest.length === 0) waiting.delete(address);
    if (waiting.size > 0) setImmediate(next);
    work();
  }

  return (address, work) => {
    const tasks = waiting.get(address) ?? [];
    tasks.push(work);
    waiting.set(address, tasks);
    if (waiting.size === 1 && tasks.length === 1) setImmediate(next);
  };
}
