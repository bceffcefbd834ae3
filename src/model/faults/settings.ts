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
  | { readonly kind: 'random'; readonly count: number };

/** Nodes that go down and come back. They start out running. */
export interface Outage {
  readonly nodes: Selection;
  /** The time until a node stops for the first time. */
  readonly first: Duration;
  /** How long a node is down each time. A fixed duration of Infinity means permanently. */
  readonly down: Duration;
  /** How long a node stays up after coming back. */
  readonly up: Duration;
  /** Whether a node comes back with its start value instead of its previous state. */
  readonly forgets: boolean;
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
}

/**
 * Nodes that wait for `delay` before they handle each incoming message. All times are in microseconds; `until` may be
 * Infinity.
 */
export interface SlowNodes {
  readonly nodes: Selection;
  readonly delay: number;
  readonly from: number;
  readonly until: number;
}

/** Nodes that join late: the first starts at time `at`, and the last at `at + over`. Both are in microseconds. */
export interface LateJoin {
  readonly nodes: Selection;
  readonly at: number;
  readonly over: number;
  /**
   * The node that new nodes contact in order to join. It is never itself one of the joining nodes. null means any
   * running node.
   */
  readonly contact: number | null;
}

/** Links that fail for a while: all links between the selected nodes and the others. */
export interface Partition {
  readonly nodes: Selection;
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

/** Simulated faults. They are derived from the seed, so every host can compute them without coordination. */
export interface FaultSettings {
  /** The probability that a message is lost, for each message independently. */
  readonly loss: number;
  readonly outages: readonly Outage[];
  readonly partitions: readonly Partition[];
  /** `slow` and `join` only apply to timed simulations. */
  readonly slow?: SlowNodes;
  readonly join?: LateJoin;
}
