/**
 * The length of an interval: either fixed, or drawn from a distribution for each occurrence. The unit is rounds, or
 * microseconds in a timed simulation.
 */
export type Duration =
  | { readonly kind: 'fixed'; readonly rounds: number }
  | { readonly kind: 'exponential'; readonly mean: number }
  | { readonly kind: 'weibull'; readonly shape: number; readonly scale: number }
  | { readonly kind: 'pareto'; readonly shape: number; readonly minimum: number };

/** A subset of the graph's nodes: either an explicit list, or `count` nodes drawn at random for each run. */
export type Selection =
  | { readonly kind: 'nodes'; readonly nodes: readonly number[] }
  | {
      readonly kind: 'random';
      readonly count: number;
      /** Nodes that are drawn only if there are too few others. */
      readonly spared?: readonly number[];
    };

/** The default grace period of a node that leaves. It is Serf's LeavePropagateDelay. */
export const DEFAULT_GRACE = '1s';

/** The default `stagger` of a new rolling restart. Exact times would put the timers of all nodes in lockstep. */
export const DEFAULT_STAGGER = '1s';

/** A fault that affects some nodes. */
export interface NodeFault {
  readonly nodes: Selection;
  /**
   * Timed only: 32-bit words that key the fault's random draws, so that these do not depend on the other faults.
   * Default: the fault's position in its list.
   */
  readonly drawKey?: readonly number[];
}

/** Nodes that go down and come back. They start out running. */
export interface Outage extends NodeFault {
  /** The time until a node stops for the first time. */
  readonly first: Duration;
  /** How long a node is down each time. A fixed duration of Infinity means permanently. */
  readonly down: Duration;
  /** How long a node stays up after coming back. */
  readonly up: Duration;
  /** Whether a node comes back with its start value instead of its previous state. */
  readonly forgets: boolean;
  /** Timed only: whether a node comes back with a new address. */
  readonly hasNewAddress?: true;
  /**
   * Timed only. If set, the node is paused, and messages to it are queued until it is up again. If not set, the node
   * has crashed, and messages do not reach it.
   */
  readonly isPause?: true;
  /**
   * Timed only: the period in which the outage is active, in microseconds. The delay `first` starts at the time `from`
   * (default 0). After the time `until`, the nodes stay up.
   */
  readonly from?: number;
  readonly until?: number;
  /**
   * Timed only. If set, a node leaves gracefully: it is told when it would otherwise stop, and keeps running for this
   * many microseconds. The time `down` follows after that.
   */
  readonly grace?: number;
  /**
   * Timed only: the nodes take turns, in the order in which they are listed or drawn. Each batch of `batch` nodes
   * begins `interval` microseconds after the previous one, plus a uniformly random delay of up to `stagger`.
   */
  readonly rollout?: {
    readonly batch: number;
    readonly interval: number;
    readonly stagger?: number;
    /** Whether the first batch has such a delay too, after the time `first`. */
    readonly staggersFirst?: true;
  };
}

/**
 * Nodes that wait for `delay` before they handle each incoming message. All times are in microseconds; `until` may be
 * Infinity.
 */
export interface SlowNodes extends NodeFault {
  readonly delay: number;
  readonly from: number;
  readonly until: number;
}

/** Nodes that join late: the first starts at time `at`, and the last at `at + over`. Both are in microseconds. */
export interface LateJoin extends NodeFault {
  readonly at: number;
  readonly over: number;
  /**
   * The node that new nodes contact in order to join. It is never itself one of the joining nodes. null means any
   * running node.
   */
  readonly contact: number | null;
}

/** Links that fail for a while: all links between the selected nodes and the others. */
export interface Partition extends NodeFault {
  /** The links fail from `from` (inclusive) to `until` (exclusive), in rounds or microseconds. */
  readonly from: number;
  readonly until: number;
  /** Whether only messages from the selected nodes to the others are lost. */
  readonly isOneWay: boolean;
  /** Timed only: `isInbound` drops only messages to the selected nodes, and `isOfDatagrams` drops only datagrams. */
  readonly isInbound?: true;
  readonly isOfDatagrams?: true;
  /** Timed only: the other side of the partition, which may overlap the selected nodes. Defaults to all other nodes. */
  readonly peers?: Selection;
}

/** A period in which each message is lost with at least this probability. Times are as in `SlowNodes`. */
export interface LossBurst {
  readonly probability: number;
  readonly from: number;
  readonly until: number;
}

/** Simulated faults. They are derived from the seed, so every host can compute them without coordination. */
export interface FaultSettings {
  /** The probability that a message is lost, for each message independently. */
  readonly loss: number;
  readonly outages: readonly Outage[];
  readonly partitions: readonly Partition[];
  /** These three only apply to timed simulations. */
  readonly slow?: readonly SlowNodes[];
  readonly join?: readonly LateJoin[];
  readonly bursts?: readonly LossBurst[];
}
