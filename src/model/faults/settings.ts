/** How long something lasts, in rounds, or in time in microseconds: always the same, or drawn for each occurrence. */
export type Duration =
  | { readonly kind: 'fixed'; readonly rounds: number }
  | { readonly kind: 'exponential'; readonly mean: number }
  | { readonly kind: 'weibull'; readonly shape: number; readonly scale: number }
  | { readonly kind: 'pareto'; readonly shape: number; readonly minimum: number };

/** Some nodes of the graph: the listed ones, or this many random ones, drawn for each run. */
export type Selection =
  | { readonly kind: 'nodes'; readonly nodes: readonly number[] }
  | { readonly kind: 'random'; readonly count: number };

/** Nodes that stop and come back. They are up first. */
export interface Outage {
  readonly nodes: Selection;
  /** The time until a node stops for the first time. */
  readonly first: Duration;
  /** How long it is down each time. A fixed duration of Infinity means forever. */
  readonly down: Duration;
  /** How long it is up after it has come back. */
  readonly up: Duration;
  /** Whether it comes back with its start value; otherwise with the state that it had. */
  readonly forgets: boolean;
  /** Only in time: whether its messages wait for it. Otherwise it has crashed, and they do not reach it. */
  readonly isPause?: true;
  /** Only in time: the microsecond from which `first` counts, instead of 0, and one from which on the nodes stay up. */
  readonly from?: number;
  readonly until?: number;
}

/** Nodes that handle each message `delay` after it has arrived. All are microseconds; `until` may be Infinity. */
export interface Slowness {
  readonly nodes: Selection;
  readonly delay: number;
  readonly from: number;
  readonly until: number;
}

/** Nodes that are absent until they start: the first at `at`, and the last `over` later. Both are microseconds. */
export interface Joining {
  readonly nodes: Selection;
  readonly at: number;
  readonly over: number;
  /** The node through which they join, which is never among them; null: any that is up. */
  readonly contact: number | null;
}

/** Links that fail for a while: all links between the selected nodes and the others. */
export interface Partition {
  readonly nodes: Selection;
  /** The first round or microsecond in which they fail, and the first in which they work again. */
  readonly from: number;
  readonly until: number;
  /** Whether only messages from the selected nodes to the others are lost. */
  readonly isOneWay: boolean;
  /** Only in time: whether only messages to the selected nodes are lost, and whether only datagrams are. */
  readonly isInbound?: true;
  readonly isOfDatagrams?: true;
  /** Only in time: the other side, which may overlap the selected nodes; absent: all other nodes. */
  readonly peers?: Selection;
}

/** Simulated faults. They follow from the seed, so that each host knows them without being told. */
export interface FaultSettings {
  /** The probability that a message is lost, for each message independently. */
  readonly loss: number;
  readonly outages: readonly Outage[];
  readonly partitions: readonly Partition[];
  /** Only in time. */
  readonly slow?: Slowness;
  readonly join?: Joining;
}
