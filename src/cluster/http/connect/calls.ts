import {
  Code,
  ConnectError,
  type ConnectRouterOptions,
  createConnectRouter,
} from '@connectrpc/connect';
import type { UniversalHandler, UniversalServerRequest } from '@connectrpc/connect/protocol';
import * as connect from '@connectrpc/connect/protocol-connect';
import * as grpc from '@connectrpc/connect/protocol-grpc';
import { MAX_TIMER_DELAY_MS } from '../../../base/runtime/max-timer-delay.ts';
import { FRAME_PREFIX_BYTES, MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';
import type { Site } from '../pages.ts';

/**
 * Returns the handlers of a site's RPC methods, by path. Requests are limited to `MAX_SMALL_MESSAGE_BYTES`, unless a
 * method sets its own limit.
 */
export function createRpcHandlers(
  routes: Site['routes'],
  options: ConnectRouterOptions,
): Map<string, UniversalHandler> {
  const router = createConnectRouter({ readMaxBytes: MAX_SMALL_MESSAGE_BYTES, ...options });
  routes(router);
  return new Map(
    router.handlers.map((handler) => {
      const call = (request: UniversalServerRequest) =>
        handler(withFrameCheck(withoutLongDeadline(request)));
      return [handler.requestPath, Object.assign(call, handler)];
    }),
  );
}

/**
 * Removes the timeout header from a request if its value exceeds the maximum timer delay. Clients send such large
 * values to mean "no deadline". Removing the header is safe, because clients also enforce their deadlines themselves.
 */
function withoutLongDeadline(request: UniversalServerRequest): UniversalServerRequest {
  // gRPC-web uses the same header as gRPC.
  for (const { headerTimeout, parseTimeout } of [grpc, connect]) {
    const { timeoutMs = 0 } = parseTimeout(request.header.get(headerTimeout), Infinity);
    if (timeoutMs <= MAX_TIMER_DELAY_MS) continue;
    // Copy the headers, because those of a fetch request are immutable.
    request = { ...request, header: new Headers(request.header) };
    request.header.delete(headerTimeout);
  }
  return request;
}

/** The content types whose messages have a prefix: a byte of flags, and four bytes of length. */
const FRAMED = /^application\/(grpc|connect)/i;

/**
 * Makes a request that ends inside a frame fail with InvalidArgument. Connect would report an internal error of the
 * server, and for a unary method it does so before any interceptor runs.
 */
function withFrameCheck(request: UniversalServerRequest): UniversalServerRequest {
  if (!FRAMED.test(request.header.get('content-type') ?? '')) return request;
  return { ...request, body: checkFrames(request.body as AsyncIterable<Uint8Array>) };
}

async function* checkFrames(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let prefixBytes = 0;
  let length = 0;
  // The position of the next byte of a prefix, from the start of the current chunk.
  let next = 0;
  for await (const chunk of chunks) {
    while (next < chunk.length) {
      length = prefixBytes === 0 ? 0 : 256 * length + chunk[next];
      prefixBytes = (prefixBytes + 1) % FRAME_PREFIX_BYTES;
      next += prefixBytes === 0 ? 1 + length : 1;
    }
    next -= chunk.length;
    yield chunk;
  }
  // Connect treats a whole prefix with nothing after it as no message, which is not an internal error.
  if (prefixBytes > 0 || (next > 0 && next < length))
    throw new ConnectError('protocol error: incomplete envelope', Code.InvalidArgument);
}
