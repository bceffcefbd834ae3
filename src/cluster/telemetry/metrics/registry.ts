import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import type { Labels, Metric } from './metric.ts';

/** Creates a registry with these metrics and those of the process. `labels` are added to all of them. */
export function createRegistry(metrics: readonly Metric[], labels: Labels = {}): Registry {
  const registry = new Registry();
  registry.setDefaultLabels(labels);
  collectDefaultMetrics({ register: registry });
  for (const { name, help, type, labels: labelNames = [], read } of metrics) {
    const samples = () => {
      const value = read();
      return typeof value === 'number' ? [[{}, value] as const] : value;
    };
    const described = { name, help, labelNames, registers: [registry] };
    if (type === 'gauge') {
      new Gauge({
        ...described,
        collect() {
          this.reset();
          for (const [labels, value] of samples()) this.set(labels, value);
        },
      });
    } else {
      new Counter({
        ...described,
        collect() {
          this.reset();
          for (const [labels, value] of samples()) this.inc(labels, value);
        },
      });
    }
  }
  return registry;
}
