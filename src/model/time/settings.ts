/** The additional configuration of a timed simulation. All times in this file are in whole microseconds. */
import type { CodeOrigin } from '../../base/plugins/registry.ts';
import type { TimedValues } from '../protocols/timed-protocol.ts';

/** The one-way delay between two nodes. */
export type Latency =
  | { readonly kind: 'constant'; readonly delay: number }
  /**
   * Drawn uniformly from `low` to `high` (inclusive) for each pair of nodes in each run. The delay is the same in both
   * directions.
   */
  | { readonly kind: 'uniform'; readonly low: number; readonly high: number }
  /** One delay per slot (position in the graph's `neighbors`). Nodes can then only send to their neighbors. */
  | { readonly kind: 'edges'; readonly delays: Float64Array }
  /** The great-circle distance at 200 km per millisecond. The arrays hold each node's coordinates in degrees. */
  | {
      readonly kind: 'distance';
      readonly latitudes: Float64Array;
      readonly longitudes: Float64Array;
    }
  | RegionLatency;

/** Latencies between regions. The delay from region a to region b is `delays[a * count + b]`. */
export interface RegionLatency {
  readonly kind: 'regions';
  readonly count: number;
  readonly delays: Float64Array;
  readonly regionOf: Uint32Array;
}

/**
 * The transport models for streams. `tcp` and `quic` have a congestion window and lose individual segments. The other
 * two have no window: random loss delays a whole message (`retransmitted`) or does not affect streams at all
 * (`reliable`).
 */
export const STREAMS = ['tcp', 'quic', 'retransmitted', 'reliable'] as const;

/** The stream model for a new simulation that does not specify one. */
export const DEFAULT_STREAMS = 'tcp';

/** Returns whether a stream model has a congestion window. */
export function hasWindow(streams: unknown): boolean {
  return streams === 'tcp' || streams === 'quic';
}

/** The maximum upload rate, in bits per second. At this rate, sending 1 kB takes less than a nanosecond. */
export const MAX_UPLOAD = 1e13;

/**
 * The uplink scheduling policies. `fair` shares the bandwidth equally among the peers being sent to, and `fifo` sends
 * one message or flight at a time.
 */
export const UPLINKS = ['fair', 'fifo'] as const;

/** The network between the nodes. Message loss and partitions are configured as faults instead. */
export interface NetworkSettings {
  readonly latency: Latency;
  /**
   * For a live run and its prediction: the measured real latency, which is added to `latency`. Each process counts as a
   * region.
   */
  readonly measured?: RegionLatency;
  /** The mean of an exponentially distributed extra delay per message; 0 for none. */
  readonly jitter: number;
  /** The upload rate in bits per second, either one for all nodes or one per node; null for unlimited. */
  readonly upload: number | Float64Array | null;
  /** Defaults to `fair`. */
  readonly uplink?: (typeof UPLINKS)[number];
  readonly streams: (typeof STREAMS)[number];
  /** How long a write on a stream is retransmitted before it times out. */
  readonly streamTimeout: number;
}

/**
 * A workload of items that a timed protocol spreads. The configuration's `start` must be of kind `source`, and
 * determines which nodes publish.
 */
export interface Broadcast {
  readonly kind: 'broadcast';
  readonly protocol: CodeOrigin;
  /** A value for each parameter of the protocol. */
  readonly parameters: TimedValues;
  /** In a live run: the counters that the trace refers to by index. Defaults to all of the protocol's counters. */
  readonly counters?: readonly string[];
  /** The number of items. Item i is published i * interval after the warm-up, and always before the end of the run. */
  readonly items: number;
  readonly interval: number;
}

/**
 * A workload of periodic turns of the configuration's exchange protocol. The run ends early once all running nodes
 * agree.
 */
export interface Exchanges {
  readonly kind: 'exchanges';
  /**
   * The time between two turns of a node. With the `asynchronous` schedule, this is the mean time for a clock rate of
   * 1.
   */
  readonly period: number;
  /**
   * Whether the graph is implicitly complete: it lists no edges, but all nodes are neighbors. Partners are then picked
   * uniformly.
   */
  readonly isComplete: boolean;
}

/**
 * The settings of a timed simulation. Its faults specify durations in microseconds, and times in microseconds after the
 * warm-up.
 */
export interface TimeSettings {
  readonly network: NetworkSettings;
  readonly workload: Broadcast | Exchanges;
  /** The payload size of an item, or the size of an exchange's datagram, in bytes. */
  readonly itemBytes: number;
  /** The length of the warm-up, during which no items are published, no faults start, and nothing is counted. */
  readonly warmUp: number;
  /** The length of a run after the warm-up. */
  readonly duration: number;
  /** Whether hosts execute the runs with real timers and connections, instead of the event engine simulating them. */
  readonly isLive?: true;
}

/** By default, a broadcast run continues for this long after the interval of its last item ends. */
export const DEFAULT_TAIL_MS = 10_000;
/** By default, a run of an exchange protocol continues for at most this many periods after the last fault. */
export const DEFAULT_PERIODS = 1000;
/** The upper limit for the warm-up, the duration and every other time: 5 days, in microseconds. */
export const MAX_TIME_MICROS = 5 * 24 * 3600 * 1e6;
/** The maximum number of nodes with full views, which gives 2^30 pairs. */
export const MAX_FULL_VIEW_NODES = 2 ** 15;
/** The maximum number of processes or pods in a live run. Every pair of them is connected, and its latency is measured. */
export const MAX_LIVE_HOSTS = 100;
/** Maximum size of a message in a live run, in bytes. */
export const MAX_LIVE_MESSAGE_BYTES = 2 ** 24;
/** Maximum number of items in a run. */
export const MAX_ITEMS = 1_000_000;
/**
 * The limit on the total weight of the pending messages and timers in a run. One whose value is a number has weight 1,
 * and one whose value is an object has weight 8.
 */
export const MAX_PENDING_WEIGHT = 2 ** 25;

/** The default size of an item or an exchange message, in bytes. A protocol can override it. */
export const DEFAULT_ITEM_BYTES = 200;
