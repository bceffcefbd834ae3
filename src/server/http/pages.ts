import type { ConnectRouter } from '@connectrpc/connect';

/** The data behind a service's /healthz, /readyz and /metrics endpoints. */
export interface PageSource {
  isServing(): boolean;
  /** Returns what makes the service unhealthy, or null if nothing does. */
  findFault?(): string | null;
  /** Resolves to why a healthy service should get no calls yet, or to null. If absent, there is no /readyz. */
  probeReadiness?(): Promise<string | null>;
  /** Returns the metrics in the text format of Prometheus. If absent, there is no /metrics. */
  metrics?(): Promise<string>;
}

/** A response to a GET request. */
export interface Page {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

export function textPage(body: string, status = 200): Page {
  return { status, type: 'text/plain; charset=utf-8', body };
}

/** The response for an unknown path. */
export const NOT_FOUND = textPage('not found\n', 404);

/** Returns a response with metrics in the Prometheus text format. */
export function metricsPage(body: string): Page {
  return { status: 200, type: 'text/plain; version=0.0.4; charset=utf-8', body };
}

/** Returns the response for /healthz: 200 while serving, and 503 when stopping or with a fault. */
export function healthPage(isServing: boolean, fault?: string | null): Page {
  if (!isServing) return textPage('stopping\n', 503);
  return fault ? textPage(`${fault}\n`, 503) : textPage('serving\n');
}

async function readinessPage(source: PageSource): Promise<Page> {
  const problem = await source.probeReadiness!();
  const health = healthPage(source.isServing(), source.findFault?.() ?? problem);
  return health.status === 200 ? textPage('ready\n') : health;
}

/** Returns the response for /healthz, /readyz or /metrics, or null for any other path. */
export async function page(path: string, source: PageSource): Promise<Page | null> {
  switch (path) {
    case '/healthz':
      return healthPage(source.isServing(), source.findFault?.());
    case '/readyz':
      return source.probeReadiness ? readinessPage(source) : null;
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
