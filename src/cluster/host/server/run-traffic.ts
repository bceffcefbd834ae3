import { countIn, createHistogram, type Histogram } from '../../../base/statistics/index.ts';
import type { ExchangeCost } from '../../transport/index.ts';

/** The cost of the exchanges with other hosts that the nodes of this process initiated in some rounds of one run. */
export interface RunTraffic {
  /** One entry per round, in order. */
  readonly costs: readonly ExchangeCost[];
  /** Histogram of their latencies, in microseconds. */
  readonly latencies: Histogram;
}

/** Measures the traffic of some rounds of one run. Other runs may share the transport. */
export interface TrafficMeter extends RunTraffic {
  /** Returns the entry of `costs` to which the exchanges of a round add. */
  costOf(round: number): ExchangeCost | undefined;
  /** Must be called when an exchange is answered, with the time at which it was sent (performance.now()). */
  onReply(sentAt: number): void;
}

/** Creates a meter for a number of rounds. */
export function createTrafficMeter(firstRound: number, rounds: number): TrafficMeter {
  const costs = Array.from({ length: rounds }, () => ({ bytes: 0, retries: 0 }));
  const latencies = createHistogram();
  return {
    costs,
    latencies,
    costOf: (round) => costs[round - firstRound],
    onReply: (sentAt) => countIn(latencies, (performance.now() - sentAt) * 1000),
  };
}
