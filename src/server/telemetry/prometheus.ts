import { Counter, collectDefaultMetrics, Gauge, Registry } from '@prometheus-io/client';

/** The values of a metric's labels, by name. */
export type Labels = Readonly<Record<string, string | number>>;

/** A metric for Prometheus. It is read only when it is scraped, so it costs nothing otherwise. */
export interface Metric {
  /** The name, which begins with `gossip_`. Names of counters end with `_total`. */
  readonly name: string;
  readonly type: 'gauge' | 'counter';
  readonly help: string;
  /**
   * The label names. No label identifies a node, graph or Simulation, because that would create too many time series.
   */
  readonly labels?: readonly string[];
  /** Returns the value or, for a metric with labels, a value for each existing combination of labels. */
  readonly read: () => number | Iterable<readonly [Labels, number]>;
}

/**
 * The standard metrics of this process, which all its registries share. Their timers and observers never end, so a set
 * for each registry would outlive a node service that stops.
 */
let processRegistry: Registry | undefined;

/** Creates a registry with the given metrics and the standard process metrics. `labels` are added to every metric. */
export function createRegistry(metrics: readonly Metric[], labels: Labels = {}): Registry {
  if (processRegistry === undefined) {
    processRegistry = new Registry();
    collectDefaultMetrics({ register: processRegistry });
  }
  const registry = Registry.merge([processRegistry]);
  registry.setDefaultLabels(labels);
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
