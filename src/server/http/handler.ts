import type { connectNodeAdapter } from '@connectrpc/connect-node';
import { jsonLog } from '../../base/log.ts';
import { type Page, textPage } from './pages.ts';

/** Answers an HTTP/1.1 or HTTP/2 request. */
export type HttpHandler = ReturnType<typeof connectNodeAdapter>;

/** An HTTP request whose body has not been read. */
export type HttpRequest = Parameters<HttpHandler>[0];

/**
 * The maximum number of distinct errors to log. Without a limit, callers could flood the log by provoking many
 * different errors.
 */
const MAX_LOGGED_ERRORS = 100;
const logged = new Set<string>();

/**
 * Logs an error and returns the 500 response for the failed request. Each distinct error is logged only once, because a
 * failing metrics endpoint would otherwise log the same error on every scrape.
 */
export function handleRequestError(url: string | undefined, error: unknown): Page {
  const kind = String(error);
  if (!logged.has(kind) && logged.size < MAX_LOGGED_ERRORS) {
    logged.add(kind);
    const path = url?.split('?', 1)[0].slice(0, 200);
    jsonLog('a request failed', { path, problem: `${(error as Error)?.stack ?? error}` });
  }
  return textPage('the request failed; see the log of this process\n', 500);
}

/** Wraps a handler so that it never throws. An uncaught error in a server's handler would crash the process. */
export function catchingErrors(
  handler: (...call: Parameters<HttpHandler>) => unknown,
): HttpHandler {
  return async (request, response) => {
    try {
      await handler(request, response);
    } catch (error) {
      const { status, type, body } = handleRequestError(request.url, error);
      if (response.headersSent) return void response.destroy();
      response.writeHead(status, { 'Content-Type': type });
      response.end(body);
    }
  };
}
