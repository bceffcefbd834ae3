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
  /** Must be called when a run begins in a lane. */
  begin(lane: number): void;
  /** Must be called when an exchange of a lane is answered, with the time at which it was sent (performance.now()). */
  onReply(lane: number, sentAt: number): void;
  /**
   * Returns the latencies of a lane's run since the last call for this lane, and the other numbers since the last call
   * for any lane.
   */
  take(lane: number): RunTraffic;
}

/** Creates a meter for a transport. */
export function createTrafficMeter(transport: Transport): TrafficMeter {
  const histograms: Histogram[] = [];
  let before = { sentBytes: 0, retries: 0 };
  return {
    begin(lane) {
      histograms[lane] = createHistogram();
    },
    onReply(lane, sentAt) {
      countIn(histograms[lane], (performance.now() - sentAt) * 1000);
    },
    take(lane) {
      const { sentBytes, retries } = transport.traffic;
      const taken = {
        sentBytes: sentBytes - before.sentBytes,
        retries: retries - before.retries,
        latencies: histograms[lane],
      };
      before = { sentBytes, retries };
      histograms[lane] = createHistogram();
      return taken;
    },
  };
}
