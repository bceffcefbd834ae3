import { createHistogram, type Histogram, recordInHistogram } from '../../base/statistics/index.ts';
import type { ExchangeCost } from '../transport/index.ts';

/**
 * The network cost of a batch of rounds in one run. It covers the exchanges whose initiator is in this process and
 * whose partner is on another host.
 */
export interface RunTraffic {
  /** One entry per round, in order. */
  readonly costs: readonly ExchangeCost[];
  /** A histogram of the exchange latencies, in microseconds. */
  readonly latencies: Histogram;
}

/** Measures the traffic of a batch of rounds in one run, separately from other runs that share the transport. */
export interface TrafficMeter extends RunTraffic {
  /** Returns the entry of `costs` that accumulates the exchanges of a round. */
  costOf(round: number): ExchangeCost | undefined;
  /** Must be called when an exchange is answered, with the time at which it was sent (performance.now()). */
  onReply(sentAt: number): void;
}

export function createTrafficMeter(firstRound: number, rounds: number): TrafficMeter {
  const costs = Array.from({ length: rounds }, () => ({ bytes: 0, retries: 0 }));
  const latencies = createHistogram();
  return {
    costs,
    latencies,
    costOf: (round) => costs[round - firstRound],
    onReply: (sentAt) => recordInHistogram(latencies, (performance.now() - sentAt) * 1000),
  };
}
