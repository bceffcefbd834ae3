import {
  Code,
  ConnectError,
  type ConnectRouterOptions,
  createConnectRouter,
} from '@connectrpc/connect';
import type { UniversalHandler, UniversalServerRequest } from '@connectrpc/connect/protocol';
import { MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';
import type { Site } from '../pages.ts';
import { readTimeout } from '../timeout.ts';
import { checkFrames } from './frames.ts';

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
  const accepted = ['identity', ...(options.acceptCompression ?? []).map(({ name }) => name)];
  return new Map(
    router.handlers.map((handler) => {
      const call = (request: UniversalServerRequest) => answer(handler, request, accepted);
      return [handler.requestPath, Object.assign(call, handler)];
    }),
  );
}

/**
 * The headers about compression in the protocols that put messages into frames: gRPC, gRPC-web and Connect's streams.
 */
const FRAMED_HEADERS = [
  { type: /^application\/grpc/i, used: 'grpc-encoding', accepted: 'grpc-accept-encoding' },
  {
    type: /^application\/connect/i,
    used: 'connect-content-encoding',
    accepted: 'connect-accept-encoding',
  },
];
/** The same for Connect's unary calls. */
const UNFRAMED_HEADERS = { used: 'content-encoding', accepted: 'accept-encoding' };

async function answer(
  handler: UniversalHandler,
  request: UniversalServerRequest,
  accepted: readonly string[],
): ReturnType<UniversalHandler> {
  // Copy the headers, because those of a fetch request are immutable.
  const header = new Headers(request.header);
  const framed = FRAMED_HEADERS.find(({ type }) => type.test(header.get('content-type') ?? ''));
  const names = framed ?? UNFRAMED_HEADERS;
  const encoding = header.get(names.used) ?? undefined;
  // Deflate is only for requests. Many clients list it before gzip, and HTTP clients disagree about its format.
  const wanted = header.get(names.accepted);
  if (wanted) header.set(names.accepted, wanted.replaceAll('deflate', 'identity'));
  let body = request.body as AsyncIterable<Uint8Array>;
  if (framed) {
    // Clients leave small messages uncompressed, so an unknown encoding fails only a message that uses it.
    if (encoding !== undefined && !accepted.includes(encoding)) header.delete(names.used);
    body = checkFrames(body, encoding, accepted);
  }
  if (['client_streaming', 'bidi_streaming'].includes(handler.method.methodKind)) {
    const timeoutMs = readTimeout(Object.fromEntries(header));
    if (timeoutMs < Infinity) body = untilDeadline(body, performance.now() + timeoutMs);
  }
  const response = await handler({ ...request, header, body });
  // Connect drops this header from its refusal.
  if (encoding !== undefined) response.header?.set(names.accepted, accepted.join());
  return response;
}

/**
 * Makes a stream of requests fail at its deadline. Connect only aborts a signal, which a handler that waits for the
 * next message does not see.
 */
async function* untilDeadline<T>(items: AsyncIterable<T>, deadline: number): AsyncGenerator<T> {
  const iterator = items[Symbol.asyncIterator]();
  while (performance.now() < deadline) {
    const { promise, resolve, reject } = Promise.withResolvers<IteratorResult<T> | null>();
    const timer = setTimeout(resolve, Math.max(0, deadline - performance.now()), null);
    iterator.next().then(resolve, reject);
    const next = await promise.finally(() => clearTimeout(timer));
    if (next === null) break;
    if (next.done) return;
    yield next.value;
  }
  throw new ConnectError('the deadline has passed', Code.DeadlineExceeded);
}
