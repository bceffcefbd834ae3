import { type ConnectRouterOptions, createConnectRouter } from '@connectrpc/connect';
import type { UniversalHandler, UniversalServerRequest } from '@connectrpc/connect/protocol';
import * as connect from '@connectrpc/connect/protocol-connect';
import * as grpc from '@connectrpc/connect/protocol-grpc';
import { MAX_TIMER_DELAY_MS } from '../../../base/runtime/max-timer-delay.ts';
import { MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';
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
      const call = (request: UniversalServerRequest) => handler(withoutLongDeadline(request));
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
