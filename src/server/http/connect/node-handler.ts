import type { IncomingHttpHeaders } from 'node:http';
import { type DescMethod, fromBinary } from '@bufbuild/protobuf';
import {
  Code,
  ConnectError,
  type ConnectRouter,
  type ConnectRouterOptions,
  type Interceptor,
} from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import {
  universalRequestFromNodeRequest,
  universalResponseToNodeResponse,
} from '@connectrpc/connect-node';
import { type Route, recordRoutes, withDirectCalls } from '../direct/index.ts';
import type { AdmittedHandler } from '../gate/gate.ts';
import { MAX_STREAMS_PER_CONNECTION } from '../gate/limits.ts';
import {
  FRAME_PREFIX_BYTES,
  MAX_SMALL_MESSAGE_BYTES,
  type Rejection,
  rejectRequest,
} from '../gate/message.ts';
import { NOT_FOUND, page, type Site } from '../pages.ts';
import { createRpcHandlers } from './calls.ts';
import { createCompressions } from './compression.ts';

/**
 * Returns a handler for Node's HTTP servers that serves a site's RPC services and monitoring endpoints. It supports
 * gRPC, gRPC-web and Connect. Wrap it with `createGate`, which provides admission control.
 */
export function nodeHandler(
  { routes, pages }: Site,
  options?: Pick<ConnectRouterOptions, 'compressMinBytes'>,
): AdmittedHandler {
  const acceptCompression = createCompressions();
  let direct = new Map<string, Route>();
  const register = (router: ConnectRouter) => {
    direct = recordRoutes(routes, router, options);
  };
  const calls = createRpcHandlers(register, {
    ...options,
    acceptCompression,
    interceptors: [rejectMalformed],
  });
  const admitStream = limitStreams();

  const adapter: AdmittedHandler = async (request, response, message) => {
    const { method, url = '', headers } = request;
    const [path] = url.split('?', 1);
    // CORS preflights from allowed origins are answered earlier, by the gate. Any OPTIONS request that gets here
    // receives an empty response.
    if (method === 'OPTIONS') {
      response.writeHead(204);
      return response.end();
    }
    const call = calls.get(path);
    if (call !== undefined) {
      if (
        message !== null &&
        message.length <= MAX_SMALL_MESSAGE_BYTES &&
        isMalformed(call.method, headers, message)
      ) {
        const problem = `the message is not a valid ${call.method.input.typeName}`;
        return rejectRequest(request, response, { code: 'invalid_argument', message: problem });
      }
      if (call.method.methodKind !== 'unary' && !admitStream(response))
        return rejectRequest(request, response, TOO_MANY_STREAMS);
      const universal = universalRequestFromNodeRequest(request, response, undefined, undefined);
      const body = message === null ? universal.body : createAsyncIterable([message]);
      try {
        await universalResponseToNodeResponse(await call({ ...universal, body }), response);
      } catch (error) {
        // If the caller has disconnected, there is nobody to answer and nothing to log.
        if (!universal.signal.aborted) throw error;
      }
      return;
    }
    const isRead = method === 'GET' || method === 'HEAD';
    const { status, type, body } = (isRead && (await page(path, pages))) || NOT_FOUND;
    response.writeHead(status, { 'Content-Type': type });
    response.end(body);
  };
  // Deflate is only for requests, as calls.ts explains.
  return withDirectCalls(
    direct,
    adapter,
    acceptCompression.filter(({ name }) => name !== 'deflate'),
  );
}

const TOO_MANY_STREAMS: Rejection = {
  code: 'resource_exhausted',
  message: `this connection has ${MAX_STREAMS_PER_CONNECTION} streams: end some, or open another connection`,
};

/** Returns a function that counts a stream until it ends, unless its connection has too many. They would block all its calls. */
function limitStreams(): (response: Parameters<AdmittedHandler>[1]) => boolean {
  const counts = new WeakMap<object, number>();
  return (response) => {
    const session = 'stream' in response ? response.stream.session : undefined;
    if (session === undefined) return true;
    const count = counts.get(session) ?? 0;
    if (count === MAX_STREAMS_PER_CONNECTION) return false;
    counts.set(session, count + 1);
    response.on('close', () => counts.set(session, counts.get(session)! - 1));
    return true;
  };
}

/** The content types in which protobuf messages are framed with a five-byte prefix. */
const FRAMED = /^application\/(grpc|grpc-web|connect)(\+proto)?$/;
/** The value of a frame's first byte if the frame is not compressed. */
const UNCOMPRESSED_FLAG = 0;

/**
 * Returns whether the bytes are not a valid input message for a method. Compressed messages are not checked. Without
 * this check, Connect would report a malformed message as an internal server error.
 */
function isMalformed(
  { input }: DescMethod,
  { 'content-type': type = '', 'content-encoding': encoding = 'identity' }: IncomingHttpHeaders,
  bytes: Buffer,
): boolean {
  const isFramed =
    FRAMED.test(type) && bytes.length >= FRAME_PREFIX_BYTES && bytes[0] === UNCOMPRESSED_FLAG;
  if (!isFramed && !(type === 'application/proto' && encoding === 'identity')) return false;
  try {
    fromBinary(input, isFramed ? bytes.subarray(FRAME_PREFIX_BYTES) : bytes);
    return false;
  } catch {
    return true;
  }
}

/** Reports malformed messages in a stream as InvalidArgument rather than Internal. */
const rejectMalformed: Interceptor = (next) => (request) =>
  next(request.stream ? { ...request, message: wellFormed(request.message) } : request);

async function* wellFormed<T>(messages: AsyncIterable<T>): AsyncGenerator<T> {
  try {
    yield* messages;
  } catch (error) {
    const { code, rawMessage } = ConnectError.from(error);
    const isUnparsable = code === Code.Internal && rawMessage.startsWith('parse binary');
    throw isUnparsable ? new ConnectError(rawMessage, Code.InvalidArgument) : error;
  }
}
