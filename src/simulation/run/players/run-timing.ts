/** Measured costs of a run on other processes. They differ each time, and no result depends on them. */
export interface RunTiming {
  /** Processes that held the nodes. */
  readonly processes: number;
  readonly nodesPerHost: number;
  /** Maximum number of runs that share the processes at a time. */
  readonly runsAtOnce: number;
  /** Duration of the run in seconds, without the start and the configuration of the processes. */
  readonly wallSeconds: number;
  readonly exchangesPerSecond: number;
  /**
   * Median and 99th percentile of the latency of exchanges between hosts, in milliseconds, at most 9 % too large. They
   * include the time until it is the partner's turn. null: all partners were on the same host.
   */
  readonly latencyP50: number | null;
  readonly latencyP99: number | null;
  /** Bytes that hosts sent each other, without TCP's overhead. With several runs at a time only their sum is exact. */
  readonly bytes: number;
  /** Exchanges that were retried. With several runs at a time only their sum is exact. */
  readonly retries: number;
  /** How often the whole run was repeated after a failure. */
  readonly replays: number;
}
