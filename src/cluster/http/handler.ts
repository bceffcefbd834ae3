import type { connectNodeAdapter } from '@connectrpc/connect-node';
import { jsonLog } from './log.ts';
import { type Page, textPage } from './pages.ts';

/** Answers an HTTP/1.1 or HTTP/2 request. */
export type HttpHandler = ReturnType<typeof connectNodeAdapter>;

/** A request whose message has not been read. */
export type HttpRequest = Parameters<HttpHandler>[0];

/** Maximum number of different failures that are logged, because callers could cause any number of them. */
const MOST_KINDS = 100;
const logged = new Set<string>();

/** Returns the response to a failed request, and logs the error. Each kind is logged once, because scrapes repeat often. */
export function failure(url: string | undefined, error: unknown): Page {
  const kind = String(error);
  if (!logged.has(kind) && logged.size < MOST_KINDS) {
    logged.add(kind);
    const path = url?.split('?', 1)[0].slice(0, 200);
    jsonLog('a request failed', { path, problem: `${(error as Error)?.stack ?? error}` });
  }
  return textPage('the request failed; see the log of this process\n', 500);
}

/**
 * Returns a handler that never throws. An error of a server's handler would otherwise end the process.
 */
export function catchingErrors(
  handler: (...call: Parameters<HttpHandler>) => unknown,
): HttpHandler {
  return async (request, response) => {
    try {
      await handler(request, response);
    } catch (error) {
      const { status, type, body } = failure(request.url, error);
      if (response.headersSent) return void response.destroy();
      response.writeHead(status, { 'Content-Type': type });
      response.end(body);
    }
  };
}
