import { countIn, createHistogram, type Histogram } from '../../../base/statistics/index.ts';
import type { Transport } from '../../transport/index.ts';

/** The cost of exchanges with other hosts. */
export interface RunTraffic {
  /** Bytes sent to peers, including answers. */
  readonly sentBytes: number;
  /** Exchanges that were retried. */
  readonly retries: number;
  /** Histogram of the latency of exchanges that this process initiated, in microseconds. */
  readonly latencies: Histogram;
}

/** Measures the traffic of a transport: latencies per run, and everything else for all runs together. */
export interface TrafficMeter {
  /** Must be called with the index of a concurrent run when it begins. */
  begin(run: number): void;
  /** Must be called when an exchange of a run is answered, with the time at which it was sent (performance.now()). */
  onReply(run: number, sentAt: number): void;
  /**
   * Returns the latencies of a run since the last call for it, and the other numbers since the last call
   * for any run.
   */
  take(run: number): RunTraffic;
}

/** Creates a meter for a transport. */
export function createTrafficMeter(transport: Transport): TrafficMeter {
  const histograms: Histogram[] = [];
  let before = { sentBytes: 0, retries: 0 };
  return {
    begin(run) {
      histograms[run] = createHistogram();
    },
    onReply(run, sentAt) {
      countIn(histograms[run], (performance.now() - sentAt) * 1000);
    },
    take(run) {
      const { sentBytes, retries } = transport.traffic;
      const taken = {
        sentBytes: sentBytes - before.sentBytes,
        retries: retries - before.retries,
        latencies: histograms[run],
      };
      before = { sentBytes, retries };
      histograms[run] = createHistogram();
      return taken;
    },
  };
}
