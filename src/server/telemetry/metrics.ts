import type { Registry } from '@prometheus-io/client';
import type { Labels, Metric } from './prometheus.ts';

export type { Metric } from './prometheus.ts';

/**
 * Returns a function that formats the given metrics and the standard process metrics for Prometheus. The library is
 * loaded on the first scrape, because many hosts are never scraped.
 *
 * @param labels labels to add to all metrics
 */
export function metricsText(metrics: readonly Metric[], labels?: Labels): () => Promise<string> {
  let registry: Promise<Registry> | null = null;
  let text: Promise<string> | null = null;

  async function read(): Promise<string> {
    registry ??= import('./prometheus.ts').then(({ createRegistry }) =>
      createRegistry(metrics, labels),
    );
    return (await registry).metrics();
  }

  // Concurrent scrapes share one result. This limits the load, because a scrape is the most expensive request that
  // needs no authentication.
  return () => {
    text ??= read().finally(() => {
      text = null;
    });
    return text;
  };
}
