/** The work that a host and the bare programs do alike. Times are in milliseconds. */

export const NODES = 100;
/** Each node sets its next timer this far ahead, and sends a batch of messages. */
export const WAIT = 10;
export const BYTES = 200;
export const WARM_UP = 1000;
export const DURATION = 3000;

/** Returns the mean size of a batch at this many messages a second. Late timers make the real rate a little lower. */
export const batchOf = (rate: number): number => (rate * WAIT) / 1000 / NODES;

/** What is measured after the warm-up. */
export interface Probe {
  readonly sent: number;
  readonly received: number;
  /** The 99th percentile of the lateness of timers. */
  readonly p99: number;
  /** The share of a core that the process has used, with all its threads. */
  readonly load: number;
  /** The same of a host's runner. */
  readonly runnerLoad?: number;
}
