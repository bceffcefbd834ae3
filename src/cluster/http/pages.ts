import type { ConnectRouter } from '@connectrpc/connect';

/** The data for the pages of a service: its health and its metrics. */
export interface PageSource {
  isServing(): boolean;
  /** Returns the metrics in the text format of Prometheus. */
  metrics(): Promise<string>;
}

/** A response to GET. */
export interface Page {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** Returns a page of plain text. */
export function textPage(body: string, status = 200): Page {
  return { status, type: 'text/plain; charset=utf-8', body };
}

/** Returns a page of metrics in the text format of Prometheus. */
export function metricsPage(body: string): Page {
  return { status: 200, type: 'text/plain; version=0.0.4; charset=utf-8', body };
}

/** Returns the page /healthz: 200 while serving, and 503 when stopping. */
export function healthPage(isServing: boolean): Page {
  return isServing ? textPage('serving\n') : textPage('stopping\n', 503);
}

/** Returns the page for a path, which is /healthz or /metrics. Null for other paths. */
export async function page(path: string, source: PageSource): Promise<Page | null> {
  switch (path) {
    case '/healthz':
      return healthPage(source.isServing());
    case '/metrics':
      return metricsPage(await source.metrics());
    default:
      return null;
  }
}

/** The services and pages that are served on a port. */
export interface Site {
  readonly routes: (router: ConnectRouter) => void;
  readonly pages: PageSource;
}
