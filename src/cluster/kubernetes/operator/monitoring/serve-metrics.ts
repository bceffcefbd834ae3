import { metricsPage, type ServedPages, servePages, textPage } from '../../../http/index.ts';
import type { OperatorMetrics } from './metrics.ts';

export interface ServeMetricsOptions {
  /** 0 selects a free port. */
  readonly port: number;
  /** The address to listen on; by default all addresses of this machine. */
  readonly host?: string;
  readonly metrics: Pick<OperatorMetrics, 'text'>;
  /** Returns null if the operator is ready, or else what it waits for. */
  readonly ready: () => string | null;
}

/**
 * Serves /metrics, /healthz and /readyz. /readyz answers 200, or 503 with the reason.
 *
 * @throws GossipError `input` if it cannot listen on the port
 */
export function serveMetrics(options: ServeMetricsOptions): Promise<ServedPages> {
  const { port, host, metrics, ready } = options;
  const pages = {
    '/metrics': async () => metricsPage(await metrics.text()),
    '/healthz': () => textPage('ok\n'),
    '/readyz': () => {
      const missing = ready();
      return missing === null ? textPage('ok\n') : textPage(`${missing}\n`, 503);
    },
  };
  return servePages(pages, { port, host });
}
