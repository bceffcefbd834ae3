import type { ConnectRouter } from '@connectrpc/connect';

/** The data behind a service's /healthz and /metrics endpoints. */
export interface PageSource {
  isServing(): boolean;
  /** Returns the metrics in the text format of Prometheus. If absent, there is no /metrics. */
  metrics?(): Promise<string>;
}

/** A response to a GET request. */
export interface Page {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** Returns a plain text response. */
export function textPage(body: string, status = 200): Page {
  return { status, type: 'text/plain; charset=utf-8', body };
}

/** The response for an unknown path. */
export const NOT_FOUND = textPage('not found\n', 404);

/** Returns a response with metrics in the Prometheus text format. */
export function metricsPage(body: string): Page {
  return { status: 200, type: 'text/plain; version=0.0.4; charset=utf-8', body };
}

/** Returns the response for /healthz: 200 while serving, and 503 when stopping. */
export function healthPage(isServing: boolean): Page {
  return isServing ? textPage('serving\n') : textPage('stopping\n', 503);
}

/** Returns the response for /healthz or /metrics, or null for any other path. */
export async function page(path: string, source: PageSource): Promise<Page | null> {
  switch (path) {
    case '/healthz':
      return healthPage(source.isServing());
    case '/metrics':
      return source.metrics ? metricsPage(await source.metrics()) : null;
    default:
      return null;
  }
}

/** The RPC services and the monitoring endpoints that are served on a port. */
export interface Site {
  readonly routes: (router: ConnectRouter) => void;
  readonly pages: PageSource;
}

/** Removes a prefix such as `/gossip` from a path that has it. gRPC clients and probes send paths without it. */
export function removePathPrefix(path: string, prefix = ''): string {
  const folder = prefix.endsWith('/') ? prefix : `${prefix}/`;
  return path.startsWith(folder) ? path.slice(folder.length - 1) : path;
}
