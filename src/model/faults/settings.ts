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
}

/** Links that fail for a while: all links between the selected nodes and the others. */
export interface Partition {
  readonly nodes: Selection;
  /** The first round or microsecond in which they fail, and the first in which they work again. */
  readonly from: number;
  readonly until: number;
  /** Whether only messages from the selected nodes to the others are lost. */
  readonly isOneWay: boolean;
}

/** Simulated faults. They follow from the seed, so that each host knows them without being told. */
export interface FaultSettings {
  /** The probability that a message is lost, for each message independently. */
  readonly loss: number;
  readonly outages: readonly Outage[];
  readonly partitions: readonly Partition[];
}
