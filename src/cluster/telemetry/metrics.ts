import type { Registry } from 'prom-client';
import type { Labels, Metric } from './prometheus.ts';

export type { Metric } from './prometheus.ts';

/**
 * Returns a function that formats the metrics, and those of the process, for Prometheus. The library is loaded at the first
 * scrape, because many hosts are never scraped.
 *
 * @param labels labels for all metrics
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

  // Simultaneous requests share one result, because this is the most expensive request that anyone can send.
  return () => {
    text ??= read().finally(() => {
      text = null;
    });
    return text;
  };
}
