import { gzipSync } from 'node:zlib';
import {
  type DescMethod,
  type DescService,
  type Message,
  toBinary,
  toJsonString,
} from '@bufbuild/protobuf';
import fc from 'fast-check';
import { spoiled } from './bytes.ts';
import { http1, http2, type Request } from './http.ts';
import { anyMessage } from './messages.ts';

/** Encodings that our servers support, and some that they do not. */
const TYPES = [
  'application/grpc',
  'application/grpc+proto',
  'application/grpc+json',
  'application/grpc-web+proto',
  'application/grpc-web+json',
  'application/grpc-web-text',
  'application/connect+proto',
  'application/connect+json',
  'application/proto',
  'application/json',
  'application/octet-stream',
  'text/html; charset="',
];
/** 64 MiB of zeros. */
const BOMB = gzipSync(new Uint8Array(2 ** 26));
/** Flags in the first byte of an envelope: compressed, and last. */
const COMPRESSED = 1;
const LAST = 2;

interface Manner {
  readonly type: string;
  readonly compression: 'none' | 'gzip' | 'said' | 'bomb';
  readonly length: number | null;
  readonly last: boolean;
  readonly timeout: string;
  readonly isHttp2: boolean;
}

const manner: fc.Arbitrary<Manner> = fc.record({
  type: fc.constantFrom(...TYPES),
  compression: fc.constantFrom('none', 'none', 'none', 'gzip', 'said', 'bomb'),
  // A false length in an envelope.
  length: fc.option(fc.integer({ min: 0, max: 2 ** 32 - 1 }), { freq: 8 }),
  last: fc.boolean(),
  timeout: fc.constantFrom('', '', '1S', '99999999999H', '-1', '1m'),
  isHttp2: fc.boolean(),
});

/**
 * Returns calls of all methods of these services in all encodings, valid and invalid, as the bytes of a connection.
 *
 * @param headers headers of all callers, such as a token
 */
export function callsOf(
  port: number,
  services: readonly DescService[],
  headers: Readonly<Record<string, string>>,
): fc.Arbitrary<Uint8Array> {
  const methods = services.flatMap((service) => service.methods);
  const calls = fc.oneof(
    ...methods.map((method) =>
      fc.tuple(anyMessage(method.input), manner).chain(([message, how]) =>
        spoiled(fc.constant(encoded(method, message, how)), 3).map((data) => {
          const request = how.isHttp2 || how.length !== null ? post : either;
          const asked = request(method, data, how, headers);
          return how.isHttp2 ? http2(asked, port) : http1(asked, port);
        }),
      ),
    ),
  );
  return spoiled(calls, 4);
}

function encoded(method: DescMethod, message: Message, { type }: Manner): Uint8Array {
  if (!type.includes('json')) return toBinary(method.input, message);
  return Buffer.from(toJsonString(method.input, message));
}

function pathOf({ parent, name }: DescMethod): string {
  return `/${parent.typeName}/${name}`;
}

/** Uses GET requests, which Connect allows for methods without side effects, or POST requests. */
function either(method: DescMethod, data: Uint8Array, how: Manner, headers: Request['headers']) {
  if (how.type !== 'application/json' && how.type !== 'application/proto') {
    return post(method, data, how, headers);
  }
  const query = new URLSearchParams({
    connect: 'v1',
    encoding: how.type.slice('application/'.length),
    base64: '1',
    message: Buffer.from(how.compression === 'bomb' ? BOMB.subarray(0, 9000) : data).toString(
      'base64url',
    ),
    ...(how.compression === 'none' ? {} : { compression: 'gzip' }),
  });
  return { method: 'GET', path: `${pathOf(method)}?${query}`, headers, body: new Uint8Array(0) };
}

function post(
  method: DescMethod,
  data: Uint8Array,
  { type, compression, length, last, timeout }: Manner,
  headers: Request['headers'],
): Request {
  const isCompressed = compression !== 'none';
  const packed = compression === 'bomb' ? BOMB : compression === 'gzip' ? gzipSync(data) : data;
  const isFramed = /grpc|connect\+/.test(type);
  const envelope = Buffer.alloc(5);
  envelope[0] = (isCompressed ? COMPRESSED : 0) | (last && length !== null ? LAST : 0);
  envelope.writeUInt32BE(length ?? packed.length, 1);
  const body = isFramed ? Buffer.concat([envelope, packed]) : packed;
  const encoding = type.includes('grpc')
    ? 'grpc-encoding'
    : isFramed
      ? 'connect-content-encoding'
      : 'content-encoding';
  return {
    method: 'POST',
    path: pathOf(method),
    headers: {
      'content-type': type,
      'connect-protocol-version': '1',
      ...(isCompressed ? { [encoding]: 'gzip' } : {}),
      ...(timeout === '' ? {} : { 'grpc-timeout': timeout, 'connect-timeout-ms': timeout }),
      ...headers,
    },
    body: type.endsWith('-text') ? Buffer.from(Buffer.from(body).toString('base64')) : body,
  };
}
