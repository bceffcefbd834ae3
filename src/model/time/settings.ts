/** What a simulation in time adds to a configuration. All times here are whole microseconds. */
import type { CodeOrigin } from '../../base/plugins/registry.ts';
import type { TimedValues } from '../protocols/timed-protocol.ts';

/** The one-way delay between two nodes. */
export type Latency =
  | { readonly kind: 'constant'; readonly delay: number }
  /** From `low` to `high`, both included, drawn for each pair of nodes and each run; the same in both directions. */
  | { readonly kind: 'uniform'; readonly low: number; readonly high: number }
  /** By slot (position in the graph's `neighbors`). Nodes can then send only to their neighbors. */
  | { readonly kind: 'edges'; readonly delays: Float64Array }
  /** Along a great circle, at 200 km per millisecond. The arrays have degrees by node. */
  | {
      readonly kind: 'distance';
      readonly latitudes: Float64Array;
      readonly longitudes: Float64Array;
    }
  | RegionLatency;

/** From region a to region b it is `delays[a * count + b]`. */
export interface RegionLatency {
  readonly kind: 'regions';
  readonly count: number;
  readonly delays: Float64Array;
  readonly regionOf: Uint32Array;
}

/**
 * The models of streams. `tcp` and `quic` have a congestion window, and lose segments. The others have none, and random
 * loss delays a whole message (`retransmitted`), or spares it (`reliable`).
 */
export const STREAMS = ['tcp', 'quic', 'retransmitted', 'reliable'] as const;

/** The streams of a new simulation that names none. */
export const DEFAULT_STREAMS = 'tcp';

/** Checks whether a value of `streams` has a congestion window. */
export function hasWindow(streams: unknown): boolean {
  return streams === 'tcp' || streams === 'quic';
}

/** The fastest uplink, in bits per second. A message of 1 kB leaves it in under a nanosecond. */
export const MAX_UPLOAD = 1e13;

/** An uplink gives equal shares to the peers that it is sending to, or sends one message or flight after another. */
export const UPLINKS = ['fair', 'fifo'] as const;

/** The network between the nodes. Loss and partitions are among the faults. */
export interface NetworkSettings {
  readonly latency: Latency;
  /** In a live run and its prediction, the real latency that adds to it. Each process is a region. */
  readonly measured?: RegionLatency;
  /** The mean of an exponential extra delay of each message; 0: none. */
  readonly jitter: number;
  /** The uplink of all nodes or of each, in bits per second; null: unlimited. */
  readonly upload: number | Float64Array | null;
  /** Absent: fair. */
  readonly uplink?: (typeof UPLINKS)[number];
  readonly streams: (typeof STREAMS)[number];
  /** How long a write on a stream is retransmitted. */
  readonly streamTimeout: number;
}

/** Items that a timed protocol spreads. The configuration's `start` is of the kind `source`, and says who publishes. */
export interface Broadcast {
  readonly kind: 'broadcast';
  readonly protocol: CodeOrigin;
  /** A value for each parameter of the protocol. */
  readonly parameters: TimedValues;
  /** In a live run, the counters that its trace refers to by index; absent: all of the protocol. */
  readonly counters?: readonly string[];
  /** Item i is published at i * interval after the warm-up, which is before the end of the run. */
  readonly items: number;
  readonly interval: number;
}

/** Turns of the configuration's exchange protocol. The run ends early once the nodes that are up agree. */
export interface Exchanges {
  readonly kind: 'exchanges';
  /** The time between two turns of a node; with the schedule `asynchronous`, the mean at a clock rate of 1. */
  readonly period: number;
  /** Whether all nodes are neighbors of each other, although the graph lists no edge. Picks are then uniform. */
  readonly isComplete: boolean;
}

/** The settings of a simulation in time. The lengths and times of its faults are microseconds after the warm-up. */
export interface TimeSettings {
  readonly network: NetworkSettings;
  readonly workload: Broadcast | Exchanges;
  /** The payload of an item, or the size of a datagram of an exchange, in bytes. */
  readonly itemBytes: number;
  /** Nothing is published, failed or counted during the warm-up. */
  readonly warmUp: number;
  /** The length of a run after the warm-up. */
  readonly duration: number;
  /** Whether hosts play the runs on real timers and connections, and not the event engine. */
  readonly isLive?: true;
}

/** By default, a broadcast goes on for this long after the interval of its last item. */
export const DEFAULT_TAIL_MS = 10_000;
/** By default, exchanges go on for at most this many periods after the latest fault. */
export const DEFAULT_PERIODS = 1000;
/** Maximum of the warm-up, of the duration, and of every other time: 5 days. */
export const LONGEST_TIME = 5 * 24 * 3600 * 1e6;
/** Maximum number of nodes whose views are full. They have 2^30 pairs. */
export const MOST_FULL_VIEWS = 2 ** 15;
/** Maximum number of processes or pods in a live run. Each pair is connected and measured. */
export const MOST_LIVE_HOSTS = 100;
/** Maximum size of a message in a live run, in bytes. */
export const LARGEST_LIVE_MESSAGE = 2 ** 24;
/** Maximum number of items in a run. */
export const MOST_ITEMS = 1_000_000;
/** Maximum weight of the messages and timers that wait in a run. A number weighs 1, and an object 8. */
export const MOST_WAITING = 2 ** 25;

/** The size of an item or of an exchange's message, unless a protocol has another default. */
export const DEFAULT_ITEM_BYTES = 200;
