/** The values of a metric's labels, by name. */
export type Labels = Readonly<Record<string, string | number>>;

/** A metric for Prometheus. It is read only when it is scraped, so it costs nothing otherwise. */
export interface Metric {
  /** The name, which begins with `gossip_`. Names of counters end with `_total`. */
  readonly name: string;
  readonly type: 'gauge' | 'counter';
  readonly help: string;
  /**
   * The names of the labels. There are none for nodes, graphs or Simulations, because these would give too many time series.
   */
  readonly labels?: readonly string[];
  /** Returns the value or, with labels, a value for each existing combination. */
  readonly read: () => number | Iterable<readonly [Labels, number]>;
}
