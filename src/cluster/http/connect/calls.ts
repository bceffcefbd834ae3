import { type ConnectRouterOptions, createConnectRouter } from '@connectrpc/connect';
import type { UniversalHandler, UniversalServerRequest } from '@connectrpc/connect/protocol';
import * as connect from '@connectrpc/connect/protocol-connect';
import * as grpc from '@connectrpc/connect/protocol-grpc';
import { LONGEST_DELAY } from '../../../base/runtime/longest-delay.ts';
import { SMALL } from '../gate/message.ts';
import type { Site } from '../pages.ts';

/** Returns the handlers of a site's methods, by path. Requests are small, unless a method sets its own limit. */
export function callsOf(
  routes: Site['routes'],
  options: ConnectRouterOptions,
): Map<string, UniversalHandler> {
  const router = createConnectRouter({ readMaxBytes: SMALL, ...options });
  routes(router);
  return new Map(
    router.handlers.map((handler) => {
      const call = (request: UniversalServerRequest) => handler(withoutLongDeadline(request));
      return [handler.requestPath, Object.assign(call, handler)];
    }),
  );
}

/** Removes a deadline that no timer can hold. Clients send such values for "no deadline", and keep the time themselves. */
function withoutLongDeadline(request: UniversalServerRequest): UniversalServerRequest {
  // gRPC-web has the header of gRPC.
  for (const { headerTimeout, parseTimeout } of [grpc, connect]) {
    const { timeoutMs = 0 } = parseTimeout(request.header.get(headerTimeout), Infinity);
    if (timeoutMs <= LONGEST_DELAY) continue;
    // A copy, because the headers of a fetch request are immutable.
    request = { ...request, header: new Headers(request.header) };
    request.header.delete(headerTimeout);
  }
  return request;
}
