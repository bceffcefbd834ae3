/** The additional configuration of a timed simulation. All times in this file are in whole microseconds. */
import type { CodeOrigin } from '../../../base/plugins/registry.ts';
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
  /**
   * The delay is the time to travel the great-circle distance between the nodes at 200 km per millisecond. The arrays
   * hold each node's coordinates in degrees.
   */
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

/** The stream models that have a congestion window. Loss affects their individual segments. */
const WINDOWED_STREAMS = ['tcp', 'tcp-no-idle-restart', 'quic'] as const;

/** A stream model that has a congestion window. */
export type WindowedStreams = (typeof WINDOWED_STREAMS)[number];

/**
 * The transport models for streams. `retransmitted` has no window, and a loss delays the whole message. `reliable` has
 * no window, and is not affected by random loss at all.
 */
export const STREAMS = [...WINDOWED_STREAMS, 'retransmitted', 'reliable'] as const;

/** The stream model for a new simulation that does not specify one. */
export const DEFAULT_STREAMS = 'tcp';

/** Returns whether a stream model has a congestion window. */
export function hasWindow(streams: unknown): streams is WindowedStreams {
  return WINDOWED_STREAMS.includes(streams as WindowedStreams);
}

/** The maximum upload rate, in bits per second. At this rate, sending 1 kB takes less than a nanosecond. */
export const MAX_UPLOAD = 1e13;

/** The range of the MTU, in bytes: from the minimum of IPv4 to the MTU of Linux's loopback device. */
export const MTU_RANGE = { least: 68, most: 2 ** 16 } as const;

/** The MTU of a new simulation, in bytes: that of Ethernet. */
export const DEFAULT_MTU = 1500;

/** The largest payload of a UDP datagram over IPv4, in bytes. */
export const MAX_DATAGRAM_BYTES = 65_507;

/**
 * The uplink scheduling policies. `fair` shares the bandwidth equally among the peers being sent to, and `fifo` sends
 * one message or flight at a time.
 */
export const UPLINKS = ['fair', 'fifo'] as const;

/** The network between the nodes. Message loss and partitions are configured as faults instead. */
export interface NetworkSettings {
  readonly latency: Latency;
  /**
   * The measured latency between the processes of a live run. It is added to `latency`. The simulation that predicts
   * the live run has this field too. The value is a region table in which each process is one region.
   */
  readonly measured?: RegionLatency;
  /** The mean of an exponentially distributed extra delay per message; 0 for none. */
  readonly jitter: number;
  /**
   * The upload rate in bits per second: a single rate for all nodes, or an array with each node's rate. null for
   * unlimited.
   */
  readonly upload: number | Float64Array | null;
  /** Defaults to `fair`. */
  readonly uplink?: (typeof UPLINKS)[number];
  /** The largest IP packet, in bytes. Loss hits each fragment of a larger datagram. Default: no fragments. */
  readonly mtu?: number;
  /** Whether a datagram above `MAX_DATAGRAM_BYTES` fails the run. */
  readonly limitsDatagrams?: true;
  readonly streams: (typeof STREAMS)[number];
  /** How long a sender keeps retransmitting a message on a stream before the message times out. */
  readonly streamTimeout: number;
  /**
   * Set only to repeat results that were stored before revision 4 of the rules. A message of one segment then bypasses
   * the window of an idle connection, and `quic` has the rules of `tcp-no-idle-restart`. Events of the same instant and
   * the `backlog` of a stream also keep their former order and count.
   */
  readonly hasFormerWindows?: true;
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
  /**
   * For a live run: the names of the protocol's counters. The trace identifies a counter by its index in this list.
   * Defaults to all of the protocol's counters.
   */
  readonly counters?: readonly string[];
  /** The number of items. Item i is published i * interval after the warm-up, and always before the end of the run. */
  readonly items: number;
  readonly interval: number;
}

/**
 * A workload in which each node periodically takes a turn, using the configuration's exchange protocol (such as
 * push-pull). The run ends early once all running nodes agree.
 */
export interface Exchanges {
  readonly kind: 'exchanges';
  /**
   * The time between two turns of a node. With the `asynchronous` schedule, the intervals are random, and this is their
   * mean for a node whose clock rate is 1.
   */
  readonly period: number;
  /**
   * Whether the graph is implicitly complete: it lists no edges, but all nodes are neighbors. Partners are then picked
   * uniformly.
   */
  readonly isComplete: boolean;
}

/**
 * The settings of a timed simulation. In such a simulation, the fault settings use microseconds instead of rounds, and
 * their points in time are measured from the end of the warm-up.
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
  /** The time after its publication within which an item counts as delivered in time. */
  readonly deadline?: number;
  /** For a polled protocol: the longest time from a node's event until its items are read. Default: 0, which is exact. */
  readonly readInterval?: number;
  /** Set if nodes are read only when a node stops or resumes, and at the end. `readInterval` is then the duration. */
  readonly hasFinalReads?: true;
  /** Set if each run draws its own graph, in which a node has this many neighbors. See `withRunGraph`. */
  readonly drawnPeers?: number;
  /** Whether hosts execute the runs with real timers and connections, instead of the event engine simulating them. */
  readonly isLive?: true;
  /**
   * Set only to repeat results that were stored before revision 6 of the rules. A node whose pause ends together with its
   * restart then resumes before it loses its state.
   */
  readonly hasLateResets?: true;
  /**
   * Set only to repeat results of programs that were stored before revision 9 of the rules. Each node then gets its topology
   * as soon as it has started, messages arrive as they were written, and the first and last reads differ.
   */
  readonly hasFormerPrograms?: true;
}

/**
 * The default duration of a broadcast run is the number of items multiplied by their interval, plus this many
 * milliseconds.
 */
export const DEFAULT_TAIL_MS = 10_000;
/** By default, a run of an exchange protocol continues for at most this many periods after the last fault. */
export const DEFAULT_PERIODS = 1000;
/** The upper limit for the warm-up, the duration and every other time: 5 days, in microseconds. */
export const MAX_TIME_MICROS = 5 * 24 * 3600 * 1e6;
/**
 * The maximum number of nodes for a membership protocol with full views, in which every node lists every other node. At
 * this limit, there are 2^30 pairs of nodes.
 */
export const MAX_FULL_VIEW_NODES = 2 ** 15;
/**
 * The maximum number of processes or pods in a live run. There is a limit because every pair of them opens connections
 * and measures its latency.
 */
export const MAX_LIVE_HOSTS = 100;
/** Maximum size of a message in a live run, in bytes. */
export const MAX_LIVE_MESSAGE_BYTES = 2 ** 24;
/** Maximum number of items in a run. */
export const MAX_ITEMS = 1_000_000;
/**
 * Limits how many messages and timers can be pending in a run. A message or timer counts as 1 toward this limit if its
 * value is a plain number, and as 8 if its value is an object.
 */
export const MAX_PENDING_WEIGHT = 2 ** 25;

/** The default size of an item or an exchange message, in bytes. A protocol can override it. */
export const DEFAULT_ITEM_BYTES = 200;
