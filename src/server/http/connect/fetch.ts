import { Code } from '@connectrpc/connect';
import { createFetchHandler } from '@connectrpc/connect/protocol';
import {
  createMessageBudget,
  GATE_LIMITS,
  type MessageLimits,
  type Reservation,
} from '../gate/limits.ts';
import { MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';
import { rejectForeignPage } from '../gate/names.ts';
import { handleRequestError } from '../handler.ts';
import { NOT_FOUND, page, removePathPrefix, type Site } from '../pages.ts';
import { createRpcHandlers } from './calls.ts';
import { createCors } from './cors.ts';

/**
 * A set of RPC services and monitoring endpoints that is served as a fetch handler, without the admission control of
 * `createGate`.
 */
export interface FetchSite extends Site {
  /** The origins that may call the services from a browser (CORS). */
  readonly allowOrigins: readonly string[];
  /** A path under which the site is also served. */
  readonly pathPrefix?: string;
  readonly limits?: MessageLimits;
}

const UNAVAILABLE_MESSAGE = 'the message took too long to arrive, or too many calls are waiting\n';

const NATIVE_GRPC = /^application\/grpc($|[+;])/;
/**
 * The answer to native gRPC: an error needs no trailers. It does not wait for the request's end, which a client of
 * reflection never sends.
 */
const NO_GRPC = {
  'content-type': 'application/grpc',
  'grpc-status': `${Code.FailedPrecondition}`,
  'grpc-message':
    'this server is a fetch handler, which has no native gRPC: use gRPC-web or Connect',
};

/**
 * Returns the site as a fetch handler, for `deno serve` and edge runtimes. These runtimes cannot send trailers, so the
 * handler supports gRPC-web and Connect, but not gRPC.
 *
 * @param timeoutMs how long a message may take to arrive, in milliseconds
 */
export function fetchHandler(
  { routes, pages, allowOrigins, pathPrefix, limits }: FetchSite,
  timeoutMs = GATE_LIMITS.patience,
) {
  const calls = createRpcHandlers(routes, { grpc: false });
  const cors = createCors(allowOrigins);
  const admit = createMessageBudget(MAX_SMALL_MESSAGE_BYTES);

  let waiting = 0;

  /**
   * Answers an RPC call. Responds with 503 if the request body does not arrive before the timeout, or if too many calls
   * are already waiting for their bodies.
   */
  async function answerCall(
    call: (request: Request) => Promise<Response>,
    request: Request,
    limit = MAX_SMALL_MESSAGE_BYTES,
  ) {
    if (request.body === null) return call(request);
    if (waiting >= GATE_LIMITS.unauthenticated)
      return new Response(UNAVAILABLE_MESSAGE, { status: 503 });
    const reader = request.body.getReader();
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      void reader.cancel();
    }, timeoutMs);
    waiting++;
    const { reserve, release } = admit();
    const body = await readMessage(reader, limit, reserve).finally(() => {
      waiting--;
      release();
      clearTimeout(timer);
    });
    if (isLate || body === null) return new Response(UNAVAILABLE_MESSAGE, { status: 503 });
    return call(new Request(request, { body }));
  }

  const renderPage = (path: string) =>
    page(path, pages).catch((error) => handleRequestError(path, error));

  async function answer(request: Request): Promise<Response> {
    const url = new URL(request.url);
    const host = request.headers.get('host') ?? url.host;
    const origin = request.headers.get('origin') ?? undefined;
    const rejection = rejectForeignPage({ host, origin }, { allowOrigins });
    if (rejection !== null) return Response.json(rejection, { status: 403 });
    const pathname = removePathPrefix(url.pathname, pathPrefix);
    const call = calls.get(pathname);
    if (call !== undefined && NATIVE_GRPC.test(request.headers.get('content-type') ?? ''))
      return new Response(null, { headers: NO_GRPC });
    if (call !== undefined)
      return answerCall(createFetchHandler(call), request, limits?.[pathname]);
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    const { status, type, body } = (isRead && (await renderPage(pathname))) || NOT_FOUND;
    return new Response(request.method === 'HEAD' ? null : body, {
      status,
      headers: { 'Content-Type': type },
    });
  }

  return async (request: Request): Promise<Response> => {
    const { headers } = cors(request.method, (name) => request.headers.get(name));
    if (request.method === 'OPTIONS') return new Response(null, { status: 204, headers });
    const response = await answer(request);
    for (const [name, value] of Object.entries(headers)) response.headers.set(name, value);
    return response;
  };
}

/**
 * Reads a request body, but stops early once it is well beyond the size limit. The truncated body still exceeds the
 * limit, so the RPC handler then rejects the call. Returns null if there is no room for it.
 */
async function readMessage(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  limit: number,
  reserve: Reservation['reserve'],
): Promise<Blob | null> {
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  while (size <= limit + MAX_SMALL_MESSAGE_BYTES) {
    const { done, value } = await reader.read();
    if (done) return new Blob(pieces);
    pieces.push(new Uint8Array(value));
    size += value.length;
    if (size <= limit && !reserve(value.length)) break;
  }
  void reader.cancel();
  return size > limit ? new Blob(pieces) : null;
}
