import type { IncomingHttpHeaders } from 'node:http';
import { Code, ConnectError, createContextValues, type HandlerContext } from '@connectrpc/connect';
import type { HttpHandler, HttpRequest } from '../handler.ts';
import { readTimeout } from '../timeout.ts';
import type { Route } from './routes.ts';

export type HttpResponse = Parameters<HttpHandler>[1];

/** Creating a reason for each call would cost more than its signal. */
const ENDED = new ConnectError('the call has ended', Code.Canceled);

export interface DirectContext extends HandlerContext {
  /** The headers and trailers of the response, if a handler has touched them. */
  readonly added: { header?: Headers; trailer?: Headers };
}

export function createContext(
  { method, shutdownSignal }: Route,
  protocolName: string,
  { headers, socket, url }: HttpRequest,
  response: HttpResponse,
): DirectContext {
  const timeoutMs = readTimeout(headers);
  const deadline = performance.now() + timeoutMs;
  const added: DirectContext['added'] = {};
  const scheme = 'encrypted' in socket ? 'https' : 'http';
  return {
    method,
    service: method.parent,
    protocolName,
    requestMethod: 'POST',
    url: `${scheme}://${headers[':authority'] ?? headers.host ?? 'localhost'}${url}`,
    signal: watchCall(response, timeoutMs, shutdownSignal),
    timeoutMs: () => (timeoutMs === Infinity ? undefined : deadline - performance.now()),
    requestHeader: viewHeaders(headers),
    responseHeader: deferHeaders(() => (added.header = new Headers())),
    responseTrailer: deferHeaders(() => (added.trailer = new Headers())),
    values: createContextValues(),
    added,
  };
}

/** Whether the response has ended, or its caller has gone. */
export function isOver(response: HttpResponse): boolean {
  if (response.writableEnded) return true;
  return 'stream' in response
    ? response.stream.closed || response.stream.destroyed
    : response.destroyed;
}

function watchCall(response: HttpResponse, timeoutMs: number, shutdown?: AbortSignal): AbortSignal {
  if (isOver(response)) return AbortSignal.abort(ENDED);
  if (shutdown?.aborted) return shutdown;
  const call = new AbortController();
  const expire = () =>
    call.abort(new ConnectError('the operation timed out', Code.DeadlineExceeded));
  const stop = () => call.abort(shutdown!.reason);
  const timer = timeoutMs === Infinity ? undefined : setTimeout(expire, timeoutMs);
  shutdown?.addEventListener('abort', stop);
  response.on('close', () => {
    clearTimeout(timer);
    shutdown?.removeEventListener('abort', stop);
    call.abort(ENDED);
  });
  return call.signal;
}

function viewHeaders(headers: IncomingHttpHeaders): Headers {
  const list = () => Object.entries(headers).filter(([name]) => !name.startsWith(':'));
  return deferHeaders(
    () => new Headers(list().map(([name, value]): [string, string] => [name, `${value}`])),
    (name) => headers[name.toLowerCase()]?.toString() ?? null,
  );
}

/**
 * Creates headers only when they are used, because the first ones load all of `fetch`.
 *
 * @param get stands in for their method until then
 */
function deferHeaders(create: () => Headers, get?: Headers['get']): Headers {
  let real: Headers | undefined;
  return new Proxy({} as Headers, {
    get(_, name: keyof Headers) {
      if (real === undefined && name === 'get' && get !== undefined) return get;
      real ??= create();
      return typeof real[name] === 'function' ? real[name].bind(real) : real[name];
    },
  });
}

/** Returns whether the gate of a route admits a call. Gates only look, so the adapter can ask again. */
export async function isAdmitted(
  { requestGate }: Route,
  context: HandlerContext,
): Promise<boolean> {
  try {
    await requestGate?.(context);
    return true;
  } catch {
    return false;
  }
}
