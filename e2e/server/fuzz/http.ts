import {
  FLAG,
  FRAME,
  frame,
  GREETING,
  packed,
} from '../../../src/server/http/http2-frames.fixture.ts';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

/** Returns an HTTP/1.1 request. The server closes the connection after its response. */
export function http1({ method, path, headers, body }: Request, port: number): Uint8Array {
  const all = {
    host: `127.0.0.1:${port}`,
    connection: 'close',
    'content-length': body.length,
    ...headers,
  };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
  return Buffer.concat([Buffer.from(`${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n`), body]);
}

const LARGEST_FRAME = 16_384;

/** Returns an HTTP/2 request with its own connection. */
export function http2({ method, path, headers, body }: Request, port: number): Uint8Array {
  const own = {
    ':method': method,
    ':scheme': 'http',
    ':path': path,
    ':authority': `127.0.0.1:${port}`,
  };
  const frames = [frame(FRAME.headers, FLAG.endHeaders, 1, packed({ ...own, ...headers }))];
  for (let at = 0; at < body.length; at += LARGEST_FRAME) {
    frames.push(frame(FRAME.data, 0, 1, body.subarray(at, at + LARGEST_FRAME)));
  }
  frames.push(frame(FRAME.data, FLAG.endStream, 1, new Uint8Array(0)));
  return Buffer.concat([GREETING, ...frames]);
}
