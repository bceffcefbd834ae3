import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  FLAG,
  FRAME,
  frame,
  GREETING,
  packed,
} from '../../../src/server/http/http2-frames.fixture.ts';

/** Number of concurrent connections, each from a different address. */
const CONNECTIONS = 10;
const PAUSE = 100;
const NOTHING = new Uint8Array(0);
/** Number of frames per write. */
const SOME = 200;

const request = (path: string, method: string, port: number) =>
  packed({
    ':method': method,
    ':scheme': 'http',
    ':path': path,
    ':authority': `127.0.0.1:${port}`,
    'content-type': 'application/grpc+proto',
  });

/** Returns frames for consecutive streams; streams of clients have odd numbers. */
function streams(count: number, first: number, framesOf: (stream: number) => Buffer[]): Buffer {
  return Buffer.concat(
    Array.from({ length: count }, (_, index) => framesOf(first + 2 * index)).flat(),
  );
}

/** Writes as long as the connection is open and the server reads. */
async function flood(socket: Socket, next: (count: number) => Uint8Array): Promise<void> {
  socket.write(GREETING);
  for (let count = 0; !socket.destroyed; count++) {
    if (!socket.write(next(count))) {
      await new Promise<void>((resolve) => {
        socket.once('drain', resolve);
        socket.once('close', resolve);
      });
    }
    await sleep(10);
  }
}

async function slowly(socket: Socket, text: string): Promise<void> {
  for (let at = 0; !socket.destroyed; at = (at + 1) % text.length) {
    socket.write(text[at]);
    await sleep(1000);
  }
}

/** Attacks on a connection. */
export const SIEGES: Readonly<Record<string, (socket: Socket, port: number) => Promise<void>>> = {
  'a byte a second': (socket) => slowly(socket, 'GET / HTTP/1.1\r\nx: '),
  async 'answers that are not read'(socket, port) {
    socket.pause();
    const asked = `GET /metrics HTTP/1.1\r\nhost: 127.0.0.1:${port}\r\n\r\n`;
    socket.write(asked.repeat(SOME));
  },
  async 'a window of 0'(socket, port) {
    const noWindow = frame(FRAME.settings, 0, 0, Buffer.of(0, 4, 0, 0, 0, 0));
    const asked = request('/metrics', 'GET', port);
    const ends = FLAG.endHeaders | FLAG.endStream;
    const frames = streams(SOME, 1, (stream) => [frame(FRAME.headers, ends, stream, asked)]);
    socket.write(Buffer.concat([GREETING, noWindow, frames]));
  },
  async 'calls without a message'(socket, port) {
    const asked = request('/grpc.health.v1.Health/Watch', 'POST', port);
    const headers = (stream: number) => [frame(FRAME.headers, FLAG.endHeaders, stream, asked)];
    socket.write(Buffer.concat([GREETING, streams(SOME, 1, headers)]));
  },
  'streams that are reset at once'(socket, port) {
    const asked = request('/healthz', 'GET', port);
    return flood(socket, (count) =>
      streams(SOME, 1 + 2 * SOME * count, (stream) => [
        frame(FRAME.headers, FLAG.endHeaders, stream, asked),
        frame(FRAME.reset, 0, stream, Buffer.of(0, 0, 0, 8)),
      ]),
    );
  },
  'headers without an end': (socket, port) =>
    flood(socket, (count) =>
      count === 0
        ? frame(FRAME.headers, 0, 1, request('/healthz', 'GET', port))
        : frame(FRAME.continuation, 0, 1, packed({ x: 'x'.repeat(16_000) })),
    ),
  settings: (socket) =>
    flood(socket, () => streams(SOME, 1, () => [frame(FRAME.settings, 0, 0, NOTHING)])),
  pings: (socket) =>
    flood(socket, () => streams(SOME, 1, () => [frame(FRAME.ping, 0, 0, new Uint8Array(8))])),
  async 'long headers'(socket) {
    socket.write(`GET / HTTP/1.1\r\nx: ${'x'.repeat(2 ** 20)}\r\n\r\n`);
  },
};

/** Attacks a port with several connections until the signal aborts. Closed connections are opened again. */
export async function besiege(
  port: number,
  act: (typeof SIEGES)[string],
  over: AbortSignal,
): Promise<void> {
  const hold = async (index: number) => {
    while (!over.aborted) {
      const localAddress = `127.0.0.${2 + index}`;
      const socket = connect({ port, host: '127.0.0.1', localAddress });
      const leave = () => socket.resetAndDestroy();
      over.addEventListener('abort', leave);
      const closed = new Promise((resolve) => socket.once('close', resolve));
      socket
        .on('error', () => {})
        .on('end', leave)
        .resume();
      socket.once('connect', () => act(socket, port));
      await closed;
      over.removeEventListener('abort', leave);
      await sleep(PAUSE);
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, (_, index) => hold(index)));
}
